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
