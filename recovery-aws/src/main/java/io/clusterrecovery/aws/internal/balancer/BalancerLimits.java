package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.aws.LoadBalancerUpdater;
import java.time.Duration;

/** The limits of a {@link LoadBalancerUpdater}'s waits. */
public record BalancerLimits(Duration healthy, Duration drained, Duration call) {}
