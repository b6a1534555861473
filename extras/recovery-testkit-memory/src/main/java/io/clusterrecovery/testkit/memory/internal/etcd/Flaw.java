package io.clusterrecovery.testkit.memory.internal.etcd;

/** A fault of a new host whose etcd starts and catches up. */
enum Flaw {
  NONE(""),
  /** Nobody reaches its peer port. */
  PEER_PORT("peer URL"),
  /** It raises NOSPACE at the first write. */
  QUOTA("NOSPACE"),
  /** Its etcd is three minor versions ahead. */
  VERSION("has etcd 3.8");

  private final String words;

  Flaw(String words) {
    this.words = words;
  }

  /** Whether a failure tells the operator of this flaw. */
  boolean isNamedIn(String failure) {
    return failure.contains(words);
  }
}
