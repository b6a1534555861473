package io.clusterrecovery.etcd.internal.platform.staticpod;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.internal.shared.HostScripts;
import java.util.List;
import java.util.Set;

/**
 * Further files in the kubelet's folder that define the pod of etcd or of the API server, such as
 * {@code etcd.yaml.bak}. The kubelet may start the pod from any of them (Kubernetes issue 129364).
 */
public final class ManifestCopies {
  private static final String LIST = HostScripts.load(ManifestCopies.class, "manifest-files.sh");
  private static final Set<String> PODS = Set.of("etcd", "kube-apiserver");
  private static final String ELSEWHERE = "/etc/kubernetes/";

  private ManifestCopies() {}

  /** {@return a cause for each copy} */
  static List<Cause> on(RemoteHost host, String folder) {
    return runScript(host, "listing the manifests of static pods", LIST, folder)
        .out()
        .lines()
        .filter(name -> !name.equals(StaticPodFiles.ETCD) && !StaticPodFiles.USERS.contains(name))
        .filter(name -> isOfControlPlane(host, folder + "/" + name))
        .map(
            name ->
                new Cause(
                    Cause.Kind.LEFTOVER,
                    host.name(),
                    "%s/%s defines a pod of the control plane a second time, and the kubelet may start it from there."
                        .formatted(folder, name),
                    "Move that file out of %s.".formatted(folder),
                    List.of(
                        new HostCommand(
                            host.name(),
                            List.of(
                                "mv",
                                "--backup=numbered",
                                folder + "/" + name,
                                ELSEWHERE + "copy-of-" + name)))))
        .toList();
  }

  /** {@return a refusal for each copy} */
  public static List<Refusal> refusals(RemoteHost host, String folder) {
    return on(host, folder).stream()
        .map(
            copy ->
                new Refusal(
                    Code.ETCD_CONFIG_UNSUPPORTED,
                    "On %s, %s".formatted(host.name(), copy.evidence()),
                    copy.cure() + " Then plan again."))
        .toList();
  }

  private static boolean isOfControlPlane(RemoteHost host, String path) {
    return host.read(path)
        .flatMap(bytes -> PodManifest.parse(new String(bytes, UTF_8)))
        .filter(manifest -> PODS.contains(manifest.pod().at("/metadata/name").asText()))
        .isPresent();
  }
}
