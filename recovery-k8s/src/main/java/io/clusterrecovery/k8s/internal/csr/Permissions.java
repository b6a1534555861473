package io.clusterrecovery.k8s.internal.csr;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.internal.api.CsrApi;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks the API what this client may do, before anything depends on it: found out at the first
 * approval, it would be found out half an hour later.
 */
public record Permissions(KubeApi api) {
  private static final String REVIEWS = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
  private static final String GROUP = "certificates.k8s.io";

  /** {@return whether this client may create certificate requests} */
  public boolean mayRequest() {
    return allowed("create", "certificatesigningrequests", "", "");
  }

  /** {@return what approving needs and this client may not do} */
  public List<String> missingToApprove(CsrApi csrs) {
    List<String> missing = new ArrayList<>();
    for (String verb : List.of("get", "list", "watch")) {
      ask(missing, verb, "certificatesigningrequests", "", "");
    }
    ask(missing, "update", "certificatesigningrequests", "approval", "");
    if (csrs.signers()) {
      for (CsrKind kind : List.of(CsrKind.CLIENT, CsrKind.SERVING)) {
        ask(missing, "approve", "signers", "", KubeletSigners.of(kind));
      }
    }
    return missing;
  }

  private void ask(
      List<String> missing, String verb, String resource, String subresource, String name) {
    if (!allowed(verb, resource, subresource, name)) {
      String part = subresource.isEmpty() ? "" : "/" + subresource;
      missing.add(verb + " " + resource + part + (name.isEmpty() ? "" : " " + name));
    }
  }

  private boolean allowed(String verb, String resource, String subresource, String name) {
    return allows(GROUP, verb, resource, subresource, name, "");
  }

  /** {@return the answer of an access review} An empty name or namespace stands for all. */
  public boolean allows(
      String group,
      String verb,
      String resource,
      String subresource,
      String name,
      String namespace) {
    JsonObject what = new JsonObject();
    what.addProperty("group", group);
    if (!namespace.isEmpty()) {
      what.addProperty("namespace", namespace);
    }
    what.addProperty("verb", verb);
    what.addProperty("resource", resource);
    what.addProperty("subresource", subresource);
    what.addProperty("name", name);
    JsonElement answer = api.post(REVIEWS, review(what)).body();
    return JsonDocument.text(answer, "status", "allowed").equals("true");
  }

  private static JsonObject review(JsonObject what) {
    JsonObject review = new JsonObject();
    review.addProperty("apiVersion", "authorization.k8s.io/v1");
    review.addProperty("kind", "SelfSubjectAccessReview");
    JsonDocument.makeObject(review, "spec").add("resourceAttributes", what);
    return review;
  }
}
