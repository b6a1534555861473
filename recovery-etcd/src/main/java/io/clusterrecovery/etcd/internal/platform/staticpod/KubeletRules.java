package io.clusterrecovery.etcd.internal.platform.staticpod;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Cause.Kind;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.status.ServiceState.Supervision;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import java.util.List;
import java.util.Optional;

/**
 * The obstacles that keep a kubelet from running etcd: pure functions of what {@code
 * kubelet-state.sh} printed.
 */
record KubeletRules(String host, HostAnswers seen, StaticPodFiles files) {

  private static final String USUAL_MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";

  Supervision supervision() {
    if (files.etcd().isEmpty()) {
      return seen.is("joined") || files.invalid().isPresent()
          ? Supervision.STOPPED
          : Supervision.NOT_INSTALLED;
    }
    return new KubeletState(host, seen).supervision();
  }

  List<Cause> causes() {
    if (files.invalid().isPresent()) {
      return List.of(
          cause(
              Kind.LEFTOVER,
              files.invalid().get() + ".",
              "Correct that file. 'journalctl -u kubelet' shows the error."));
    }
    if (files.etcd().isEmpty()) {
      return seen.is("joined") ? List.of(missingManifest()) : List.of();
    }
    return forced().stream().toList();
  }

  /** {@return the file that looks like etcd's manifest, if there is exactly one} */
  static Optional<String> movedManifest(HostAnswers seen) {
    return seen.all("moved").size() == 1 ? Optional.of(seen.text("moved")) : Optional.empty();
  }

  private Cause missingManifest() {
    String path = files.folder() + "/" + StaticPodFiles.ETCD;
    Optional<String> moved = movedManifest(seen);
    if (seen.all("moved").contains(USUAL_MANIFEST)) {
      return cause(
          Kind.LEFTOVER,
          "The kubelet's staticPodPath is %s, but etcd's manifest is %s."
              .formatted(files.folder(), USUAL_MANIFEST),
          "Correct staticPodPath in /var/lib/kubelet/config.yaml, or move all manifests to that folder.");
    }
    return moved.isPresent()
        ? cause(
            Kind.LEFTOVER,
            "%s is missing, and %s looks like it.".formatted(path, moved.get()),
            "Check that this is etcd's manifest, and move it back.",
            "mv",
            moved.get(),
            path)
        : cause(
            Kind.LEFTOVER,
            path + " is missing.",
            "Put etcd's manifest back. If you have no copy, see docs/platforms/kubeadm.md, 'A file is lost'.");
  }

  private Optional<Cause> forced() {
    return files
        .etcd()
        .filter(etcd -> StaticPodRules.settings(etcd).isGiven("force-new-cluster"))
        .map(etcd ->
            cause(
                Kind.LEFTOVER,
                "etcd's manifest has --force-new-cluster. At each start, etcd drops all other members.",
                "Remove that flag from %s/%s.".formatted(files.folder(), StaticPodFiles.ETCD)));
  }

  private Cause cause(Kind kind, String evidence, String cure, String... command) {
    return new Cause(
        kind,
        host,
        evidence,
        cure,
        command.length == 0 ? List.of() : List.of(new HostCommand(host, List.of(command))));
  }
}
