package io.clusterrecovery.aws.internal.balancer;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings that decide a target group's traffic, besides its targets.
 *
 * @param zones the availability zones of its load balancers
 * @param drainDelay its deregistration delay, if that was read
 * @param dropsHairpin whether a target cannot reach itself through the group's load balancer
 * @param instances the instance at each address that the caller has named, if the group takes
 *     instances and the caller has named none; an address without an instance is missing
 */
record GroupContext(
    Set<String> zones,
    Optional<Duration> drainDelay,
    boolean dropsHairpin,
    Map<String, String> instances) {
  static final GroupContext NONE = new GroupContext(Set.of(), Optional.empty(), false, Map.of());
}
