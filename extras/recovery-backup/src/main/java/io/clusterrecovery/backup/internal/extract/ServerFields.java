package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Removes the fields that an API server sets, or that it refuses in a new object. */
final class ServerFields {

  private static final String ANNOTATIONS = "/metadata/annotations";

  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  private final ObjectNode object;
  private final Set<String> removed = new TreeSet<>();

  private ServerFields(ObjectNode object) {
    this.object = object;
  }

  /** Changes the object, and returns the names of the removed fields that had a value. */
  static Set<String> strip(
      ObjectId id, ObjectNode object, Definitions definitions, ExtractPurpose purpose) {
    ServerFields fields = new ServerFields(object);
    fields.stripOfKind(id, purpose);
    if (!definitions.isStatusData(id, object)) {
      fields.remove("", "status");
    }
    // The garbage collector deletes an object whose owner has come back with another UID.
    fields.remove("/metadata", "ownerReferences");
    fields.remove(
        "/metadata",
        "uid",
        "resourceVersion",
        "generation",
        "selfLink",
        "creationTimestamp",
        "deletionTimestamp",
        "deletionGracePeriodSeconds",
        "managedFields");
    // The user's next 'kubectl apply' needs this copy to remove fields. But it would outlive a
    // password.
    if (purpose == ExtractPurpose.OVERWRITE
        || StoredObject.holdsSecret(id, object)
        || StorageRules.isStorage(id)) {
      fields.remove(ANNOTATIONS, LAST_APPLIED);
    }
    if (object.path("metadata") instanceof ObjectNode metadata) {
      metadata.removeIf(ServerFields::isBlank);
    }
    return fields.removed;
  }

  private void stripOfKind(ObjectId id, ExtractPurpose purpose) {
    switch (id.kind()) {
      case "serviceaccounts" -> stripGeneratedSecrets(id.name());
      case "deployments" -> remove(ANNOTATIONS, "deployment.kubernetes.io/revision");
      case "jobs" -> stripGeneratedSelector();
      case "services" -> {
        // Another Service may have got the address meanwhile. But an operator may have recorded it.
        if (!object.at("/spec/clusterIP").asText().equals("None")
            && !(purpose == ExtractPurpose.CREATE && Owners.controllerOf(object).isPresent())
            && !isSetByClient("clusterIP")
            && !isSetByClient("clusterIPs")) {
          remove("/spec", "clusterIP", "clusterIPs");
        }
      }
      case "pods" -> {
        remove("/spec", "ephemeralContainers", "priority");
        removeReferences(
            "/spec",
            "imagePullSecrets",
            name ->
                OpenShiftRules.isPullSecretOf(
                    object.at("/spec/serviceAccountName").asText(), name));
        remove(ANNOTATIONS, "k8s.ovn.org/pod-networks", "k8s.v1.cni.cncf.io/network-status");
        stripMergedKeys("matchLabelKeys", "In");
        stripMergedKeys("mismatchLabelKeys", "NotIn");
        if (!isSetByClient("nodeName")) {
          remove("/spec", "nodeName");
        }
      }
      // With these marks, the volume controller takes a new claim for lost (pv_controller.go).
      case ObjectId.CLAIMS ->
          remove(
              ANNOTATIONS,
              "pv.kubernetes.io/bind-completed",
              "pv.kubernetes.io/bound-by-controller");
      // The claim's name stays, so that no other claim gets the volume.
      case ObjectId.VOLUMES -> remove("/spec/claimRef", "uid", "resourceVersion");
      case ObjectId.SNAPSHOT_CONTENTS -> {
        remove("/spec/volumeSnapshotRef", "uid", "resourceVersion");
        remove(ANNOTATIONS, "snapshot.storage.kubernetes.io/volumesnapshot-being-deleted");
      }
      case "secrets" -> {
        // The token is valid only for the old account's UID. The token controller makes a new one.
        if (object.path("type").asText().equals("kubernetes.io/service-account-token")) {
          remove(ANNOTATIONS, "kubernetes.io/service-account.uid");
          remove("/data", "token");
        }
      }
      default -> {}
    }
  }

  /** OpenShift gives a new account new Secrets, with other names. */
  private void stripGeneratedSecrets(String account) {
    Predicate<String> pullSecret = name -> OpenShiftRules.isPullSecretOf(account, name);
    if (object.path("secrets").findValuesAsText("name").stream().anyMatch(pullSecret)) {
      removeReferences(
          "",
          "secrets",
          pullSecret.or(name -> name.matches(Pattern.quote(account) + "-token-\\w{5}")));
    }
    removeReferences("", "imagePullSecrets", pullSecret);
    remove(ANNOTATIONS, OpenShiftRules.PULL_SECRET);
  }

  private void removeReferences(String pointer, String field, Predicate<String> generated) {
    if (object.at(pointer).path(field) instanceof ArrayNode references
        && references.findValuesAsText("name").stream().anyMatch(generated)) {
      references.removeIf(reference -> generated.test(reference.path("name").asText()));
      removed.add("generated " + field);
      if (references.isEmpty()) {
        remove(pointer, field);
      }
    }
  }

  /** The server refuses a selector and labels with the old Job's UID. */
  private void stripGeneratedSelector() {
    if (!object.at("/spec/manualSelector").asBoolean()) {
      remove("/spec", "selector");
      // A Job without labels gets those of its template, with the new UID.
      if (object.at("/metadata/labels").equals(object.at("/spec/template/metadata/labels"))) {
        remove("/metadata", "labels");
      }
      for (String labels : List.of("/metadata/labels", "/spec/template/metadata/labels")) {
        remove(labels, "controller-uid", "batch.kubernetes.io/controller-uid");
      }
      remove("/spec/template/metadata/labels", "job-name", "batch.kubernetes.io/job-name");
    }
  }

  /**
   * The server appends an expression for each of these keys that a new Pod has as a label, and can
   * refuse a second one ({@code pkg/registry/core/pod/strategy.go}).
   */
  private void stripMergedKeys(String field, String operator) {
    for (JsonNode term : object.path("spec").findParents(field)) {
      for (JsonNode key : term.path(field)) {
        if (object.at("/metadata/labels").has(key.asText())
            && term.at("/labelSelector/matchExpressions") instanceof ArrayNode expressions) {
          removeLast(expressions, key, operator);
        }
      }
    }
  }

  private void removeLast(ArrayNode expressions, JsonNode key, String operator) {
    for (int i = expressions.size() - 1; i >= 0; i--) {
      JsonNode expression = expressions.get(i);
      if (expression.path("key").equals(key)
          && expression.path("operator").asText().equals(operator)) {
        expressions.remove(i);
        removed.add("generated matchExpressions");
        return;
      }
    }
  }

  /** A field that the server has allocated has no manager. */
  private boolean isSetByClient(String specField) {
    return object
        .at("/metadata/managedFields")
        .valueStream()
        .anyMatch(entry -> entry.at("/fieldsV1/f:spec").has("f:" + specField));
  }

  private void remove(String pointer, String... names) {
    if (object.at(pointer) instanceof ObjectNode parent) {
      for (String name : names) {
        JsonNode value = parent.remove(name);
        if (value != null && !isBlank(value)) {
          removed.add(name);
        }
      }
    }
  }

  private static boolean isBlank(JsonNode value) {
    return value.isEmpty() && value.asText().isEmpty();
  }
}
