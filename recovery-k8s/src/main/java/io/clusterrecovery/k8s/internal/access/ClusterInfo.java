package io.clusterrecovery.k8s.internal.access;

import io.clusterrecovery.internal.shared.files.InputLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The facts that a plugin may learn about the cluster: {@code Cluster} of
 * client.authentication.k8s.io.
 */
final class ClusterInfo {
  private static final String AUTHORITY = "certificate-authority";
  private static final List<String> SAME =
      List.of(
          "server",
          "tls-server-name",
          "insecure-skip-tls-verify",
          "certificate-authority-data",
          "proxy-url",
          "disable-compression");

  private ClusterInfo() {}

  /**
   * {@return the fields for the plugin}
   *
   * @throws IOException if the file of the certificate authority cannot be read
   */
  static Map<String, Object> of(KubeFields cluster) throws IOException {
    Map<String, Object> info = new LinkedHashMap<>(cluster.map());
    info.keySet().retainAll(SAME);
    if (cluster.has(AUTHORITY) && !cluster.has("certificate-authority-data")) {
      byte[] file = InputLimit.CREDENTIAL.read(Path.of(cluster.text(AUTHORITY)));
      info.put("certificate-authority-data", Base64.getEncoder().encodeToString(file));
    }
    for (Object each : cluster.parts("extensions")) {
      KubeFields extension = KubeFields.of(each);
      if (extension.text("name").equals("client.authentication.k8s.io/exec")) {
        info.put("config", extension.inner("extension").map());
      }
    }
    return info;
  }
}
