package io.clusterrecovery.backup.internal.extract;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotEntry;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.Sha256;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes the selected objects of a snapshot into a file. Each of them is written, counted as left
 * out, or named as a problem.
 *
 * @param secrets whether Secrets are written
 */
public record Extraction(
    Selection selection,
    Definitions definitions,
    EncryptionKeys keys,
    boolean secrets,
    Purpose purpose,
    ManifestFile file,
    Findings findings) {

  private static final String NOT_ASKED = "written only with %s".formatted(Setting.SECRETS);

  /**
   * Extracts all selected objects, or only those that are new or changed against an older snapshot.
   */
  public void run(Snapshot snapshot, Optional<Snapshot> older) {
    Map<String, String> oldDigests =
        older.map(old -> digestChanged(old, snapshot)).orElse(Map.of());
    List<String> clusters = new ArrayList<>();
    Consumer<SnapshotEntry> visitor =
        entry -> {
          ObjectId id = ObjectId.of(entry);
          if (entry.key().endsWith("/namespaces/kube-system")) {
            clusters.add(entry.key());
          }
          try {
            if (selection.offer(id, namespaceOf(id, entry)) && !entry.isUnchanged()) {
              extract(id, entry, oldDigests.get(entry.key()));
            }
          } catch (UnreadableValueException e) {
            findings.problems().add("%s is not written: %s.".formatted(id, FailureText.of(e)));
          }
        };
    older.ifPresentOrElse(
        old -> snapshot.forEachEntry(old, visitor), () -> snapshot.forEachEntry(visitor));
    findings.problems().addAll(0, selection.misses());
    if (clusters.size() > 1) {
      findings
          .problems()
          .add(
              0,
              "The snapshot has several clusters, and the file mixes their objects: %s."
                  .formatted(String.join(", ", clusters)));
    }
    if (older.isPresent()) {
      findings.notes().add("Deletions are not repeated. 'recover diff' lists them.");
      SinceCheck.warn(snapshot.contents(), older.get().contents(), findings);
    } else if (findings.written().isEmpty() && findings.problems().isEmpty()) {
      findings.problems().add("No object is left to write.");
    }
  }

  /** A namespace includes its own object, and the volumes of its claims. */
  private String namespaceOf(ObjectId id, SnapshotEntry entry) throws UnreadableValueException {
    if (id.is(ObjectId.VOLUMES) && selection.dependsOnNamespace(id)) {
      return decode(entry).tree().at("/spec/claimRef/namespace").asText();
    }
    return id.is("namespaces") ? id.name() : id.namespace();
  }

  private void extract(ObjectId id, SnapshotEntry entry, @Nullable String oldDigest)
      throws UnreadableValueException {
    Optional<String> reason = reasonToSkip(id);
    if (reason.isPresent()) {
      findings.leaveOut(id, reason.get());
      return;
    }
    StoredObject object = decode(entry);
    // Below an unknown prefix, the key does not show the kind.
    if (!secrets && object.tree().path("kind").asText().equals("Secret")) {
      findings.leaveOut(id, NOT_ASKED);
    } else if (oldDigest == null && isMadeAgain(id, object)) {
      findings.leaveOut(id, "a controller makes them again");
    } else if (oldDigest != null
        && lostFields(object).isEmpty()
        && oldDigest.equals(digest(id, object))) {
      findings.leaveOut(
          id,
          object.isBeingDeleted() ? "being deleted" : "equal, apart from fields that are left out");
    } else if (purpose == Purpose.OVERWRITE && StorageRules.isStorage(id)) {
      // Its old claim's name would take a living volume from its present claim.
      findings.leaveOut(
          id,
          "never overwritten: extract a missing one without %s, and edit one that exists by hand"
              .formatted(Setting.OVERWRITE));
    } else {
      if (oldDigest != null && purpose == Purpose.CREATE) {
        findings
            .notes()
            .add(
                "Some objects are changed, not new. Their changes come back only with %s."
                    .formatted(Setting.OVERWRITE));
      }
      write(id, object);
    }
  }

  private Optional<String> reasonToSkip(ObjectId id) {
    if (OmissionRules.isNoObject(id)) {
      return Optional.of("no objects of the API");
    }
    if (id.is("secrets") && !secrets) {
      return Optional.of(NOT_ASKED);
    }
    return omitsObjects() && OmissionRules.isRuntimeState(id)
        ? Optional.of("state of the running cluster")
        : Optional.empty();
  }

  private boolean isMadeAgain(ObjectId id, StoredObject object) {
    return omitsObjects() && OmissionRules.isMadeAgain(id, object.tree());
  }

  private boolean omitsObjects() {
    return purpose != Purpose.READ && !selection.isExact();
  }

  private void write(ObjectId id, StoredObject object) {
    if (object.isBeingDeleted()) {
      findings.notes().add("%s was being deleted when the snapshot was taken.".formatted(id));
    }
    if (definitions.isUnserved(id, object.tree())) {
      findings
          .problems()
          .add(
              "%s is written as %.100s, which its definition does not serve. Convert it by hand, or serve that version again."
                  .formatted(id, object.tree().path("apiVersion").asText()));
    }
    if (purpose != Purpose.READ) {
      definitions
          .whyUnreadable(id)
          .map(
              why ->
                  "%s is written without its status and in its stored version, because its definition is unreadable: %s."
                      .formatted(id, why))
          .ifPresent(findings.problems()::add);
      findings.removedFields().addAll(ServerFields.strip(id, object.tree(), definitions));
    }
    String lost = String.join(", ", lostFields(object));
    if (!lost.isEmpty()) {
      findings
          .problems()
          .add("%s is written without fields that the SDK does not know: %s.".formatted(id, lost));
    }
    Optional<String> formerPolicy = StorageRules.retain(id, object.tree());
    file.add(
        id,
        (lost.isEmpty() ? "" : "# Incomplete. Unknown fields: " + lost + "\n")
            + formerPolicy
                .map("# Written with Retain. The snapshot has the policy %s.\n"::formatted)
                .orElse("")
            + object.toYaml());
    findings.addWritten(id, formerPolicy.isPresent());
  }

  private List<String> lostFields(StoredObject object) {
    return object.unknownFields().stream()
        .filter(field -> purpose == Purpose.READ || !field.startsWith("status."))
        .toList();
  }

  /**
   * {@return the digests of the old objects whose bytes have changed, by key} A new status or a new
   * encryption key changes the bytes too. An object that the cluster has made has no digest, so a
   * digest also shows that no controller would repeat the change.
   */
  private Map<String, String> digestChanged(Snapshot older, Snapshot newer) {
    Map<String, String> digests = new HashMap<>();
    older.forEachEntry(
        newer,
        entry -> {
          ObjectId id = ObjectId.of(entry);
          if (!entry.isUnchanged() && reasonToSkip(id).isEmpty()) {
            try {
              StoredObject old = decode(entry);
              if (!isMadeAgain(id, old)) {
                digests.put(entry.key(), digest(id, old));
              }
            } catch (UnreadableValueException e) {
              // Without a digest, the newer object counts as new.
            }
          }
        });
    return digests;
  }

  private String digest(ObjectId id, StoredObject object) {
    ObjectNode tree = object.tree().deepCopy();
    if (purpose != Purpose.READ) {
      ServerFields.strip(id, tree, definitions);
    }
    return Sha256.hex((tree.toString() + lostFields(object)).getBytes(UTF_8));
  }

  private StoredObject decode(SnapshotEntry entry) throws UnreadableValueException {
    StoredObject object = StoredObject.decode(entry, keys);
    definitions.convertToServed(ObjectId.of(entry), object.tree());
    return object;
  }
}
