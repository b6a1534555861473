package io.clusterrecovery.etcd.internal.platform.staticpod;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import java.util.List;

/**
 * Further files in the kubelet's folder that define the pod of etcd or of the API server, such as
 * {@code etcd.yaml.bak}. The kubelet may start the pod from any of them (Kubernetes issue 129364).
 */
public final class ManifestCopies {

  private static final String ELSEWHERE = "/etc/kubernetes/";

  private ManifestCopies() {}

  /** {@return a cause for each copy} */
  static List<Cause> causes(String host, StaticPodFiles files) {
    String folder = files.folder();
    return files.copies().stream()
        .map(name ->
            new Cause(
                Cause.Kind.LEFTOVER,
                host,
                "%s/%s defines a pod of the control plane a second time, and the kubelet may start it from there."
                    .formatted(folder, name),
                "Move that file out of %s.".formatted(folder),
                List.of(
                    new HostCommand(
                        host,
                        List.of(
                            "mv",
                            "--backup=numbered",
                            folder + "/" + name,
                            ELSEWHERE + "copy-of-" + name)))))
        .toList();
  }

  /** {@return a refusal for each copy} */
  public static List<Refusal> refusals(String host, StaticPodFiles files) {
    return causes(host, files).stream()
        .map(copy ->
            new Refusal(
                Code.ETCD_CONFIG_UNSUPPORTED,
                "On %s, %s".formatted(host, copy.evidence()),
                copy.cure() + " Then plan again."))
        .toList();
  }
}
