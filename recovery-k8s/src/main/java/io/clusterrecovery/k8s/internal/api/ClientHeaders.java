package io.clusterrecovery.k8s.internal.api;

import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.auth.ApiKeyAuth;
import java.util.HashMap;
import java.util.Map;
import okhttp3.Request;

/**
 * Adds what a client adds to its own requests: its default headers and its token. {@code
 * ApiClient.buildRequest} would do that too, but has another signature up to version 19, which
 * Spring Cloud Kubernetes pins.
 */
public final class ClientHeaders {
  private ClientHeaders() {}

  public static Request.Builder addTo(
      Request.Builder request, ApiClient client, Map<String, String> own) {
    Map<String, String> headers = new HashMap<>(own);
    if (client.getAuthentication("BearerToken") instanceof ApiKeyAuth token
        && token.getApiKey() != null) {
      String prefix = token.getApiKeyPrefix() == null ? "" : token.getApiKeyPrefix() + " ";
      headers.put(token.getParamName(), prefix + token.getApiKey());
    }
    client.processHeaderParams(headers, request);
    return request;
  }
}
