package io.clusterrecovery.k8s.internal.csr;

import com.google.gson.JsonElement;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names and addresses at which clients reach the API, in the spelling of {@link
 * ExpectedNode#normalize}.
 *
 * @param virtual the addresses that belong to no host
 * @param ofServer those of the API server that was asked, which can be its master's own
 */
record ApiNames(Set<String> virtual, Set<String> ofServer) {
  /**
   * OpenShift serves each of these with another certificate, so one connection does not show them.
   */
  private static final Pattern USUAL =
      Pattern.compile(
          "api(-int)?\\..+|(kubernetes|openshift)(\\.default(\\.svc(\\..+)?)?)?|localhost(-recovery)?|127\\.0\\.0\\.1|(0:){7}1");

  private static final ApiResource INFRASTRUCTURES =
      new ApiResource("config.openshift.io", "v1", "infrastructures");

  static ApiNames read(KubeApi api) {
    Stream<String> service =
        api.find("/api/v1/namespaces/default/services/kubernetes").stream()
            .flatMap(reply -> JsonDocument.at(reply.body(), "spec").stream())
            .flatMap(spec -> oneAndMany(spec, "clusterIP"));
    // Each platform has its own section: config/v1/types_infrastructure.go of openshift/api.
    Stream<String> balancer =
        INFRASTRUCTURES.find(api, "cluster").stream()
            .flatMap(cluster ->
                JsonDocument.makeObject(cluster, "status", "platformStatus")
                    .asMap()
                    .values()
                    .stream())
            .flatMap(platform -> oneAndMany(platform, "apiServerInternalIP"));
    return new ApiNames(
        ExpectedNode.normalize(Stream.concat(service, balancer)),
        ExpectedNode.normalize(api.readServerNames().stream()));
  }

  private static Stream<String> oneAndMany(JsonElement parent, String field) {
    return Stream.concat(
        Stream.of(JsonDocument.text(parent, field)),
        JsonDocument.texts(parent, field + "s").stream());
  }

  /** {@return whether the name is that of all API servers together} */
  boolean isShared(String name) {
    return virtual.contains(name) || USUAL.matcher(name).matches();
  }
}
