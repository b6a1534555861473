package io.clusterrecovery.testkit.internal.lab;

import io.clusterrecovery.testkit.LabHost;

/** Controllers of a cluster that run in the lab's JVM, because they make and remove hosts. */
public interface LabControllers extends AutoCloseable {
  /** Learns of a master that the lab's user has made. */
  default void adopt(LabHost host) {}

  @Override
  void close();
}
