package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.Printable;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.text.Quoting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects the patches that {@code finish.sh} makes after the objects exist.
 *
 * <p>The creator of an object becomes the manager of all its fields; only a later update can set
 * {@code managedFields} (apimachinery, {@code managedfields/internal/fieldmanager.go}). Applying
 * the file in Helm's name would give Helm the fields of others too, such as a claim's {@code
 * volumeName}, and its next upgrade would try to remove them.
 */
final class FinishScript implements AutoCloseable {

  // The parts of the script. A namespace keeps our manager until its defaults are restored.
  private static final int HEAD = 0;
  private static final int POLICIES = 1;
  private static final int PROTECTED = 2;
  private static final int CLAIMS = 3;
  private static final int END_OF_FIRST = 4;
  private static final int STATUS = 5;
  private static final int CORRECTIONS = 6;
  private static final int OLD_PODS = 7;
  private static final int OLD_NODES = 8;
  private static final int NEW_NODES = 9;
  private static final int END_OF_CORRECTIONS = 10;
  private static final int DEFAULTS = 11;
  private static final int CHECK = 12;
  private static final int MANAGERS = 13;
  private static final int NAMESPACES = 14;
  private static final int END = 15;

  private final Spool lines;
  private final Set<ObjectId> corrected = new HashSet<>();
  private final Set<String> writtenNamespaces = new HashSet<>();
  private final Map<ObjectId, String> defaults = new HashMap<>();

  private boolean hasFirstPart;
  private boolean changesPodsOrNodes;

  FinishScript(Spool lines) {
    this.lines = lines;
  }

  /** Adds a patch for an object that still has the UID and the field of its older state. */
  void addCorrection(ObjectId id, JsonNode older, String field, JsonNode patch) {
    addCorrection("", id, older, field, patch);
  }

  private void addCorrection(
      String guard, ObjectId id, JsonNode older, String field, JsonNode patch) {
    if (corrected.add(id)) {
      lines.add(
          CORRECTIONS,
          id.toString(),
          guard
              + call(
                  "correct",
                  id.kind(),
                  id.namespace(),
                  id.name(),
                  patch.toString(),
                  field.replace('/', '.'),
                  older.at("/metadata/uid").asText() + "/" + older.at(field).asText(),
                  patch.has("status") ? "status" : ""));
    }
  }

  /**
   * Adds a patch of a pod's status. It is skipped once the pod's kubelet reports, which knows
   * better.
   */
  void addPodCorrection(ObjectId pod, JsonNode older, String node, String renewed, JsonNode patch) {
    String guard = node.isEmpty() ? "" : call("is_silent", node, renewed).strip() + " && ";
    addCorrection(guard, pod, older, "/status/podIP", patch);
  }

  /** Adds the change of a policy to Retain. Nothing else happens unless all of these succeed. */
  void addRetention(ObjectId id, String field) {
    addToFirstPart(POLICIES, id, call("retain", id.kind(), id.name(), field));
  }

  void addClaimRemoval(ObjectId claim, String uid) {
    addToFirstPart(CLAIMS, claim, call("end_claim", claim.namespace(), claim.name(), uid));
  }

