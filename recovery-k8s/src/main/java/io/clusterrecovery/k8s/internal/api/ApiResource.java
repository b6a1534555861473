package io.clusterrecovery.k8s.internal.api;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Optional;

/** A kind of object that not every cluster has. */
public record ApiResource(String group, String version, String plural) {
  public static final ApiResource PROXIES = new ApiResource("config.openshift.io", "v1", "proxies");
  public static final ApiResource CLUSTER_OPERATORS =
      new ApiResource("config.openshift.io", "v1", "clusteroperators");
  public static final ApiResource CLUSTER_VERSIONS =
      new ApiResource("config.openshift.io", "v1", "clusterversions");
  public static final ApiResource MACHINES =
      new ApiResource("machine.openshift.io", "v1beta1", "machines");

  /** {@return whether the cluster has it, which every client may ask} */
  public boolean isOn(KubeApi api) {
    return api.find("/apis/" + group + "/" + version).stream()
        .flatMap(reply -> JsonDocument.objects(reply.body(), "resources").stream())
        .anyMatch(resource -> JsonDocument.text(resource, "name").equals(plural));
  }

  /** {@return all of them; none if the cluster lacks this kind} */
  public List<JsonObject> list(KubeApi api) {
    return isOn(api) ? Pages.all(api, path()) : List.of();
  }

  /** {@return the one of that name, if the cluster has it} */
  public Optional<JsonObject> find(KubeApi api, String name) {
    return isOn(api) ? api.find(path() + "/" + name).map(Reply::body) : Optional.empty();
  }

  /** {@return where all of them are} */
  public String path() {
    return "/apis/" + group + "/" + version + "/" + plural;
  }

  @Override
  public String toString() {
    return plural + "." + group;
  }
}
