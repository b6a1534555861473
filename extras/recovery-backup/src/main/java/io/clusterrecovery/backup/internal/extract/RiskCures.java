package io.clusterrecovery.backup.internal.extract;

import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotEntry;
import io.clusterrecovery.etcd.internal.shared.risks.ClusterState;
import io.clusterrecovery.etcd.internal.shared.risks.Risk;
import io.clusterrecovery.etcd.internal.shared.risks.RiskRules;
import io.clusterrecovery.internal.shared.text.ShortList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Cures the risks that {@link RiskRules} finds in the restore of the older snapshot, as far as a
 * script can, and names the others. For one extraction.
 */
final class RiskCures {
  private static final int NAMED = 8;

  private final Map<ObjectId, Risk.Type> types = new HashMap<>();

  /** Disks are protected whatever is selected, since the script may delete their pods. */
  void add(Snapshot older, Snapshot newer, Extraction extraction, StaleState stale) {
    Function<SnapshotEntry, byte[]> plain = entry -> decrypt(entry, extraction.keys());
    ClusterState then = ClusterState.read(older, plain);
    ClusterState now = ClusterState.read(newer, plain);
    Selection selection = extraction.selection();
    FinishScript script = extraction.files().script();
    Map<String, List<String>> notes = new HashMap<>();
    for (Risk risk : RiskRules.find(then, Optional.of(now))) {
      ObjectId id = ObjectId.of(risk.object());
      boolean selected = selection.allows(id);
      types.put(id, risk.type());
      if (risk.type() == Risk.Type.ERASED) {
        script.addRetention(id, risk.object().resource().policyField().orElseThrow());
      } else if (risk.type() == Risk.Type.MOUNTED_TWICE && selected) {
        stale.removePod(id, script);
      } else if (risk.type() == Risk.Type.DELETED && isReplaced(id, extraction)) {
        script.addClaimRemoval(id, RiskRules.uidOf(risk.object(), then));
      }
      notes
          .computeIfAbsent(note(risk, selected, isReplaced(id, extraction)), _ -> new ArrayList<>())
          .add(risk.phrase());
    }
    for (RiskRules.Rebinding one : RiskRules.findRebindings(then, now)) {
      if (isReplaced(ObjectId.of(one.claim()), extraction)) {
        script.addRebinding(ObjectId.of(one.volume()), one.formerUid(), ObjectId.of(one.claim()));
        notes
            .computeIfAbsent(
                "The script reserves these volumes for their newer claims", _ -> new ArrayList<>())
            .add("%s for %s".formatted(one.volume().name(), one.claim().name()));
      }
    }
    notes.forEach((note, names) ->
        extraction.findings().notes().add("%s: %s.".formatted(note, ShortList.of(names, NAMED))));
  }

  /** {@return whether this is a claim that the file brings} */
  private static boolean isReplaced(ObjectId id, Extraction extraction) {
    return id.is(ObjectId.CLAIMS) && extraction.selection().allows(id);
  }

  private static String note(Risk risk, boolean selected, boolean replaced) {
    return switch (risk.type()) {
      case ERASED ->
          "The script first sets Retain on these, because controllers could erase their disks. Set it back where a disk may go with its claim";
      case UNREADABLE ->
          "These volumes are unreadable, and have changed. Set those that you need to Retain before the controllers start";
      case DELETED ->
          replaced
              ? "The older snapshot is deleting these claims, which are alive since. The script ends that deletion, so that the newer ones can be created"
              : "The older snapshot is deleting these objects, which are alive since. The controllers finish that, so repeat the commands after the release";
      case ATTACHED ->
          selected
              ? "These disks were attached since. The file has their VolumeAttachments, so that the controllers can detach them"
              : "Your selection omits disks that were attached since. Unless you also extract the kind VolumeAttachment, nobody detaches them";
      case MOUNTED_TWICE ->
          selected
              ? "The script DELETES these old pods, which would write to a disk beside a newer pod"
              : "Your selection omits these old pods. Delete them, or they write to a disk beside a newer pod";
      case MACHINE, UNKNOWN_MACHINES ->
          selected
              ? "These machines are newer, and would be ended. The commands bring their objects back, with their status"
              : "Your selection omits these newer machines. Extract their kind too, or they are ended";
      case ACCESS -> "This access was revoked since, and the script does not revoke it again";
    };
  }

  private static byte[] decrypt(SnapshotEntry entry, EncryptionKeys keys) {
    try {
      return keys.decrypt(entry.key(), entry.value());
    } catch (UnreadableValueException e) {
      return entry.value();
    }
  }

  /**
   * {@return whether the controllers must know of it, although it is state of the running cluster}
   */
  boolean isNewAttachment(ObjectId id) {
    return types.get(id) == Risk.Type.ATTACHED;
  }

  boolean isOfNewMachine(ObjectId id) {
    return types.get(id) == Risk.Type.MACHINE;
  }
}
