package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.RunContext;
import java.util.List;

/** Finds EC2 instances by address. The library for EC2 is optional, so it is not named here. */
@FunctionalInterface
public interface InstanceFinder {
  /** {@return the ids of the instances with that address in that VPC} */
  List<String> idsAt(RunContext run, String address, String vpc);
}
