package io.clusterrecovery.etcd.internal.platform;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The known faults of {@code --force-new-cluster} in each version of etcd. */
public final class ForceNewCluster {
  private static final Pattern VERSION = Pattern.compile("(\\d+)\\.(\\d+)\\.(\\d+)");

  private ForceNewCluster() {}

  /** A version by its numbers. */
  public record Version(int major, int minor, int patch) {

    /** {@return the first version that a text names} */
    public static Optional<Version> in(String text) {
      Matcher matcher = VERSION.matcher(text);
      return matcher.find()
          ? Optional.of(new Version(number(matcher, 1), number(matcher, 2), number(matcher, 3)))
          : Optional.empty();
    }

    private static int number(Matcher matcher, int group) {
      return Integer.parseInt(matcher.group(group));
    }

    /** {@return whether {@code WalWriter} writes the log of this version} */
    public boolean hasKnownLog() {
      return major == 3 && minor >= 4 && minor <= 7;
    }

    private boolean isOf(int wantedMajor, int wantedMinor) {
      return major == wantedMajor && minor == wantedMinor;
    }

    @Override
    public String toString() {
      return major + "." + minor + "." + patch;
    }
  }

  /** {@return what the flag does wrong in a version from 3.4 to 3.7, as the end of a sentence} */
  static Optional<String> findFault(Version version, boolean learners) {
    if ((version.isOf(3, 5) && version.patch < 22) || (version.isOf(3, 6) && version.patch < 1)) {
      return Optional.of("may leave former members in the cluster (etcd issues #20339 and #20071)");
    }
    boolean breaksLearners =
        (version.isOf(3, 4) && version.patch < 14)
            || (version.isOf(3, 5) && version.patch < 25)
            || (version.isOf(3, 6) && version.patch < 6);
    return learners && breaksLearners
        ? Optional.of("fails if the cluster has learners (etcd issues #12285, #20893 and #20896)")
        : Optional.empty();
  }

  static List<String> notes(Version version) {
    return version.isOf(3, 5) && version.patch < 26
        ? List.of(
            "Upgrade etcd to 3.5.26 before you upgrade it to 3.6 (etcd issues #20967 and #20995).")
        : List.of();
  }
}
