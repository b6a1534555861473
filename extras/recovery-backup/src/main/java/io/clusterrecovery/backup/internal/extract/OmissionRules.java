package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which objects a cluster makes again by itself: pure functions. */
final class OmissionRules {

  /** Keys of etcd's other users, and the API server's bookkeeping, which no API serves. */
  private static final Set<String> NO_OBJECTS =
      Set.of("keys", "masterleases", "peerserverleases", "ranges");

  private static final Set<String> RUNTIME_STATE =
      Set.of(
          "events",
          "leases",
          "nodes",
          "csinodes",
          "csistoragecapacities",
          "volumeattachments",
          "certificatesigningrequests",
          "ipaddresses");

  private static final Set<String> PUBLISHED_CAS =
      Set.of("kube-root-ca.crt", "openshift-service-ca.crt");

  private OmissionRules() {}

  static boolean isNoObject(ObjectId id) {
    return NO_OBJECTS.contains(id.kind());
  }

  static boolean isRuntimeState(ObjectId id) {
    return RUNTIME_STATE.contains(id.kind());
  }

  static boolean isMadeAgain(ObjectId id, JsonNode object) {
    boolean controlled =
        object
                .at("/metadata/ownerReferences")
                .valueStream()
                .anyMatch(owner -> owner.path("controller").asBoolean())
            || isWrittenOnlyBy("kube-apiserver", object);
    return switch (id.kind()) {
      // A controller would make an empty volume, or another password.
      case ObjectId.VOLUMES, "secrets" -> false;
      case ObjectId.CLAIMS ->
          controlled && object.at("/metadata/ownerReferences/0/kind").asText().equals("Pod");
      // Other objects in the file need these first.
      case "namespaces", ObjectId.DEFINITIONS -> false;
      case "configmaps" -> controlled || PUBLISHED_CAS.contains(id.name());
      case "endpoints" -> controlled || isWrittenOnlyBy("kube-controller-manager", object);
      case "flowschemas", "prioritylevelconfigurations" ->
          controlled || isWrittenOnlyBy("api-priority-and-fairness-config-producer-v1", object);
      case "serviceaccounts" -> controlled || (id.name().equals("default") && isUntouched(object));
      default -> controlled;
    };
  }

  private static boolean isWrittenOnlyBy(String manager, JsonNode object) {
    return object
        .at("/metadata/managedFields")
        .valueStream()
        .filter(entry -> !entry.path("subresource").asText().equals("status"))
        .map(entry -> entry.path("manager").asText())
        .collect(Collectors.toSet())
        .equals(Set.of(manager));
  }

  private static boolean isUntouched(JsonNode account) {
    return Stream.of(
            "/metadata/labels",
            "/metadata/annotations",
            "/secrets",
            "/imagePullSecrets",
            "/automountServiceAccountToken")
        .allMatch(field -> account.at(field).isMissingNode());
  }
}
