package io.clusterrecovery.etcd.internal.growth;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A version of etcd, with its capabilities. */
record EtcdVersion(int major, int minor) {
  private static final Pattern FORM = Pattern.compile("(\\d{1,6})\\.(\\d{1,6})(\\..*)?");

  /** An unreadable version is taken for the oldest, which can least. */
  static EtcdVersion of(String text) {
    Matcher form = FORM.matcher(text);
    return form.matches()
        ? new EtcdVersion(Integer.parseInt(form.group(1)), Integer.parseInt(form.group(2)))
        : new EtcdVersion(0, 0);
  }

  /**
   * {@return whether this release's restore surely raises revisions} See etcd's CHANGELOG-3.5.md,
   * v3.5.10.
   */
  static boolean restoreBumps(String release) {
    return of(release).ahead(new EtcdVersion(3, 5)) > 0 || release.matches("3\\.5\\.\\d{2,}.*");
  }

  boolean isKnown() {
    return major > 0;
  }

  /** {@return how many minor versions this one is ahead; a major version counts as many} */
  long ahead(EtcdVersion other) {
    return 1000L * (major - other.major) + minor - other.minor;
  }

  @Override
  public String toString() {
    return major + "." + minor;
  }

  /** Learners came with 3.4; an older etcd takes an add of one for that of a voter. */
  boolean hasLearners() {
    return major > 3 || (major == 3 && minor >= 4);
  }
}
