package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Plan;

/**
 * What a plan knows besides its facts and changes. No entry is part of the plan's fingerprint, so
 * its value may differ from look to look. A new kind needs a form in {@code StoredNotes}, which
 * also stores these names.
 *
 * <p>{@link Task}, {@link LossEntry}, {@link HazardEntry} and {@link FinishedWork} are entries too.
 */
public sealed interface PlanEntry extends Plan.Entry
    permits PlanEntry.Note, PlanEntry.Data, Task, LossEntry, HazardEntry, FinishedWork {
  /** An entry that a plan's details show. */
  sealed interface Note extends PlanEntry {}

  /** A note that the short form of a plan shows too, also if another plan includes this one. */
  sealed interface Prominent extends Note {}

  /** A note that a runbook's plan shows once, and not with each step. */
  sealed interface OfRunbook extends Note {}

  /** An entry for the run and the screens, which people do not see as it is. */
  sealed interface Data extends PlanEntry {}

  /** A sentence without a meaning for the SDK, such as each note of a caller. */
  record Remark(String text) implements Note {}

  /** The time that the changes take. */
  record Takes(String time) implements Note {}

  /** A loss that can grow while a person reads the plan. */
  record GrowingLoss(String what) implements Note {}

  /** The step does nothing, although its goal is not reached. */
  record Skipped(String because) implements Note {}

  /** The plan was stored by another version of the SDK. */
  record OtherVersion() implements Note {}

  /**
   * The reason of a witness that does not know. Its fact leaves that out, since reasons vary.
   *
   * @param testimony the value of that fact
   */
  record WitnessReason(String testimony, String reason) implements Note {}

  /** Something could not be looked at. */
  record Unseen(String why) implements Prominent {}

  /** A warning whose words can change while a person reads the plan, such as a quote from a log. */
  record Caution(String text) implements Prominent {}

  /** The clusters of which a plan gives one up, with figures that grow meanwhile. */
  record Sides(String text) implements Prominent {}

  /** The person who made the plan. */
  record Maker(String person) implements OfRunbook {}

  /** What a later step will do, such as "delete the node master-1". */
  record Intent(String step, String will) implements OfRunbook {}

  /**
   * A setting or a declared input of a caller's step. A runbook's fingerprint covers these.
   *
   * @param description whether it is the step's intent, which screens show by itself
   */
  record Input(String step, String value, boolean description) implements OfRunbook {
    /** Fingerprints hash this word, so it stays. */
    public static final String DESCRIPTION = "description: ";

    /** {@return the text that an approval covers} */
    public String approved() {
      return description ? DESCRIPTION + value : value;
    }
  }

  /** A caller's step that has neither a plan nor inputs. */
  record Uncovered(String step, String why) implements OfRunbook {}

  /** A subject whose tasks the step settles. */
  record Closes(String subject) implements Data {}

  /** A witness that could not be asked. */
  record Unasked(String source, String testimony) implements Data {}

  /** One line for all witnesses that do not know, if there are several. */
  record NoTestimony(String line) implements Data {}

  /** The name of a {@code Setting} that a warning advises. */
  record Advised(String setting) implements Data {}

  /** The restore tool can be had only while etcd runs. */
  record ToolOfRunningEtcd() implements Data {}

  /** A later rewind can raise the revisions of this own data. */
  record RewindBumps() implements Data {}

  /** The version of the etcd that a restore will start. */
  record EtcdToStart(String version) implements Data {}

  /** The words of a fact or a {@link GrowingLoss} which name no loss. */
  record NoLoss(String words) implements Data {}

  /** A loss that an earlier attempt of the step has brought about. */
  record Lost(LossEntry loss) implements Data {}

  /** The plan is that of a restore; the locks name its kind. */
  record Restores(String kind) implements Data {}

  /** The masters that a run has found in place of its site file's, for the locks. */
  record RunScope(String masters) implements Data {}

  /** The finding of a refusal that a restore from a copy of the database avoids. */
  record AvoidedByCopy(String found) implements Data {}

  /** The source of a restore's member list, by its name in the code. */
  record MemberSource(String name) implements Data {}

  /** The snapshot's source has proven that it is of the site's cluster. */
  record ProvenOrigin() implements Data {}

  /** The rollback has to move data back. */
  record MovesData() implements Data {}

  /** A run whose locks the step takes. Each host that the step locks records that. */
  record Abandons(String run) implements Data {}

  /** One member's part of the {@link OldData}. */
  record GivesUp(String member, OldData.Position position) implements Data {}

  /** How far old data had come in an earlier attempt. Only stored plans have it. */
  record EarlierOldData(String text) implements Data {}

  /** The name of a host's master. */
  record MasterOf(String host, String master) implements Data {}

  /** The text that a screen shows for a step's name or a warning that the fingerprint fixes. */
  record ShownAs(String stored, String shown) implements Data {
    /** {@return the entry that leaves a step out of the screens} */
    public static ShownAs hiding(String step) {
      return new ShownAs(step, "");
    }
  }
}
