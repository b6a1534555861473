package io.clusterrecovery.etcd.internal.platform;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster.Version;
import io.clusterrecovery.internal.shared.Setting;
import java.util.Optional;

/**
 * How a host makes a cluster of one from its own data: a pure function of what it has. Each way
 * applies the whole log, keeps the cluster's id, and leaves the old members removed.
 *
 * @param version that of the etcd which the host would start
 * @param whyNoIsolatedEtcd why that etcd cannot run beside the host's
 * @param hasTool whether a restore tool can be had
 * @param servesV2 whether etcd has keys outside its database, which a restore tool would drop
 * @param forcesInPlace whether the supervisor can start etcd once with another flag
 */
record OwnDataRules(
    String host,
    Optional<Version> version,
    Optional<String> whyNoIsolatedEtcd,
    boolean hasTool,
    boolean servesV2,
    boolean forcesInPlace) {
  private static final String USE_COPY =
      "Restore from a copy of the database with %s, or from a snapshot."
          .formatted(Setting.DATABASE_COPY);

  /** The best one comes first. */
  enum Way {
    /** The restore tool takes the database, with the log applied, and can raise its revisions. */
    RESTORED,
    /** An isolated etcd starts on a copy with {@code --force-new-cluster}. */
    FORCED,
    /** The host's etcd does so, after the copy has taken the place of the old data. */
    FORCED_IN_PLACE
  }

  Way way() {
    if (whyNoIsolatedEtcd.isPresent()) {
      return Way.FORCED_IN_PLACE;
    }
    return hasTool && !servesV2 ? Way.RESTORED : Way.FORCED;
  }

  /** {@return why the SDK writes no log for that etcd, as a clause} */
  static Optional<String> whyUnknownLog(String host, Optional<Version> version) {
    if (version.isEmpty()) {
      return Optional.of("the SDK could not find out the version of etcd on " + host);
    }
    return version
        .filter(found -> !found.hasKnownLog())
        .map(found ->
            "etcd on %s has version %s, and the SDK knows the log only of 3.4 to 3.7"
                .formatted(host, found));
  }

  /**
   * {@return why the host has no way} A copy of the database avoids each such reason.
   *
   * @param learners whether the cluster has learners
   */
  Optional<Refusal> refusal(boolean learners) {
    Optional<String> why =
        whyUnknownLog(host, version).or(() -> whyNoIsolatedEtcd.filter(any -> !forcesInPlace));
    if (why.isPresent()) {
      return Optional.of(
          new Refusal(
              Code.ETCD_CONFIG_UNSUPPORTED,
              "Own data cannot be restored, because %s.".formatted(why.get()),
              USE_COPY));
    }
    if (way() == Way.RESTORED) {
      return Optional.empty();
    }
    return ForceNewCluster.findFault(version.orElseThrow(), learners)
        .map(fault ->
            new Refusal(
                Code.ETCD_CONFIG_UNSUPPORTED,
                "etcd on %s has version %s. In that version, --force-new-cluster %s. Own data needs that flag, because %s."
                    .formatted(host, version.get(), fault, whyForced()),
                lacksOnlyTool()
                    ? "Give an etcdutl of the same version as etcd with %s."
                        .formatted(Setting.TOOLS)
                    : USE_COPY));
  }

  /** {@return what the way lacks, and why} */
  Optional<String> price() {
    return switch (way()) {
      case RESTORED -> Optional.empty();
      case FORCED ->
          Optional.of(
              "Revisions are not raised, because %s.".formatted(whyForced())
                  + (lacksOnlyTool()
                      ? " To raise them in this run, give an etcdutl of etcd's version with %s."
                          .formatted(Setting.TOOLS)
                      : ""));
      case FORCED_IN_PLACE ->
          Optional.of(
              "Revisions are not raised, and etcd first opens the new data in its place, because %s."
                  .formatted(whyForced()));
    };
  }

  private boolean lacksOnlyTool() {
    return way() == Way.FORCED && !servesV2;
  }

  private String whyForced() {
    return whyNoIsolatedEtcd.orElse(
        servesV2
            ? "a restore tool would drop the keys of etcd's v2 API"
            : host + " has no restore tool");
  }
}
