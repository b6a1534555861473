package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which objects a cluster makes again by itself: pure functions. */
final class OmissionRules {

  /** Keys of etcd's other users, and the API server's bookkeeping, which no API serves. */
  private static final Set<String> NO_OBJECTS =
      Set.of("keys", "masterleases", "peerserverleases", "ranges", "rangeallocations");

  private static final Set<String> RUNTIME_STATE =
      Set.of(
          "events",
          "leases",
          "nodes",
          "csinodes",
          "csistoragecapacities",
          "volumeattachments",
          "certificatesigningrequests",
          "podcertificaterequests",
          "leasecandidates",
          "storageversions",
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

  /**
   * A controller signs this ConfigMap for each bootstrap token, and a recovery can correct its
   * endpoint.
   */
  static boolean isClusterInfo(ObjectId id) {
    return id.equals(new ObjectId("configmaps", "kube-public", "cluster-info"));
  }

  /** {@return whether this is a Job or a Pod that has run to its end} */
  static boolean hasFinished(ObjectId id, JsonNode object) {
    return switch (id.kind()) {
      case "pods" -> object.at("/status/phase").asText().matches("Succeeded|Failed");
      case "jobs" ->
          object
              .at("/status/conditions")
              .valueStream()
              .anyMatch(one ->
                  one.path("type").asText().matches("Complete|Failed")
                      && one.path("status").asText().equals("True"));
      default -> false;
    };
  }

  /**
   * {@return whether the cluster makes an object without an owner in the file} For the others, see
   * {@link Owners}.
   */
  static boolean isMadeAgain(ObjectId id, JsonNode object) {
    boolean generated =
        isWrittenOnlyBy("kube-apiserver", object) || OpenShiftRules.isOfOneRun(id, object);
    return switch (id.kind()) {
      // A controller would make an empty volume.
      case ObjectId.VOLUMES, ObjectId.CLAIMS -> false;
      case "secrets" -> OpenShiftRules.isGeneratedSecret(object);
      // Other objects in the file need these first.
      case "namespaces", ObjectId.DEFINITIONS -> false;
      case "configmaps" -> generated || PUBLISHED_CAS.contains(id.name());
      case "endpoints", "clustertrustbundles" ->
          generated || isWrittenOnlyBy("kube-controller-manager", object);
      case "flowschemas", "prioritylevelconfigurations" ->
          generated
              || JsonTrees.annotation(object, "apf.kubernetes.io/autoupdate-spec").equals("true")
              || isWrittenOnlyBy("api-priority-and-fairness-config-producer-v1", object);
      case "pods", "resourceslices" -> generated || isOfNode(object);
      case "serviceaccounts" -> generated || (id.name().equals("default") && isUntouched(object));
      default -> generated;
    };
  }

  /**
   * {@return whether a controller puts such an object into each new namespace, but with less in it}
   */
  static boolean isChangedDefault(ObjectId id, JsonNode object) {
    return switch (id.kind()) {
      case "serviceaccounts" ->
          id.name().matches("default|builder|deployer") && !isUntouched(object);
      case "rolebindings" ->
          id.name().matches("system:(image-pullers|image-builders|deployers)")
              && object.path("subjects").size() > 1;
      default -> false;
    };
  }

  /** A kubelet publishes its static Pods, and a driver its devices. */
  private static boolean isOfNode(JsonNode object) {
    return object.at("/metadata/annotations").has("kubernetes.io/config.mirror")
        || Owners.controllerOf(object)
            .filter(owner ->
                owner.path("apiVersion").asText().equals("v1")
                    && owner.path("kind").asText().equals("Node"))
            .isPresent();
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
