package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.Refusal;
import java.util.List;

/**
 * Everything that was named, as it was seen.
 *
 * @param groups the target groups, each once, in the order they were named
 * @param unknown for each name that leads nowhere, what was looked for
 * @param others the groups of the same load balancers that were not named
 * @param warnings one for each part that could not be read
 */
public record BalancersSeen(
    List<GroupSeen> groups,
    List<Refusal> unknown,
    List<OtherGroup> others,
    List<String> warnings) {}
