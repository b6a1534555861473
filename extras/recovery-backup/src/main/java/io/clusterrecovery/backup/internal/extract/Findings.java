package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The growing account of one extraction.
 *
 * @param written the number of objects by kind
 * @param leftOut the number of objects by reason and kind
 * @param leftOutObjects the names of the same objects by reason
 */
public record Findings(
    Map<String, Integer> written,
    Map<String, Map<String, Integer>> leftOut,
    Map<String, List<String>> leftOutObjects,
    Set<String> removedFields,
    Set<String> notes,
    List<String> problems) {

  /** Begins empty. */
  public Findings() {
    this(
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeSet<>(),
        new TreeSet<>(),
        new ArrayList<>());
  }

  void leaveOut(ObjectId id, String reason) {
    leftOutObjects.computeIfAbsent(reason, any -> new ArrayList<>()).add(id.toString());
    leftOut.computeIfAbsent(reason, any -> new TreeMap<>()).merge(id.kind(), 1, Integer::sum);
  }

  /**
   * Counts a written object, and notes what to know before it goes to a cluster.
   *
   * @param policyChanged whether its policy in the snapshot erases data
   */
  void addWritten(ObjectId id, JsonNode stored, boolean policyChanged) {
    written.merge(id.kind(), 1, Integer::sum);
    switch (id.kind()) {
      case "jobs" -> notes.add("A Job that is created again runs again, even if it had finished.");
      case "pods" -> {
        if (OmissionRules.hasFinished(id, stored)) {
          notes.add(
              "Some Pods had finished. They run again, unless you delete them from the file.");
        }
      }
      case "buildconfigs" ->
          notes.add("A BuildConfig with a trigger can start a build when it is created.");
      case "imagestreams" ->
          notes.add(
              "An ImageStream imports its tags again, and can get newer images. The history of its tags does not come back.");
      case "identities" ->
          notes.add(
              "A User that is created again has a new UID, and cannot log in until user.uid of its Identity has that value.");
      case ObjectId.VOLUME_SNAPSHOTS ->
          notes.add(
              "A VolumeSnapshot needs its VolumeSnapshotContent as the file has it. If the cluster has lost the VolumeSnapshot but kept the content, check that the content has the deletionPolicy Retain, and delete it before you create the objects; docs/extract.md has the steps.");
      case ObjectId.CLAIMS ->
          notes.add(
              "If a claim's volume still exists, check it with 'kubectl get pv'. If it is Released, the claim stays Pending until you remove the uid from the volume's claimRef; docs/extract.md has the command. If it has another claim by now, delete the old claim from the file.");
      case ObjectId.VOLUMES -> {
        notes.add(
            "A volume that the commands create gets the reclaim policy Retain, so that Kubernetes does not erase its disk. One that exists keeps its policy, unless another note names it. A snapshot lacks the content of volumes.");
        if (policyChanged) {
          notes.add(
              "Each volume with another policy in the snapshot has a comment in the file. If the cluster no longer has such a volume, check that its disk still exists.");
        }
      }
      case ObjectId.SNAPSHOT_CONTENTS ->
          notes.add(
              "A VolumeSnapshotContent that the commands create gets the deletion policy Retain. Check that the storage system still has its snapshot.");
      default -> {}
    }
  }
}
