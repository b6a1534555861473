package io.clusterrecovery.testkit.memory.internal.kubernetes;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;

/** A kubelet's CertificateSigningRequest. Not thread-safe. */
final class ModelRequest {
  private static final String DOCUMENT =
      """
      {"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest",
       "metadata": {"name": "%1$s", "uid": "uid-of-%1$s", "creationTimestamp": "%2$s"},
       "spec": {"signerName": "kubernetes.io/%3$s", "username": "%4$s",
                "groups": ["%5$s", "system:authenticated"],
                "usages": ["digital signature", "%6$s"], "request": "%7$s"},
       "status": {}}
      """;

  private final PKCS10CertificationRequest content;
  private final Instant created;
  private final JsonObject document;
  private long version;

  private ModelRequest(
      PKCS10CertificationRequest content,
      long version,
      Instant now,
      String signer,
      String user,
      String group,
      String usage) {
    this.content = content;
    this.created = now.truncatedTo(ChronoUnit.SECONDS);
    this.version = version;
    String text =
        DOCUMENT.formatted(
            "csr-" + version,
            created,
            signer,
            user,
            group,
            usage,
            KubeletCertificates.encoded(content));
    this.document = JsonParser.parseString(text).getAsJsonObject();
  }

  static ModelRequest ofClient(String node, long version, Instant now) {
    return new ModelRequest(
        KubeletCertificates.clientRequest(node),
        version,
        now,
        "kube-apiserver-client-kubelet",
        "system:bootstrap:abcdef",
        "system:bootstrappers",
        "client auth");
  }

  static ModelRequest ofServing(String node, String address, long version, Instant now) {
    return new ModelRequest(
        KubeletCertificates.servingRequest(node, address),
        version,
        now,
        "kubelet-serving",
        "system:node:" + node,
        "system:nodes",
        "server auth");
  }

  String name() {
    return document.getAsJsonObject("metadata").get("name").getAsString();
  }

  Instant created() {
    return created;
  }

  long version() {
    return version;
  }

  boolean isPending() {
    return !status().has("conditions");
  }

  boolean isIssued() {
    return status().has("certificate");
  }

  /** Takes a decision. The signer issues an approved request at once. */
  void decide(JsonArray conditions, long newVersion, Instant now) {
    status().add("conditions", conditions);
    for (int i = 0; i < conditions.size(); i++) {
      JsonObject condition = conditions.get(i).getAsJsonObject();
      condition.addProperty("lastUpdateTime", now.truncatedTo(ChronoUnit.SECONDS).toString());
      if (condition.get("type").getAsString().equals("Approved") && !isIssued()) {
        status().addProperty("certificate", KubeletCertificates.issue(content, now));
      }
    }
    version = newVersion;
  }

  JsonObject document() {
    JsonObject copy = document.deepCopy();
    copy.getAsJsonObject("metadata").addProperty("resourceVersion", Long.toString(version));
    return copy;
  }

  private JsonObject status() {
    return document.getAsJsonObject("status");
  }
}
