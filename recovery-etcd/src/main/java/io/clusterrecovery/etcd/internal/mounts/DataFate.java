package io.clusterrecovery.etcd.internal.mounts;

/** An operation's effect on the etcd data that a host holds. */
public enum DataFate {
  /** The folder {@code member} is moved aside, and another one takes its place. */
  MOVED,
  /** The folder {@code member} is copied, and etcd goes on with the original. */
  COPIED,
  /** A script of the platform removes the whole data directory. */
  REMOVED;

  /**
   * {@return where the data is, as the beginning of a sentence}
   *
   * @param saved whether the old data has reached the folder {@code old}
   * @param filled whether the data directory has data again
   */
  public String whereDataIs(String old, boolean saved, boolean filled) {
    if (!saved) {
      return "The old data is in place, unchanged";
    }
    if (this == COPIED) {
      return "The data is in place, and a copy of the old data is in " + old;
    }
    return filled
        ? "The restored data is in place, and the old data is in " + old
        : "The old data is in " + old + ", and the data directory is empty";
  }

  /** {@return the folder that nothing may be mounted on or in} */
  String held(String dataDirectory) {
    return this == REMOVED ? dataDirectory : dataDirectory + "/member";
  }
}