  void addRebinding(ObjectId volume, String formerUid, ObjectId claim) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch
        .putObject("spec")
        .putObject("claimRef")
        .put("namespace", claim.namespace())
        .put("name", claim.name())
        .putNull("uid")
        .putNull("resourceVersion");
    addToFirstPart(CLAIMS, volume, call("rebind", volume.name(), formerUid, patch.toString()));
  }

  private void addToFirstPart(int part, ObjectId id, String line) {
    hasFirstPart = true;
    lines.add(part, id.toString(), line);
  }

  /** {@return whether a part must run before the objects are created, which may fail} */
  boolean hasFirstPart() {
    return hasFirstPart;
  }

  void addPodRemoval(ObjectId pod, String uid, String node, String renewed) {
    changesPodsOrNodes = true;
    lines.add(
        OLD_PODS,
        pod.toString(),
        call("remove_pod", pod.namespace(), pod.name(), uid, node, renewed));
  }

  /**
   * Adds the status of a custom resource.
   *
   * @param created whether it is set only if the commands have created the object
   */
  void addStatus(ObjectId id, JsonNode status, boolean created) {
    corrected.add(id);
    JsonNode patch = JsonNodeFactory.instance.objectNode().set("status", status);
    lines.add(STATUS, id.toString(), call(created ? "restore_status" : "set_status", id, patch));
  }

  /**
   * {@return whether a part must run before the controllers start, even if an object is missing}
   */
  boolean hasUrgentPart() {
    return hasCorrections() || changesPodsOrNodes;
  }

  boolean hasCorrections() {
    return !corrected.isEmpty();
  }

  /** Adds the deletion of a Node whose lease was not renewed after that second. */
  void addNodeRemoval(ObjectId node, String uid, String renewed) {
    changesPodsOrNodes = true;
    lines.add(OLD_NODES, node.name(), call("remove_node", node.name(), uid, renewed));
  }

  void addNodeCreation(ObjectId node, JsonNode written) {
    changesPodsOrNodes = true;
    lines.add(NEW_NODES, node.name(), call("create_node", node.name(), written.toString()));
  }

  void addDefault(ObjectId id, JsonNode written) {
    if (id.is("namespaces")) {
      writtenNamespaces.add(id.name());
    }
    if (OmissionRules.isChangedDefault(id, written)) {
      defaults.put(id, call("restore_default", id, written));
    }
  }

  void addManagers(ObjectId id, JsonNode stored, JsonNode written) {
    List<ObjectNode> managers =
        JsonTrees.objectsIn(stored.path("metadata"), "managedFields")
            .filter(entry -> !entry.path("subresource").asText().equals("status"))
            .toList();
    if (managers.stream().anyMatch(entry -> dependsOnItsFields(entry, stored))) {
      // With its group, a built-in kind cannot be taken for a custom one.
      String group = written.path("apiVersion").asText().replaceFirst("/?[^/]*$", "");
      String resource = id.hasGroup() || group.isEmpty() ? id.kind() : id.kind() + "." + group;
      addManagers(MANAGERS, new ObjectId(resource, id.namespace(), id.name()), managers);
    }
  }

  /**
   * Helm 4 can turn the fields of Helm 3 into applied ones ({@code upgradeClientSideFieldManager}).
   * It never applies its own records.
   */
  private static boolean dependsOnItsFields(JsonNode manager, JsonNode object) {
    return manager.path("operation").asText().equals("Apply")
        || (manager.path("manager").asText().equals("helm")
            && object.at("/metadata/annotations").has("meta.helm.sh/release-name"));
  }

  private void addManagers(int part, ObjectId id, List<ObjectNode> managers) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").putArray("managedFields").addAll(managers);
    lines.add(part, id.toString(), call("restore_managers", id, patch));
  }

  private static String call(String function, ObjectId id, JsonNode patch) {
    return call(function, id.kind(), id.namespace(), id.name(), patch.toString());
  }

  private static String call(String function, String... arguments) {
    return function + " " + Quoting.line(Stream.of(arguments).map(Printable::line).toList()) + "\n";
  }

  /** Writes the script if it has anything to do. */
  Optional<Path> writeTo(Path file, String manager) throws IOException {
    defaults.keySet().removeIf(id -> !writtenNamespaces.contains(id.namespace()));
    defaults.forEach((id, line) -> lines.add(DEFAULTS, id.toString(), line));
    // One empty entry clears the managers, so that a second run leaves the namespace's defaults
    // alone.
    defaults.keySet().stream()
        .map(ObjectId::namespace)
        .distinct()
        .forEach(name ->
            addManagers(
                NAMESPACES,
                new ObjectId("namespaces", "", name),
                List.of(JsonNodeFactory.instance.objectNode())));
    if (lines.isEmpty()) {
      return Optional.empty();
    }
    lines.add(
        HEAD, "", HostScripts.text(FinishScript.class, "finish.sh") + "manager=" + manager + "\n");
    if (hasFirstPart) {
      lines.add(PROTECTED, "", "stop_if_failed\n");
      lines.add(END_OF_FIRST, "", "stop_if_failed\n[ \"${1:-}\" != first ] || exit 0\n");
    }
    if (hasUrgentPart()) {
      lines.add(END_OF_CORRECTIONS, "", "[ \"${1:-}\" != corrections ] || exit \"$failed\"\n");
    }
    lines.add(CHECK, "", "stop_if_failed\n");
    lines.add(END, "", "stop_if_failed\n");
    return Optional.of(lines.writeTo(file));
  }

  @Override
  public void close() throws IOException {
    lines.close();
  }
}
