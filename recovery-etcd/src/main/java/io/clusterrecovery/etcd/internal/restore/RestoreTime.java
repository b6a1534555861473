package io.clusterrecovery.etcd.internal.restore;

import java.time.Duration;

/** The usual time of a restore, for its plan. */
final class RestoreTime {
  /** {@code etcdutl} restores 1 GiB in 6 s; another pass over it raises the revisions. */
  private static final int SECONDS_PER_GIB = 10;

  private static final long LARGE_MIB = 100;

  private RestoreTime() {}

  /**
   * {@return the time, and what nobody can know beforehand}
   *
   * @param small how long it takes with little data
   * @param size the size of the data in bytes; 0 if it is unknown
   * @param uploaded whether the data has to be brought to the host
   */
  static String of(Duration small, long size, boolean uploaded) {
    long mib = size >> 20;
    Duration time = small.plusSeconds(mib * SECONDS_PER_GIB / 1024);
    String known =
        time.toSeconds() < 100
            ? time.toSeconds() + " s"
            : Math.round(time.toSeconds() / 60.0) + " min";
    return uploaded && mib >= LARGE_MIB
        ? "about %s, and the upload of %s MiB".formatted(known, mib)
        : "about " + known;
  }
}
