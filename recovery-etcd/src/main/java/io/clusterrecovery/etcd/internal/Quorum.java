package io.clusterrecovery.etcd.internal;

/**
 * The number of voters that must be up: more than half of them.
 *
 * @param voters how many there are
 */
public record Quorum(int voters) {

  public int needed() {
    return voters / 2 + 1;
  }

  /** Of two, both are needed: what is worth saying, since a second one adds no safety. */
  @Override
  public String toString() {
    String words = "quorum %s of %s".formatted(needed(), voters);
    return voters == 2 ? words + " needs both" : words;
  }
}
