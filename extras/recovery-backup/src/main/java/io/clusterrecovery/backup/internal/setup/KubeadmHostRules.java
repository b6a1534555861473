package io.clusterrecovery.backup.internal.setup;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.backup.internal.collect.Components;
import io.clusterrecovery.internal.shared.text.ShortList;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The requirements for kubeadm's first master: pure functions of what was seen.
 *
 * @param kubernetes the version in the backup
 * @param hasTool whether the site gives an etcdutl
 */
record KubeadmHostRules(Master master, EmptyHostFacts look, String kubernetes, boolean hasTool) {
  private static final List<String> OF_A_MASTER =
      List.of(Components.MANIFESTS + "etcd.yaml", Components.MANIFESTS + "kube-apiserver.yaml");
  private static final String OF_A_NODE = "/etc/kubernetes/kubelet.conf";
  private static final List<String> RUNTIMES = List.of("containerd", "crio", "cri-docker");

  /** {@return the questions for {@code look.sh}} */
  static Stream<String> questions() {
    return Stream.of(
            Stream.concat(
                    OF_A_MASTER.stream(),
                    Stream.of(OF_A_NODE, EmptyHost.path(EmptyHost.Mark.BEGUN)))
                .map(path -> "file:" + path),
            Stream.of(
                "program:kubectl",
                "program:ctr",
                "program:etcdutl",
                "unit:kubelet",
                "version:kubeadm",
                "version:kubelet"),
            RUNTIMES.stream().flatMap(unit -> Stream.of("unit:" + unit, "active:" + unit)))
        .flatMap(some -> some);
  }

  /** {@return whether an earlier set-up has begun here} */
  boolean isBegun() {
    return look.has("file", EmptyHost.path(EmptyHost.Mark.BEGUN));
  }

  /** {@return whether the restore takes its tool from etcd's image} */
  boolean needsImage() {
    return !hasTool && !look.has("program", "etcdutl");
  }

  List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    requireEmpty(refusals);
    requirePrograms(refusals);
    requireVersions(refusals);
    requireRuntime(refusals);
    return refusals;
  }

  private void requireEmpty(List<Refusal> refusals) {
    List<String> there =
        Stream.concat(
                look.all("data").stream(),
                look.all("file").stream()
                    .filter(path ->
                        OF_A_MASTER.contains(path) || (path.equals(OF_A_NODE) && !isBegun())))
            .toList();
    if (!there.isEmpty()) {
      refusals.add(
          EmptyHostFacts.notEmpty(
              master,
              ShortList.all(there),
              "move etcd's data aside, and run 'kubeadm reset' there"));
    }
  }

  private void requirePrograms(List<Refusal> refusals) {
    List<String> missing = new ArrayList<>();
    if (look.version("kubeadm").isEmpty()) {
      missing.add("kubeadm");
    }
    if (!look.has("program", "kubectl")) {
      missing.add("kubectl");
    }
    if (!look.has("unit", "kubelet")) {
      missing.add("kubelet");
    }
    if (!missing.isEmpty()) {
      refusals.add(
          new Refusal(
              Code.TOOL_MISSING,
              "%s has no %s.".formatted(master.name(), String.join(", no ", missing)),
              "Install kubeadm, kubelet and kubectl %s there, and a container runtime."
                  .formatted(kubernetes)));
    }
  }

  private void requireVersions(List<Refusal> refusals) {
    // kubernetes.io/releases/version-skew-policy, and kubeadm's own policy.
    if (EmptyHostFacts.ahead(look.version("kubeadm"), kubernetes)
            .filter(by -> by < 0 || by > 1)
            .isPresent()
        || EmptyHostFacts.ahead(look.version("kubelet"), kubernetes)
            .filter(by -> by > 0)
            .isPresent()) {
      refusals.add(
          new Refusal(
              Code.BACKUP_UNFIT,
              "The backup is of Kubernetes %s, but %s has kubeadm %s and the kubelet of %s."
                  .formatted(
                      kubernetes, master.name(), look.version("kubeadm"), look.version("kubelet")),
              "Install kubeadm and kubelet %s on all new masters. Upgrade after the recovery."
                  .formatted(kubernetes)));
    }
  }

  private void requireRuntime(List<Refusal> refusals) {
    if (RUNTIMES.stream().anyMatch(unit -> look.has("unit", unit))
        && look.all("active").isEmpty()) {
      refusals.add(
          new Refusal(
              Code.TOOL_MISSING,
              "The container runtime on %s does not run.".formatted(master.name()),
              "Start it there, then plan again."));
    }
    if (needsImage() && !(look.has("program", "ctr") && look.has("active", "containerd"))) {
      refusals.add(
          new Refusal(
              Code.TOOL_MISSING,
              "%s has no etcdutl, and no containerd to take it from etcd's image."
                  .formatted(master.name()),
              "Name an etcdutl of etcd's version as 'etcdutl' in the site file's section 'kubeadm', or install it there."));
    }
  }
}
