package io.clusterrecovery.etcd.internal.platform;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.PlanNotes;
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

    private boolean isOf(int wantedMajor, int wantedMinor) {
      return major == wantedMajor && minor == wantedMinor;
    }

    @Override
    public String toString() {
      return major + "." + minor + "." + patch;
    }
  }

  /**
   * Adds to a plan what speaks against it.
   *
   * @param found the version that runs on the host; empty if that could not be seen
   * @param learners whether the cluster has learners
   */
  public static void judge(
      String host, Optional<Version> found, boolean learners, Plan.Builder plan) {
    if (found.isEmpty()) {
      refuse(
          plan,
          new Refusal(
              Code.ETCD_CONFIG_UNSUPPORTED,
              "The SDK could not find out the version of etcd on %s.".formatted(host),
              "Restore from a copy of the database with %s, or from a snapshot."
                  .formatted(Setting.DATABASE_COPY)));
      return;
    }
    Version version = found.get();
    refusal(host, version, learners).ifPresent(why -> refuse(plan, why));
    notes(version).forEach(plan::note);
  }

  private static void refuse(Plan.Builder plan, Refusal why) {
    plan.refuse(why).note(PlanNotes.AVOIDED_BY_COPY.of(why.found()));
  }

  /** Why it must not be done with that version, if it must not. */
  public static Optional<Refusal> refusal(String host, Version version, boolean learners) {
    if (version.major != 3 || version.minor < 4 || version.minor > 7) {
      return refused(host, version, "is not known to work");
    }
    if ((version.isOf(3, 5) && version.patch < 22) || (version.isOf(3, 6) && version.patch < 1)) {
      return refused(
          host, version, "may leave former members in the cluster (etcd issues #20339 and #20071)");
    }
    boolean breaksLearners =
        (version.isOf(3, 4) && version.patch < 14)
            || (version.isOf(3, 5) && version.patch < 25)
            || (version.isOf(3, 6) && version.patch < 6);
    return learners && breaksLearners
        ? refused(
            host,
            version,
            "fails if the cluster has learners (etcd issues #12285, #20893 and #20896)")
        : Optional.empty();
  }

  static List<String> notes(Version version) {
    return version.isOf(3, 5) && version.patch < 26
        ? List.of(
            "Upgrade etcd to 3.5.26 before you upgrade it to 3.6 (etcd issues #20967 and #20995).")
        : List.of();
  }

  private static Optional<Refusal> refused(String host, Version version, String why) {
    return Optional.of(
        new Refusal(
            Code.ETCD_CONFIG_UNSUPPORTED,
            "etcd on %s has version %s. In that version, --force-new-cluster %s."
                .formatted(host, version, why),
            "Restore from a copy of the database with %s, or from a snapshot."
                .formatted(Setting.DATABASE_COPY)));
  }
}
