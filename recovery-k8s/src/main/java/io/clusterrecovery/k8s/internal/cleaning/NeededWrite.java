package io.clusterrecovery.k8s.internal.cleaning;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * A write without which no master comes back.
 *
 * @param operation as a webhook's rule calls it
 * @param namespace empty for an object of the whole cluster
 * @param sample the fields of a new object besides its name, or the name of one to update; empty if
 *     no dry run tries the write
 */
record NeededWrite(
    String operation, String group, String resource, String namespace, Optional<String> sample) {
  private static final String SYSTEM = "kube-system";
  private static final String NODE_LEASE = "kube-node-lease";
  private static final String COORDINATION = "coordination.k8s.io";
  private static final String CERTIFICATES = "certificates.k8s.io";
  private static final String REQUESTS = "certificatesigningrequests";
  private static final String NAME = "cluster-recovery-dry-run";

  /** The server validates an object before it calls validating webhooks. Nobody has this key. */
  private static final String REQUEST =
      """
      -----BEGIN CERTIFICATE REQUEST-----
      MIHMMHQCAQAwEjEQMA4GA1UEAwwHZHJ5LXJ1bjBZMBMGByqGSM49AgEGCCqGSM49
      AwEHA0IABLeAHKEuP9Wxq2tWfhA61GfbRyyTFKuDJs/D0v7pzoOCuZrPdmf5wlWR
      9x4YYWHPxS0jETKkvenp43GXqjgDZM2gADAKBggqhkjOPQQDAgNIADBFAiAOSMIJ
      IfSiakCLmvlcQhdeod2xbzZBWbNRZORKw9A5fwIhAICLhKgLbyVduaceJ9xanw5a
      Ge2EqRVcMXo3FYdea+nc
      -----END CERTIFICATE REQUEST-----
      """;

  /**
   * {@return the writes} No deletion is tried, because a proxy that drops the query would make it
   * real.
   *
   * @param node any Node's name
   */
  static List<NeededWrite> all(Optional<String> node) {
    return List.of(
        create("", "nodes", "", "{}"),
        create(COORDINATION, "leases", NODE_LEASE, "{}"),
        create(COORDINATION, "leases", SYSTEM, "{}"),
        create("", "secrets", SYSTEM, "{type: 'bootstrap.kubernetes.io/token'}"),
        create("", "configmaps", SYSTEM, "{}"),
        create(
            "",
            "pods",
            SYSTEM,
            "{metadata: {annotations: {'kubernetes.io/config.mirror': a}}, spec: {nodeName: a, containers: [{name: a, image: a}]}}"),
        create(
            CERTIFICATES,
            REQUESTS,
            "",
            "{spec: {signerName: 'kubernetes.io/kube-apiserver-client-kubelet', usages: ['client auth'], request: '%s'}}"
                .formatted(Base64.getEncoder().encodeToString(REQUEST.getBytes(US_ASCII)))),
        new NeededWrite("UPDATE", "", "nodes", "", node),
        new NeededWrite("UPDATE", "", "nodes/status", "", node),
        new NeededWrite("UPDATE", COORDINATION, "leases", NODE_LEASE, node),
        new NeededWrite(
            "UPDATE", COORDINATION, "leases", SYSTEM, Optional.of("kube-controller-manager")),
        new NeededWrite(
            "UPDATE", "", "configmaps", SYSTEM, Optional.of("extension-apiserver-authentication")),
        new NeededWrite("UPDATE", "", "endpoints", "default", Optional.of("kubernetes")),
        new NeededWrite("UPDATE", CERTIFICATES, REQUESTS + "/approval", "", Optional.empty()),
        new NeededWrite("DELETE", "", "nodes", "", Optional.empty()),
        new NeededWrite("DELETE", "", "pods", SYSTEM, Optional.empty()),
        new NeededWrite("DELETE", COORDINATION, "leases", SYSTEM, Optional.empty()));
  }

  private static NeededWrite create(
      String group, String resource, String namespace, String fields) {
    return new NeededWrite("CREATE", group, resource, namespace, Optional.of(fields));
  }

  /** Sends the dry run of a write that has a sample. An empty patch passes admission too. */
  void tryOn(KubeApi api) {
    String folder =
        (group.isEmpty() ? "/api" : "/apis/" + group)
            + "/v1/"
            + (namespace.isEmpty() ? "" : "namespaces/" + namespace + "/")
            + kind();
    if (operation.equals("CREATE")) {
      JsonObject object = JsonParser.parseString(sample.orElseThrow()).getAsJsonObject();
      JsonDocument.makeObject(object, "metadata").addProperty("name", NAME);
      api.dryRun("POST", folder, object);
    } else {
      api.dryRun("PATCH", folder + "/" + sample.orElseThrow() + subresource(), new JsonObject());
    }
  }

  String kind() {
    return resource.split("/", 2)[0];
  }

  /** {@return such as {@code /status}, or nothing} */
  String subresource() {
    return resource.substring(kind().length());
  }
}
