package io.clusterrecovery.etcd.internal.status;

import io.clusterrecovery.etcd.Cause;
import java.util.Optional;

/**
 * An operator that adds the members of a platform's etcd. The SDK never adds one beside it, so a
 * diagnosis advises less there, and in the platform's words. All methods are pure functions.
 */
public interface EtcdOperator {
  /**
   * {@return why quorum cannot be restored from a host's sound data, as a sentence; empty if it
   * can}
   *
   * @param answers whether etcd answers clients there
   */
  Optional<String> whyNotOwnData(ServiceState state, boolean answers);

  /** {@return a sentence on what a restore needs besides the snapshot} */
  String backupNote();

  /** {@return a sentence on how the platform can make a new host} */
  String newHostNote();

  /** {@return the vendor's procedure for broken members, as the object of "follow"} */
  String memberProcedure();

  /** {@return whether a cause can be cured only after etcd and the API work again} */
  boolean needsApi(Cause cause, ServiceState service);
}
