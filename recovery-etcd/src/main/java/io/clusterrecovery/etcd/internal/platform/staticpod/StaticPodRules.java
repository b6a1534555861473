package io.clusterrecovery.etcd.internal.platform.staticpod;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.internal.host.DataFiles;
import io.clusterrecovery.etcd.internal.host.HostPath;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.setup.EtcdSettings;
import io.clusterrecovery.etcd.internal.setup.SettingRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The requirements for a restore on a host whose kubelet runs etcd: a pure function of what was
 * seen.
 */
public final class StaticPodRules {

  private StaticPodRules() {}

  public static List<Refusal> refusals(
      String host, StaticPodFiles files, boolean kubelet, String memberName) {
    List<Refusal> refusals = new ArrayList<>();
    if (!kubelet) {
      refusals.add(
          unsupported(
              "%s has no unit 'kubelet'.".formatted(host),
              "Choose the restore method that matches how etcd runs on this host."));
    }
    if (files.invalid().isPresent()) {
      refusals.add(
          unsupported(
              "On %s, %s.".formatted(host, files.invalid().get()),
              "Correct the file, then plan again."));
      return refusals;
    }
    Optional<PodManifest> etcd = files.etcd();
    if (etcd.isEmpty()) {
      refusals.add(
          unsupported(
              "%s has no manifest %s/%s of a pod that runs etcd."
                  .formatted(host, files.folder(), StaticPodFiles.ETCD),
              "Choose the restore method that matches how etcd runs on this host. If etcd runs on"
                  + " other hosts, give one of those."));
      return refusals;
    }
    refusals.addAll(manifestRefusals(host, etcd.get(), memberName));
    return refusals;
  }

  private static List<Refusal> manifestRefusals(String host, PodManifest etcd, String memberName) {
    SettingRules rules = rules(host, etcd);
    if (rules.settings().configFile().isPresent()) {
      return List.of(
          unsupported(
              rules.source() + " sets config-file.",
              "Give etcd the settings of that file as flags, as kubeadm does, and plan again."));
    }
    List<Refusal> refusals =
        new ArrayList<>(rules.refusals(memberName, folder -> moveLog(etcd, folder)));
    refusals.addAll(rules.repeatedRefusals());
    if (dataDir(etcd).isEmpty()) {
      refusals.add(
          unsupported(
              "The manifest of etcd on %s does not mount its --data-dir from the host."
                  .formatted(host),
              "Mount a folder of the host there, as kubeadm does."));
    }
    etcd.flag("--data-dir").map(etcd::mountsIn).orElse(List.of()).stream()
        .map(path -> volumeInData(host, path))
        .forEach(refusals::add);

    return List.copyOf(refusals);
  }

  /** {@return the further refusals where etcd is to join by a list of members} */
  static List<Refusal> joinRefusals(String host, StaticPodFiles files) {
    return files.etcd().map(etcd -> rules(host, etcd).joinRefusals()).orElse(List.of());
  }

  private static SettingRules rules(String host, PodManifest etcd) {
    return new SettingRules(host, "The manifest of etcd on " + host, settings(etcd));
  }

  private static String moveLog(PodManifest etcd, String folder) {
    return "Move etcd.yaml out of the manifests' folder and wait until etcd has ended. Run 'cp -aT %s %s'. Remove wal-dir from etcd.yaml, move the file back, and plan again."
        .formatted(
            HostPath.quoted(etcd.fileOnHost(folder).orElse(folder)),
            HostPath.quoted(dataDir(etcd).orElse("/var/lib/etcd") + DataFiles.USUAL_LOG));
  }

  /** It would lie over the data that a restore puts in place. */
  private static Refusal volumeInData(String host, String path) {
    return unsupported(
        "The manifest of etcd on %s mounts a volume of its own at %s, in the data directory."
            .formatted(host, path),
        "Stop etcd, move the volume's content into the data directory, remove the volume from the"
            + " manifest, and plan again.");
  }

  /** etcd's data directory, by its path on the host. */
  public static Optional<String> dataDir(PodManifest etcd) {
    return etcd.flag("--data-dir").flatMap(etcd::onHost);
  }

  public static EtcdSettings settings(PodManifest etcd) {
    return EtcdSettings.ofPod(etcd.command(), etcd.environment());
  }

  private static Refusal unsupported(String found, String next) {
    return new Refusal(Code.ETCD_CONFIG_UNSUPPORTED, found, next);
  }
}
