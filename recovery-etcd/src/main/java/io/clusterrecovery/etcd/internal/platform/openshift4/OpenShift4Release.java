package io.clusterrecovery.etcd.internal.platform.openshift4;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The release of a master, as {@code OPENSHIFT_VERSION} in its {@code /etc/os-release} has it.
 * OpenShift 5 has the scripts of 4.18 (github.com/openshift/cluster-etcd-operator, {@code
 * bindata/etcd} on the branch {@code release-5.0}).
 */
public record OpenShift4Release(int major, int minor) {
  /** The first release whose scripts this method knows. */
  private static final OpenShift4Release FIRST = new OpenShift4Release(4, 12);

  /** The first with {@code quorum-restore.sh}; its other scripts leave the API server alone. */
  private static final OpenShift4Release WITH_QUORUM_RESTORE = new OpenShift4Release(4, 18);

  private static final Pattern VERSION = Pattern.compile("(\\d{1,2})\\.(\\d{1,4})(\\..*)?");

  /** {@return the release that a text names, if it is one that this method knows} */
  static Optional<OpenShift4Release> parse(String version) {
    return Optional.of(VERSION.matcher(version.strip()))
        .filter(Matcher::matches)
        .map(found ->
            new OpenShift4Release(
                Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2))))
        .filter(release -> release.isAtLeast(FIRST));
  }

  /** Whether it can restore from a master's own data without a backup. */
  boolean hasQuorumRestore() {
    return isAtLeast(WITH_QUORUM_RESTORE);
  }

  /**
   * Whether {@code cluster-restore.sh} starts API server, controller manager and scheduler anew, by
   * the manifests of the backup.
   */
  boolean restoresWholeControlPlane() {
    return !hasQuorumRestore();
  }

  private boolean isAtLeast(OpenShift4Release other) {
    return major == other.major ? minor >= other.minor : major > other.major;
  }

  @Override
  public String toString() {
    return "OpenShift " + major + "." + minor;
  }
}
