package io.clusterrecovery.etcd.internal.platform;

import io.clusterrecovery.etcd.RestoreMethod.Restoration;

/** A restore whose tool writes into the data directory itself, and can leave half a database. */
public interface DirectRestoration extends Restoration {
  /** {@return whether an earlier attempt of this run has begun to remove the old data there} */
  boolean hasRemovedOldData();
}
