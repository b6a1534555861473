package io.clusterrecovery.k8s.internal.shared;

import io.clusterrecovery.k8s.internal.api.ClientHeaders;
import io.kubernetes.client.openapi.ApiClient;
import java.util.Map;
import okhttp3.OkHttpClient;

/** Lends a caller's login to a client that the SDK may change. */
public final class ApiClients {
  private ApiClients() {}

  /** {@return a client with the same server and login} It follows a token that is renewed. */
  public static ApiClient copy(ApiClient given) {
    OkHttpClient.Builder http = given.getHttpClient().newBuilder();
    http.interceptors()
        .addFirst(chain ->
            chain.proceed(
                ClientHeaders.addTo(chain.request().newBuilder(), given, Map.of()).build()));
    // The client 19, which Spring Cloud pins, has no constructor that takes the HTTP client.
    return new ApiClient().setHttpClient(http.build()).setBasePath(given.getBasePath());
  }
}
