package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotEntry;
import io.clusterrecovery.internal.shared.text.ShortList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the state in an older snapshot that describes things which are gone: machines, pods behind
 * Services, and runs of Jobs. A restore brings that state back, but not the things. For one
 * extraction.
 */
final class StaleState {
  private static final String NODE_LEASES = "kube-node-lease";
  private static final String LAST_RUN = "/status/lastScheduleTime";
  private static final String UID = "/metadata/uid";
  private static final String VOLUME = "/spec/source/persistentVolumeName";
  private static final int NAMED = 8;

  /** The fields that are kept of each kind, so that the pods of a large cluster fit into memory. */
  private static final Map<String, List<String>> FIELDS =
      Map.of(
          "nodes", List.of("/metadata/labels"),
          "leases", List.of("/spec/renewTime"),
          "pods", List.of("/status/podIP", "/spec/nodeName"),
          "jobs", List.of("/status/conditions"),
          "cronjobs", List.of(LAST_RUN, "/status/active"),
          "endpointslices", List.of("/metadata/generation", "/endpoints"),
          "volumeattachments", List.of(VOLUME, "/spec/nodeName"));

  /** Both lack the objects that have not changed, except for leases. */
  private final Map<ObjectId, JsonNode> then =
      new TreeMap<>(Comparator.comparing(ObjectId::toString));

  private final Map<ObjectId, JsonNode> now = new HashMap<>();
  private final Set<ObjectId> unreadable = new HashSet<>();

  /** Reads both snapshots. An object that is unreadable in either counts as unchanged. */
  void read(Snapshot older, Snapshot newer, EncryptionKeys keys) {
    older.forEachEntry(newer, entry -> see(entry, keys, then));
    newer.forEachEntry(older, entry -> see(entry, keys, now));
    unreadable.forEach(then::remove);
    unreadable.forEach(now::remove);
  }

  private void see(SnapshotEntry entry, EncryptionKeys keys, Map<ObjectId, JsonNode> into) {
    ObjectId id = ObjectId.of(entry);
    List<String> fields = FIELDS.get(id.kind());
    if (fields == null
        || (id.is("leases") ? !id.namespace().equals(NODE_LEASES) : entry.isUnchanged())) {
      return;
    }
    try {
      JsonNode whole = StoredObject.decode(entry, keys).tree();
      ObjectNode kept = JsonNodeFactory.instance.objectNode();
      for (String field : Stream.concat(Stream.of(UID), fields.stream()).toList()) {
        int last = field.lastIndexOf('/');
        (last == 0 ? kept : kept.withObject(field.substring(0, last)))
            .set(field.substring(last + 1), whole.at(field));
      }
      into.put(id, kept);
    } catch (UnreadableValueException e) {
      unreadable.add(id);
    }
  }

  /** {@return whether this is the Node or CSINode of a worker that has joined since} */
  boolean isOfNewWorker(ObjectId id) {
    ObjectId node = new ObjectId("nodes", "", id.name());
    return (id.is("nodes") || id.is("csinodes"))
        && now.containsKey(node)
        && isWorker(newer(node))
        && (!then.containsKey(node) || isGone(node));
  }

  /**
   * {@return whether the older snapshot has the object, and the newer has none or another of its
   * name}
   */
  boolean isGone(ObjectId id) {
    return then.containsKey(id) && !older(id).at(UID).equals(newer(id).at(UID));
  }

  /**
   * Adds the corrections of the selected objects to the script, and notes on them to the findings.
   */
  void correct(Selection selection, FinishScript script, Findings findings) {
    Map<String, List<String>> notes = new HashMap<>();
    for (ObjectId id : then.keySet()) {
      if (selection.allows(id)) {
        correct(id, script)
            .ifPresent(
                note -> notes.computeIfAbsent(note, first -> new ArrayList<>()).add(describe(id)));
      }
    }
    List<String> unselected =
        Stream.concat(then.keySet().stream(), now.keySet().stream())
            .filter(
                id -> id.is("nodes") && !selection.allows(id) && (isOfNewWorker(id) || hasLeft(id)))
            .map(ObjectId::name)
            .distinct()
            .sorted()
            .toList();
    if (!unselected.isEmpty()) {
      notes.put(
          "Your selection omits workers that have joined or left. To correct them, also extract the kinds Node and CSINode, without a namespace",
          unselected);
    }
    notes.forEach((note, names) ->
        findings.notes().add("%s: %s.".formatted(note, ShortList.of(names, NAMED))));
    if (!unreadable.isEmpty()) {
      findings
          .notes()
          .add(
              "The status of these unreadable objects is not corrected: %s."
                  .formatted(
                      ShortList.of(
                          unreadable.stream().map(ObjectId::toString).sorted().toList(), NAMED)));
    }
  }

