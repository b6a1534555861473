package io.clusterrecovery.backup.internal.extract;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotEntry;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.files.Sha256;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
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
    ExtractPurpose purpose,
    OutputFiles files,
    Findings findings) {

  private static final String MADE_AGAIN = "a controller makes them again";
  private static final String NOT_ASKED = "written only with %s".formatted(Setting.SECRETS);

  /** An object as the older snapshot has it. */
  private record Older(String digest, boolean beingDeleted) {}

  /**
   * Extracts all selected objects, or only those that are new or changed against an older snapshot.
   */
  public void run(Snapshot snapshot, Optional<Snapshot> older) {
    Map<String, Older> olderOnes = older.map(old -> digestChanged(old, snapshot)).orElse(Map.of());
    List<String> clusters = new ArrayList<>();
    Owners owners = new Owners();
    StaleState stale = new StaleState();
    RiskCures cures = new RiskCures();
    if (older.isPresent()
        && purpose != ExtractPurpose.READ
        && SnapshotPairCheck.isInOrder(snapshot.contents(), older.get().contents())) {
      stale.read(older.get(), snapshot, keys);
      stale.correct(selection, files.script(), findings);
      cures.add(older.get(), snapshot, this, stale);
    }
    Consumer<SnapshotEntry> visitor =
        entry -> {
          ObjectId id = ObjectId.of(entry);
          if (entry.key().endsWith("/namespaces/kube-system")) {
            clusters.add(entry.key());
          }
          try {
            if (selection.offer(id, namespaceOf(id, entry)) && !entry.isUnchanged()) {
              if (stale.isOfNewWorker(id)) {
                writeOfNewWorker(id, decode(entry), stale.isGone(id));
              } else if (cures.isNewAttachment(id)) {
                write(id, decode(entry));
              } else {
                Older was = olderOnes.get(entry.key());
                if (cures.isOfNewMachine(id) && was != null && id.hasGroup()) {
                  files.script().addStatus(id, decode(entry).tree().path("status"), false);
                }
                extract(id, entry, was, owners, older.isPresent());
              }
            }
          } catch (UnreadableValueException e) {
            reportUnreadable(id, e);
          }
        };
    older.ifPresentOrElse(
        old -> snapshot.forEachEntry(old, visitor), () -> snapshot.forEachEntry(visitor));
    settleOwned(snapshot, owners);
    if (purpose != ExtractPurpose.READ) {
      addDefinitions(snapshot);
    }
    findings.problems().addAll(0, selection.misses(findings.notes()::add));
    if (clusters.size() > 1) {
      findings
          .problems()
          .add(
              0,
              "The snapshot has several clusters, and the file mixes their objects: %s."
                  .formatted(String.join(", ", clusters)));
    }
    if (older.isPresent()) {
      findings
          .notes()
          .add("Deletions are not repeated, unless a note names them. 'recover diff' lists them.");
      SnapshotPairCheck.warn(snapshot.contents(), older.get().contents(), findings);
    } else if (findings.written().isEmpty() && findings.problems().isEmpty()) {
      findings.problems().add("No object is left to write.");
    }
  }

  private void reportUnreadable(ObjectId id, UnreadableValueException e) {
    findings.problems().add("%s is not written: %s.".formatted(id, FailureText.of(e)));
  }

  /** Leaves out the objects whose owner can be written, and writes the others. */
  private void settleOwned(Snapshot snapshot, Owners owners) {
    // An unreadable owner is a problem only if it is selected, and then it is named already.
    revisit(snapshot, owners.unproven(), (id, owner) -> owners.markReadable(id), (id, e) -> {});
    owners.madeAgain().forEach(id -> findings.leaveOut(id, MADE_AGAIN));
    revisit(snapshot, owners.orphans(), this::write, this::reportUnreadable);
  }

  /** Adds the definitions of the written custom resources, whether they are selected or not. */
  private void addDefinitions(Snapshot snapshot) {
    Set<ObjectId> needed =
        findings.written().keySet().stream()
            .filter(definitions::defines)
            .map(kind -> new ObjectId(ObjectId.DEFINITIONS, "", kind))
            .collect(Collectors.toSet());
    revisit(
        snapshot,
        needed,
        (id, stored) -> {
          ObjectDraft draft = ObjectDraft.of(id, stored, definitions, purpose);
          draft
              .problems()
              .forEach(problem ->
                  findings
                      .notes()
                      .add(
                          "In the file of definitions, %s %s if the cluster lacks it."
                              .formatted(id.name(), problem)));
          files.addDefinition(id, stored.tree(), draft.tree());
        },
        this::reportUnreadable);
  }

  /** Takes a further pass over the snapshot, if any object is wanted. */
  private void revisit(
      Snapshot snapshot,
      Set<ObjectId> wanted,
      BiConsumer<ObjectId, StoredObject> visitor,
      BiConsumer<ObjectId, UnreadableValueException> unreadable) {
    if (wanted.isEmpty()) {
      return;
    }
    snapshot.forEachEntry(entry -> {
      ObjectId id = ObjectId.of(entry);
      if (wanted.contains(id)) {
        try {
          visitor.accept(id, decode(entry));
        } catch (UnreadableValueException e) {
          unreadable.accept(id, e);
        }
      }
    });
  }

  /**
   * A namespace includes its own object, the volumes of its claims, and the contents of its
   * VolumeSnapshots.
   */
  private String namespaceOf(ObjectId id, SnapshotEntry entry) throws UnreadableValueException {
    if (id.is(ObjectId.VOLUMES) && selection.dependsOnNamespace(id)) {
      return decode(entry).tree().at("/spec/claimRef/namespace").asText();
    }
    if (id.is(ObjectId.SNAPSHOT_CONTENTS) && selection.dependsOnNamespace(id)) {
      return decode(entry).tree().at("/spec/volumeSnapshotRef/namespace").asText();
    }
    return id.is("namespaces") ? id.name() : id.namespace();
  }

  private void extract(
      ObjectId id, SnapshotEntry entry, @Nullable Older was, Owners owners, boolean comparing)
      throws UnreadableValueException {
    Optional<String> reason = reasonToSkip(id);
    if (reason.isPresent()) {
      findings.leaveOut(id, reason.get());
      return;
    }
    StoredObject object = decode(entry);
    owners.markReadable(id);
    Optional<ObjectId> maker = makerOf(id, object);
    // An object that the older snapshot is deleting has to be made again.
    boolean revived = was != null && was.beingDeleted() && !object.isBeingDeleted();
    String oldDigest = was == null || revived ? null : was.digest();
    if (revived && !Set.of(ObjectId.CLAIMS, ObjectId.VOLUMES, "namespaces").contains(id.kind())) {
      findings
          .notes()
          .add(
              "The older snapshot is deleting %s, which is alive since. Repeat the commands once it is gone."
                  .formatted(id));
    }
    if (!secrets && StoredObject.holdsSecret(id, object.tree())) {
      findings.leaveOut(id, NOT_ASKED);
    } else if (comparing && omitsObjects() && OmissionRules.hasFinished(id, object.tree())) {
      findings.leaveOut(id, "finished, and would run again");
    } else if (oldDigest == null && isMadeAgain(id, object)) {
      findings.leaveOut(id, MADE_AGAIN);
    } else if (oldDigest == null && maker.isPresent()) {
      owners.postpone(id, maker.get());
    } else if (oldDigest != null && omitsObjects() && OmissionRules.isClusterInfo(id)) {
      findings.leaveOut(id, "state of the running cluster");
    } else if (oldDigest != null
        && lostFields(object).isEmpty()
        && oldDigest.equals(digest(id, object))) {
      findings.leaveOut(
          id,
          object.isBeingDeleted() ? "being deleted" : "equal, apart from fields that are left out");
    } else if (purpose == ExtractPurpose.OVERWRITE && StorageRules.isStorage(id)) {
      // Its old claim's name would take a living volume from its present claim.
      findings.leaveOut(
          id,
          "never overwritten: extract a missing one without %s, and edit one that exists by hand"
              .formatted(Setting.OVERWRITE));
    } else if (comparing
        && oldDigest == null
        && id.is("services")
        && purpose != ExtractPurpose.READ) {
      findings
          .notes()
          .add(
              "A new Service keeps its cluster IP, which running pods may have. If that address is taken, delete clusterIP and clusterIPs from the file.");
      write(
          id,
          object,
          ObjectDraft.of(id, object, definitions, purpose)
              .keep(object, "/spec", "clusterIP", "clusterIPs"));
    } else if (comparing && oldDigest == null) {
      writeNew(id, object);
    } else {
      if (oldDigest != null && purpose == ExtractPurpose.CREATE) {
        findings
            .notes()
            .add(
                StorageRules.isStorage(id)
                    ? "Some volumes or their snapshots are changed, not new. Edit those by hand, unless another note names them."
                    : "Some objects are changed, not new. Their changes come back only with %s."
                        .formatted(Setting.OVERWRITE));
      }
      write(id, object);
    }
  }

  /** What a new custom resource stands for is still there, so its status is still true. */
  private void writeNew(ObjectId id, StoredObject object) {
    ObjectDraft draft = ObjectDraft.of(id, object, definitions, purpose);
    if (losesStatus(id, draft)) {
      draft.removedFields().remove("status");
      files.script().addStatus(id, object.tree().path("status"), true);
      findings.notes().add("The script gives new custom resources their status back.");
    }
    write(id, object, draft);
  }

  private boolean losesStatus(ObjectId id, ObjectDraft draft) {
    return draft.removedFields().contains("status")
        && !StorageRules.isStorage(id)
        && definitions.defines(id.kind());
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
        : OpenShiftRules.reasonToSkip(id);
  }

  private boolean isMadeAgain(ObjectId id, StoredObject object) {
    return omitsObjects() && OmissionRules.isMadeAgain(id, object.tree());
  }

  private Optional<ObjectId> makerOf(ObjectId id, StoredObject object) {
    return omitsObjects() ? Owners.makerOf(id, object.tree()) : Optional.empty();
  }

  private boolean omitsObjects() {
    return purpose != ExtractPurpose.READ && !selection.isExact();
  }

  /**
   * A new Node can have a status (pkg/registry/core/node, {@code PrepareForCreate}). Without its
   * addresses, the pod network drops the routes to it.
   *
   * @param replacing whether the script must first remove an older Node of that name
   */
  private void writeOfNewWorker(ObjectId id, StoredObject object, boolean replacing) {
    ObjectDraft draft = ObjectDraft.of(id, object, definitions, purpose).keep(object, "", "status");
    if (replacing) {
      files.script().addNodeCreation(id, draft.tree());
    } else {
      write(id, object, draft);
    }
    findings
        .notes()
        .add(
            "New workers get their Nodes back, with status and podCIDR. Do that before the controllers start, which can give that range to another Node.");
  }

  private void write(ObjectId id, StoredObject object) {
    write(id, object, ObjectDraft.of(id, object, definitions, purpose));
  }

  private void write(ObjectId id, StoredObject object, ObjectDraft draft) {
    if (object.isBeingDeleted()) {
      findings.notes().add("%s was being deleted when the snapshot was taken.".formatted(id));
    }
    draft.problems().forEach(problem -> findings.problems().add("%s %s.".formatted(id, problem)));
    findings.removedFields().addAll(draft.removedFields());
    if (purpose == ExtractPurpose.CREATE) {
      noteLostState(id, object, draft);
    } else if (purpose == ExtractPurpose.OVERWRITE) {
      findings
          .notes()
          .add(
              "A field that was added after the snapshot can stay, and Helm then no longer removes it. For a release of Helm, prefer 'helm rollback'.");
    }
    String lost = String.join(", ", lostFields(object));
    if (!lost.isEmpty()) {
      findings
          .problems()
          .add("%s is written without fields that the SDK does not know: %s.".formatted(id, lost));
    }
    Optional<String> formerPolicy = StorageRules.retain(id, draft.tree());
    files.addObject(
        id,
        object.tree(),
        draft.tree(),
        (lost.isEmpty() ? "" : "# Incomplete. Unknown fields: " + lost + "\n")
            + formerPolicy
                .map("# Written with Retain. The snapshot has the policy %s.\n"::formatted)
                .orElse(""));
    findings.addWritten(id, object.tree(), formerPolicy.isPresent());
  }

  private void noteLostState(ObjectId id, StoredObject object, ObjectDraft draft) {
    if (Owners.controllerOf(object.tree()).isPresent()) {
      findings
          .notes()
          .add(
              "Some objects had an owner, such as an operator's resource, and are written without the link to it. If the operator does not take one over, docs/extract.md says what to do.");
    }
    if (losesStatus(id, draft)) {
      findings
          .notes()
          .add(
              "Custom resources come back without their status. An operator that kept its only record there does its work again.");
    }
  }

  private List<String> lostFields(StoredObject object) {
    return object.unknownFields().stream()
        .filter(field -> purpose == ExtractPurpose.READ || !field.startsWith("status."))
        .toList();
  }

  /**
   * {@return the digests of the old objects whose bytes have changed, by key} A new status or a new
   * encryption key changes the bytes too. An object that the cluster has made has no digest, so a
   * digest also shows that no controller would repeat the change.
   */
  private Map<String, Older> digestChanged(Snapshot older, Snapshot newer) {
    Map<String, Older> digests = new HashMap<>();
    older.forEachEntry(
        newer,
        entry -> {
          ObjectId id = ObjectId.of(entry);
          if (!entry.isUnchanged() && reasonToSkip(id).isEmpty()) {
            try {
              StoredObject old = decode(entry);
              if (!isMadeAgain(id, old) && makerOf(id, old).isEmpty()) {
                digests.put(entry.key(), new Older(digest(id, old), old.isBeingDeleted()));
              }
            } catch (UnreadableValueException e) {
              // Without a digest, the newer object counts as new.
            }
          }
        });
    return digests;
  }

  private String digest(ObjectId id, StoredObject object) {
    // That purpose removes the most fields. A problem can name a link that only the status has.
    ObjectDraft draft =
        ObjectDraft.of(
            id,
            object,
            definitions,
            purpose == ExtractPurpose.READ ? purpose : ExtractPurpose.OVERWRITE);
    return Sha256.hex(
        (draft.tree().toString() + draft.problems() + lostFields(object)).getBytes(UTF_8));
  }

  private StoredObject decode(SnapshotEntry entry) throws UnreadableValueException {
    StoredObject object = StoredObject.decode(entry, keys);
    ObjectId id = ObjectId.of(entry);
    if (purpose != ExtractPurpose.READ || id.is(ObjectId.DEFINITIONS)) {
      ServedVersions.convert(object.tree(), definitions::serves);
    }
    definitions.convertToServed(id, object.tree());
    return object;
  }
}
