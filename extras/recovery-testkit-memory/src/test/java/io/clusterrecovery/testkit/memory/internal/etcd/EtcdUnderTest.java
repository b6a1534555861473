package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.internal.client.EtcdClient;
import java.net.URI;
import java.util.List;

/** Etcds of either kind, the model's or real ones, as the contract test handles them. */
interface EtcdUnderTest {

  /** Founds a cluster of these members, and starts it. */
  void found(String... names) throws Exception;

  URI peerUrl(String name);

  EtcdClient client(String name);

  /** Ends a member as a loss of power does; its data stays. */
  void kill(String name) throws Exception;

  /** Starts a member that has data. */
  void start(String name) throws Exception;

  /** Starts a member without data that was added, with the cluster as {@code name=url}. */
  void join(String name, List<String> cluster) throws Exception;

  /** Saves a snapshot of a member that runs. */
  void save(String name) throws Exception;

  /**
   * Replaces a member's data by its snapshot, restored with a raise of revisions, and starts it.
   */
  void restore(String name, long bump) throws Exception;

  /** Starts a member once with {@code --force-new-cluster}. */
  void forceNewCluster(String name) throws Exception;

  /** Lets a moment pass. */
  void pause();
}
