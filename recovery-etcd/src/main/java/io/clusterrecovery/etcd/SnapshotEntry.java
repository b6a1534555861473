package io.clusterrecovery.etcd;

/** A key of a snapshot with its newest value. It is valid only during the call that receives it. */
public interface SnapshotEntry {

  /** {@return etcd's key} */
  String key();

  /**
   * {@return the kind as {@link Snapshot#diff} names it, such as {@code deployments}} It is {@code
   * keys} for a key that has no kind.
   */
  String kind();

  /** {@return {@code NAMESPACE/NAME}, or only the name} A name that is a login token is hidden. */
  String name();

  /** {@return a copy of the stored bytes} */
  byte[] value();

  /** {@return whether the snapshot for comparison has this key with the same value} */
  boolean isUnchanged();
}
