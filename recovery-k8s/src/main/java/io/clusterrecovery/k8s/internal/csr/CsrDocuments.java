package io.clusterrecovery.k8s.internal.csr;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.internal.api.CsrApi;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Reads and marks the API's documents of certificate requests. */
final class CsrDocuments {
  private CsrDocuments() {}

  static CertificateRequest read(JsonObject document, RequestContent content) {
    String signer = JsonDocument.text(document, "spec", "signerName");
    Set<String> usages = Set.copyOf(JsonDocument.texts(document, "spec", "usages"));
    List<Condition> conditions =
        JsonDocument.objects(document, "status", "conditions").stream()
            .map(c ->
                new Condition(
                    JsonDocument.text(c, "type"),
                    JsonDocument.text(c, "reason"),
                    JsonDocument.text(c, "message"),
                    JsonDocument.time(c, "lastUpdateTime").orElse(Instant.MAX)))
            .toList();
    return new CertificateRequest(
        JsonDocument.name(document),
        JsonDocument.uid(document),
        JsonDocument.created(document),
        signer.isEmpty() ? KubeletSigners.kindOf(usages, content) : KubeletSigners.kindOf(signer),
        signer,
        JsonDocument.text(document, "spec", "username"),
        JsonDocument.texts(document, "spec", "groups"),
        usages,
        conditions,
        content,
        decoded(JsonDocument.text(document, "status", "certificate")),
        document);
  }

  /**
   * {@return whether a kubelet has given this request up so long ago that it is no rival of a
   * current one} Each waiting kubelet leaves 96 of them a day, with names from {@code generateName:
   * csr-} (client-go, util/certificate/csr).
   */
  static boolean isAbandoned(JsonObject document, Instant now) {
    return JsonDocument.name(document).startsWith("csr-")
        && JsonDocument.objects(document, "status", "conditions").isEmpty()
        && JsonDocument.created(document).plus(RivalRule.GIVEN_UP.multipliedBy(2)).isBefore(now);
  }

  static RequestContent content(JsonObject document, Predicate<String> verify) {
    return Pkcs10Reader.read(decoded(JsonDocument.text(document, "spec", "request")), verify);
  }

  /**
   * {@return the document, approved} In {@code v1beta1} a condition has a time of its own and,
   * until 1.18, no status. It keeps uid and resourceVersion, so the server takes it only for the
   * very object that was judged.
   */
  static JsonObject approved(
      JsonObject judged, CsrApi api, Instant now, String reason, String message) {
    JsonObject document = judged.deepCopy();
    document.addProperty("apiVersion", api.apiVersion());
    document.addProperty("kind", "CertificateSigningRequest");
    JsonObject status = JsonDocument.makeObject(document, "status");
    if (!status.has("conditions") || !status.get("conditions").isJsonArray()) {
      status.add("conditions", new JsonArray());
    }
    JsonObject condition = new JsonObject();
    condition.addProperty("type", Condition.APPROVED);
    if (api.beta()) {
      condition.addProperty("lastUpdateTime", now.truncatedTo(ChronoUnit.SECONDS).toString());
    } else {
      condition.addProperty("status", "True");
    }
    condition.addProperty("reason", reason);
    condition.addProperty("message", message);
    status.getAsJsonArray("conditions").add(condition);
    return document;
  }

  /**
   * {@return a request for a node's client certificate} All releases of Kubernetes take these
   * usages from a kubelet ({@code ValidateKubeletClientCSR}).
   */
  static JsonObject clientRequest(CsrApi api, String name, String pem) {
    JsonObject spec = new JsonObject();
    byte[] bytes = pem.getBytes(StandardCharsets.US_ASCII);
    spec.addProperty("request", Base64.getEncoder().encodeToString(bytes));
    if (api.signers()) {
      spec.addProperty("signerName", KubeletSigners.of(CsrKind.CLIENT));
    }
    JsonArray usages = new JsonArray();
    List.of("digital signature", "key encipherment", "client auth").forEach(usages::add);
    spec.add("usages", usages);
    JsonObject document = new JsonObject();
    document.addProperty("apiVersion", api.apiVersion());
    document.addProperty("kind", "CertificateSigningRequest");
    JsonDocument.makeObject(document, "metadata").addProperty("name", name);
    document.add("spec", spec);
    return document;
  }

  private static String decoded(String base64) {
    try {
      return new String(Base64.getDecoder().decode(base64), StandardCharsets.ISO_8859_1);
    } catch (IllegalArgumentException e) {
      return base64;
    }
  }
}
