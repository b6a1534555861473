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
 */
public record Findings(
    Map<String, Integer> written,
    Map<String, Map<String, Integer>> leftOut,
    Set<String> removedFields,
    Set<String> notes,
    List<String> problems) {

  /** Begins empty. */
  public Findings() {
    this(new TreeMap<>(), new TreeMap<>(), new TreeSet<>(), new TreeSet<>(), new ArrayList<>());
  }

  void leaveOut(ObjectId id, String reason) {
    leftOut.computeIfAbsent(reason, any -> new TreeMap<>()).merge(id.kind(), 1, Integer::sum);
  }

  /** Counts a written object, and notes what to know before it is applied. */
  void addWritten(ObjectId id, JsonNode object) {
    written.merge(id.kind(), 1, Integer::sum);
    switch (id.kind()) {
      case "jobs" -> notes.add("A Job that is created again runs again, even if it had finished.");
      case ObjectId.DEFINITIONS ->
          notes.add(
              "If kubectl finds no match for a kind that the file defines, apply the file a second time.");
      case ObjectId.CLAIMS ->
          notes.add(
              "A snapshot lacks the content of volumes. If a claim stays Pending because its volume is Released, see docs/extract.md.");
      case ObjectId.VOLUMES -> {
        if (object.at("/spec/persistentVolumeReclaimPolicy").asText().equals("Delete")) {
          notes.add(
              "A volume has the reclaim policy Delete. If its claim was deleted, its disk is gone: see docs/extract.md.");
        }
      }
      default -> {}
    }
  }
}
