package io.clusterrecovery.etcd.internal.platform.openshift4;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.Setting;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The requirements of a release's restore scripts for a master: a pure function of what was seen.
 * The scripts look at little of it themselves.
 *
 * @param host its name
 */
record OpenShift4Rules(String host, OpenShift4Facts facts) {

  /** {@return why this is no master that the scripts can restore; empty if it is one} */
  List<Refusal> platformRefusals() {
    if (facts.release().isEmpty()) {
      String version = facts.version().isEmpty() ? "none" : facts.version();
      return List.of(
          unsupported(
              "%s is not a host of OpenShift 4.12 or later: OPENSHIFT_VERSION in /etc/os-release is %s."
                  .formatted(host, version),
              "Choose the restore method that matches how etcd runs on this host."));
    }
    if (facts.usual().isEmpty()) {
      return List.of(
          unsupported(
              "%s has no usual manifest of etcd, neither in %s nor in /etc/kubernetes/static-pod-resources/etcd-pod-N."
                  .formatted(host, OpenShift4Files.MANIFESTS),
              "Choose a master on which etcd has run."));
    }
    if (!facts.usual().get().runsEtcd()) {
      return List.of(
          unsupported(
              "The kubelet does not run etcd on %s. That is so in a two-node cluster with fencing."
                  .formatted(host),
              "Follow the documentation of two-node clusters with fencing."));
    }
    return List.of();
  }

  /** {@return what else speaks against a run of the script} */
  List<Refusal> scriptRefusals(OpenShift4Source source, String memberName, URI peerUrl) {
    List<Refusal> refusals = new ArrayList<>();
    if (facts.isArbiter()) {
      refusals.add(
          new Refusal(
              Code.PLATFORM_UNSUPPORTED,
              "%s is an arbiter. It runs no API server, so a restore there brings no control plane back."
                  .formatted(host),
              "Restore on a master."));
    }
    List<String> missing = new ArrayList<>(facts.missing());
    if (!facts.hasScript(source.script())) {
      missing.add("/usr/local/bin/" + source.script());
    }
    if (source == OpenShift4Source.FRESH_BACKUP && !facts.hasScript("cluster-backup.sh")) {
      missing.add("/usr/local/bin/cluster-backup.sh");
    }
    if (!missing.isEmpty()) {
      refusals.add(
          new Refusal(
              Code.TOOL_MISSING,
              "%s lacks what %s needs: %s."
                  .formatted(host, source.script(), String.join(", ", missing)),
              "Copy the missing files from another master."));
    }
    if (facts.hasFailed("pgrep")) {
      refusals.add(
          new Refusal(
              Code.COMMAND_FAILED,
              "pgrep fails on %s, so the SDK cannot tell whether a recovery script runs there."
                  .formatted(host),
              "Make sure that pgrep works there, then plan again."));
    }
    if (facts.hasFailed("crictl")) {
      refusals.add(
          new Refusal(
              Code.COMMAND_FAILED,
              "crictl fails on %s, so the SDK cannot tell which containers of etcd run there."
                  .formatted(host),
              "Make sure that CRI-O runs and 'crictl ps' works there, then plan again."));
    }
    if (facts.scriptRuns()) {
      refusals.add(
          new Refusal(
              Code.STILL_RUNNING,
              "Somebody else runs a recovery script on %s.".formatted(host),
              "Wait until it has ended, then plan again."));
    }
    if (facts.hasOtherEtcd()) {
      refusals.add(
          unsupported(
              "A container named etcd that is not part of this control plane runs on %s. %s would wait for it without end."
                  .formatted(host, source.script()),
              "Stop it. It may belong to a hosted control plane."));
    }
    member(memberName, peerUrl).ifPresent(refusals::add);
    return refusals;
  }

  /** The pods of the scripts start the member that the host's own settings name. */
  private Optional<Refusal> member(String name, URI peerUrl) {
    Optional<Map.Entry<String, String>> own = facts.member();
    if (own.isEmpty()) {
      return facts.missing().isEmpty()
          ? Optional.of(
              new Refusal(
                  Code.MEMBER_MISMATCH,
                  "etcd.env on %s names no member with an address of this host.".formatted(host),
                  "Check whether the host's address has changed. If so, give it the old one."))
          : Optional.empty();
    }
    boolean same =
        own.get().getKey().equals(name) && own.get().getValue().equals(peerUrl.toString());
    return same
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.MEMBER_MISMATCH,
                "etcd on %s is member '%s' with the peer URL %s, not '%s' with %s."
                    .formatted(host, own.get().getKey(), own.get().getValue(), name, peerUrl),
                "Check that this is the right host, and correct %s.".formatted(Setting.MEMBER)));
  }

  private static Refusal unsupported(String found, String next) {
    return new Refusal(Code.ETCD_CONFIG_UNSUPPORTED, found, next);
  }
}
