package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Facts.ETCD_MANIFEST;
import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Facts.HOME;
import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Facts.MANIFESTS;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.Setting;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The requirements of OpenShift 4.1's restore script for a master: a pure function of what was
 * seen. The script looks at little of this itself, or when the data is gone already.
 */
final class OpenShift41Rules {
  private static final long MARGIN = 256L << 20;

  private OpenShift41Rules() {}

  /**
   * {@return every reason not to start the script}
   *
   * @param memberName what the caller said; compared only
   * @param peerUrl likewise
   * @param snapshotSize in bytes
   */
  static List<Refusal> refusals(
      String host, OpenShift41Facts facts, String memberName, URI peerUrl, long snapshotSize) {
    List<Refusal> refusals = new ArrayList<>(toolRefusals(host, facts));
    facts
        .running()
        .forEach(script ->
            refusals.add(
                new Refusal(
                    Code.STILL_RUNNING,
                    "%s already runs on %s, and this run did not start it.".formatted(script, host),
                    "Wait until the script has ended, or stop it. Then plan again.")));
    if (!facts.manifests().containsKey(ETCD_MANIFEST)
        && !facts.leftovers().containsKey(ETCD_MANIFEST)) {
      refusals.add(
          unsupported(
              "%s has no %s/%s.".formatted(host, MANIFESTS, ETCD_MANIFEST),
              "Check that this host is a master of OpenShift 4.1. If it is, put the manifest back from a backup."));
    }
    facts
        .scripts()
        .findStrayBlock(host)
        .ifPresent(cause ->
            refusals.add(
                unsupported(
                    "On %s, %s".formatted(host, cause.evidence()),
                    cause.cure() + " 'recover diagnose' prints the command.")));
    refusals.addAll(nameRefusals(host, facts));
    refusals.addAll(memberRefusals(host, facts, memberName, peerUrl));
    refusals.addAll(roomRefusals(host, facts, snapshotSize));
    return refusals;
  }

  private static List<Refusal> toolRefusals(String host, OpenShift41Facts facts) {
    List<Refusal> refusals = new ArrayList<>();
    if (!facts.hasScript()) {
      refusals.add(
          missing(
              "%s has no %s.".formatted(host, OpenShift41Facts.RESTORE),
              "Check that this host is a master of OpenShift 4.1. If it is not, choose another restore method."));
    }
    if (!facts.missing().isEmpty()) {
      refusals.add(
          missing(
              "Programs that the script needs are missing on %s: %s."
                  .formatted(host, String.join(", ", facts.missing())),
              "Install them in root's PATH. Without them, the script would stop half way."));
    } else if (!facts.runtimeAnswers()) {
      refusals.add(
          missing(
              "crictl on %s fails, so the script would not wait for etcd to stop.".formatted(host),
              "Make sure that the container runtime runs there."));
    }
    if (!facts.hasHome()) {
      refusals.add(unsupported("%s has no %s.".formatted(host, HOME), "Create this folder."));
    }
    return refusals;
  }

  /** etcd's tool resolves the name when the data is gone already. */
  private static List<Refusal> nameRefusals(String host, OpenShift41Facts facts) {
    if (facts.dnsName().isEmpty()) {
      return List.of(
          names(
              "%s does not know its DNS name: /run/etcd/environment does not exist, and %s."
                  .formatted(host, withoutRecord(facts.domain())),
              "Correct the SRV and A records. Their domain is in the manifest of etcd."));
    }
    if (!facts.addresses().contains(facts.address())) {
      return List.of(
          names(
              "%s has the address %s in /run/etcd/environment, but its real addresses are %s."
                  .formatted(host, facts.address(), String.join(", ", facts.addresses())),
              "Delete /run/etcd/environment there, and correct the DNS records."));
    }
    if (!facts.resolved().equals(List.of(facts.address()))) {
      String seen = facts.resolved().isEmpty() ? "nothing" : String.join(", ", facts.resolved());
      return List.of(
          names(
              "On %s, the name %s resolves to %s, but it must resolve to %s."
                  .formatted(host, facts.dnsName(), seen, facts.address()),
              "Correct the DNS record. Otherwise the script fails after it has deleted the data."));
    }
    return List.of();
  }

  private static String withoutRecord(String domain) {
    return domain.isEmpty()
        ? "the manifest of etcd names no domain"
        : "no SRV record of '%s' leads to this host".formatted(domain);
  }

  /** A host that shows no name is still known by its peer URL. */
  private static List<Refusal> memberRefusals(
      String host, OpenShift41Facts facts, String memberName, URI peerUrl) {
    List<Refusal> refusals = new ArrayList<>();
    String name = facts.name().orElse(memberName);
    if (!name.equals(memberName)) {
      refusals.add(
          mismatch("etcd on %s is called '%s', not '%s'.".formatted(host, name, memberName)));
    }
    if (!facts.dnsName().isEmpty() && !peerUrl(facts).equals(peerUrl.toString())) {
      refusals.add(
          mismatch(
              "etcd on %s has the peer URL %s, not %s.".formatted(host, peerUrl(facts), peerUrl)));
    }
    return refusals;
  }

  /** The port is the one that the scripts know. */
  static String peerUrl(OpenShift41Facts facts) {
    return "https://" + facts.dnsName() + ":2380";
  }

  /** The script copies the old data below the home folder, and restores where it was. */
  private static List<Refusal> roomRefusals(
      String host, OpenShift41Facts facts, long snapshotSize) {
    Map<String, Long> needed = new LinkedHashMap<>();
    Map<String, String> places = new LinkedHashMap<>();
    Map<String, Long> each =
        Map.of("home", facts.used() + MARGIN, "data", snapshotSize + MARGIN, "run", snapshotSize);
    for (String where : List.of("home", "data", "run")) {
      needed.merge(facts.room(where).device(), each.getOrDefault(where, 0L), Long::sum);
      places.putIfAbsent(facts.room(where).device(), where);
    }
    List<Refusal> refusals = new ArrayList<>();
    places.forEach((device, where) -> {
      long free = facts.room(where).free();
      long wanted = needed.getOrDefault(device, 0L);
      if (free < wanted) {
        refusals.add(
            new Refusal(
                Code.DISK_FULL,
                "%s has %s MiB free in %s, but the restore needs %s MiB."
                    .formatted(host, free >> 20, folder(where), wanted >> 20),
                "Free some space there, for example by deleting old snapshots and logs."));
      }
    });
    return refusals;
  }

  private static String folder(String where) {
    return switch (where) {
      case "home" -> HOME;
      case "data" -> OpenShift41Facts.DATA_DIR;
      default -> "/var/lib/cluster-recovery";
    };
  }

  private static Refusal mismatch(String found) {
    return new Refusal(
        Code.MEMBER_MISMATCH,
        found,
        "Check that this is the right host. If it is, correct the name or the URL given with %s."
            .formatted(Setting.MEMBER));
  }

  private static Refusal names(String found, String next) {
    return new Refusal(Code.NAME_RESOLUTION, found, next);
  }

  private static Refusal missing(String found, String next) {
    return new Refusal(Code.TOOL_MISSING, found, next);
  }

  private static Refusal unsupported(String found, String next) {
    return new Refusal(Code.ETCD_CONFIG_UNSUPPORTED, found, next);
  }
}