  private String describe(ObjectId id) {
    return id.is("volumeattachments")
        ? "%s (volume %s on %s)"
            .formatted(
                id.name(), older(id).at(VOLUME).asText(), older(id).at("/spec/nodeName").asText())
        : (id.namespace().isEmpty() ? "" : id.namespace() + "/") + id.name();
  }

  /** Adds the deletion of a pod that is gone since. */
  void removePod(ObjectId pod, FinishScript script) {
    String node = older(pod).at("/spec/nodeName").asText();
    script.addPodRemoval(pod, older(pod).at(UID).asText(), node, lastRenewalOf(node));
  }

  private Optional<String> correct(ObjectId id, FinishScript script) {
    return switch (id.kind()) {
      case "nodes" -> removeWorker(id, script);
      case "cronjobs" -> keepLastRun(id, script);
      case "endpointslices" -> dropGonePods(id, script);
      case "jobs" ->
          noteIf(
              !OmissionRules.hasFinished(id, older(id))
                  && (isGone(id) || OmissionRules.hasFinished(id, newer(id))),
              "These Jobs have ended since the older snapshot, and can run again after its restore, unless you delete them with their pods");
      case "volumeattachments" ->
          noteIf(
              isGone(id),
              "These VolumeAttachments of the older snapshot are gone. After its restore, check where their disks are attached");
      default -> Optional.empty();
    };
  }

  private static Optional<String> noteIf(boolean holds, String note) {
    return holds ? Optional.of(note) : Optional.empty();
  }

  private Optional<String> removeWorker(ObjectId id, FinishScript script) {
    if (!hasLeft(id)) {
      return Optional.empty();
    }
    script.addNodeRemoval(id, older(id).at(UID).asText(), lastRenewalOf(id.name()));
    return Optional.of(
        "The script DELETES the old Nodes and pods of workers that have left, unless they report again. Remove the line of a worker that you want back");
  }

  /**
   * The controller starts the latest run after this time (pkg/controller/cronjob, {@code
   * mostRecentScheduleTime}).
   */
  private Optional<String> keepLastRun(ObjectId id, FinishScript script) {
    String was = older(id).at(LAST_RUN).asText();
    String last = newer(id).at(LAST_RUN).asText();
    if (last.compareTo(was) <= 0) {
      return Optional.empty();
    }
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("status").put("lastScheduleTime", last);
    script.addCorrection(id, older(id), LAST_RUN, patch);
    return Optional.of(
        newer(id).at("/status/active").isEmpty()
            ? "The script keeps these CronJobs from repeating their last run"
            : "The script keeps these CronJobs from repeating a run that was still active. Check that it has finished");
  }

  /**
   * kube-proxy reads the slice before the controllers start. They then go by the pods' status,
   * until the kubelets have corrected it.
   */
  private Optional<String> dropGonePods(ObjectId id, FinishScript script) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ArrayNode living = patch.putArray("endpoints");
    for (JsonNode endpoint : older(id).path("endpoints")) {
      ObjectId pod = new ObjectId("pods", id.namespace(), endpoint.at("/targetRef/name").asText());
      if (isGone(pod)) {
        ObjectNode unready = JsonNodeFactory.instance.objectNode();
        unready
            .putObject("status")
            .putArray("conditions")
            .addObject()
            .put("type", "Ready")
            .put("status", "False");
        String node = older(pod).at("/spec/nodeName").asText();
        script.addPodCorrection(pod, older(pod), node, lastRenewalOf(node), unready);
      } else {
        living.add(endpoint);
      }
    }
    if (living.size() == older(id).path("endpoints").size()) {
      return Optional.empty();
    }
    script.addCorrection(id, older(id), "/metadata/generation", patch);
    return Optional.of("The script takes pods that are gone out of these EndpointSlices");
  }

  /** {@return the second of a Node's last lease in the older snapshot, or nothing} */
  private String lastRenewalOf(String node) {
    return older(new ObjectId("leases", NODE_LEASES, node))
        .at("/spec/renewTime")
        .asText()
        .replaceFirst("[.Z].*", "");
  }

  private boolean hasLeft(ObjectId node) {
    return isGone(node) && isWorker(older(node)) && isWorker(newer(node));
  }

  private static boolean isWorker(JsonNode node) {
    return Stream.of("control-plane", "master")
        .noneMatch(role -> node.at("/metadata/labels").has("node-role.kubernetes.io/" + role));
  }

  private JsonNode older(ObjectId id) {
    return then.getOrDefault(id, MissingNode.getInstance());
  }

  private JsonNode newer(ObjectId id) {
    return now.getOrDefault(id, MissingNode.getInstance());
  }
}
