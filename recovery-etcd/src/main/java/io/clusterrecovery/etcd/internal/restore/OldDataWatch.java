package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.memberdata.DataCheck;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.plan.OldData;
import io.clusterrecovery.internal.shared.plan.Permissions;
import io.clusterrecovery.internal.shared.plan.PlanEntry.GrowingLoss;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Follows the {@link OldData} across the attempts of a run. The run compares it with the accepted
 * loss, and asks for a new acceptance if that data has moved on.
 *
 * @param now as this attempt has found it
 * @param before as the last attempt has left it; empty in the first one
 */
record OldDataWatch(OldData now, OldData before) {
  static final String UNKNOWN =
      "The SDK cannot tell whether %s has taken writes since the plan: %s.";

  /**
   * Collects what the plan has read.
   *
   * @param others the revisions of members whose etcd may serve
   */
  static OldDataWatch of(
      RestoreSettings settings,
      QuorumObservation seen,
      SurvivorData own,
      MemberData data,
      Map<String, Long> others,
      RunContext run) {
    Map<String, Long> revisions = new HashMap<>(others);
    revisions.merge(settings.memberName(), survivorRevision(seen, own), Math::max);
    Map<String, OldData.Position> states = states(revisions, data, run);
    OldData before = recorded(settings, run);
    if (RestoreCheckpoint.of(run).isPresent()) {
      markOtherHistories(
          states,
          before,
          data,
          check ->
              data.isOfOtherCluster(check, seen) || MemberData.hasRemovedSurvivor(check, seen));
    }
    return new OldDataWatch(new OldData(states), before);
  }

  private static long survivorRevision(QuorumObservation seen, SurvivorData own) {
    return Math.max(
        own.revision(), seen.status().map(EtcdClient.EndpointStatus::revision).orElse(0L));
  }

  /** For restored data that is in place. Its start gives up the data of the other members. */
  static OldDataWatch ofOthers(
      RestoreSettings settings, QuorumObservation seen, MemberData data, RunContext run) {
    Map<String, OldData.Position> states = states(Map.of(), data, run);
    states.remove(settings.memberName());
    OldData before = recorded(settings, run);
    // Damaged or silent data behind a fence must not hold the start up.
    states.values().removeIf(OldData.DAMAGED::equals);
    states.keySet().removeIf(name -> before.knows(name) && OldData.UNREAD.equals(states.get(name)));
    markOtherHistories(states, before, data, check -> MemberData.hasRemovedSurvivor(check, seen));
    return new OldDataWatch(seen.status().isPresent() ? OldData.NONE : new OldData(states), before);
  }

  /** The revision of a host that has come back says nothing if its history is another one. */
  private static void markOtherHistories(
      Map<String, OldData.Position> states,
      OldData before,
      MemberData data,
      Predicate<DataCheck> isApart) {
    data.checks()
        .forEach((name, check) -> {
          if (states.containsKey(name)
              && !before.hasRevisionOf(name)
              && check.revision() > 0
              && isApart.test(check)) {
            states.put(name, OldData.forced(check.revision()));
          }
        });
  }

  private static Map<String, OldData.Position> states(
      Map<String, Long> known, MemberData data, RunContext run) {
    Map<String, OldData.Position> states = new HashMap<>();
    Map<String, Long> revisions = new HashMap<>(known);
    data.checks()
        .forEach((name, check) -> {
          revisions.merge(name, check.revision(), Math::max);
          // The run itself moves etcd's manifest aside, and without that the data cannot serve.
          if (check.data() != MemberHealth.Data.NONE && !check.equals(DataCheck.NO_DIRECTORY)) {
            states.put(name, check.data().isBroken() ? OldData.DAMAGED : OldData.UNREAD);
          }
        });
    states.putAll(RestoreProof.returnedMajority(run).members());
    revisions.forEach((name, revision) -> {
      if (revision > 0) {
        states.put(name, OldData.at(revision));
      }
    });
    return states;
  }

  /** Earlier releases have recorded nothing, but their snapshot from before tells the revision. */
  private static OldData recorded(RestoreSettings settings, RunContext run) {
    if (RestoreCheckpoint.of(run).isEmpty()) {
      return OldData.NONE;
    }
    Permissions permissions = Permissions.of(run);
    if (permissions.acceptedLoss().isEmpty()) {
      long saved = new RewindSnapshot(settings, run).result().revision();
      if (saved > 0 || settings.rewind()) {
        permissions.recordAcceptedLoss(OldData.upTo(saved));
      }
    }
    return permissions.acceptedLoss().orElse(OldData.NONE);
  }

  /**
   * Adds the notes.
   *
   * @param lost whether the restore loses the later writes; the survivor's own data can keep them
   */
  void tell(boolean lost, Plan.Builder plan) {
    now.addTo(plan);
    if (hasMoved() && lost) {
      plan.add(
          new GrowingLoss(
              "all writes since this run's last attempt (%s)"
                  .formatted(now.beyond(List.of(before)).words())));
    }
  }

  /**
   * Makes later writes part of the fingerprint, so that a plan from before them no longer holds.
   */
  void pin(Plan.Builder plan) {
    if (hasMoved()) {
      plan.fact("later writes", now.beyond(List.of(before)).words());
    }
  }

  /** {@return the same, without damaged data that the run itself has left on a member} */
  OldDataWatch withoutDamageOn(String member) {
    Map<String, OldData.Position> states = new HashMap<>(now.members());
    states.remove(member, OldData.DAMAGED);
    return new OldDataWatch(new OldData(states), before);
  }

  boolean hasMoved() {
    return !before.isEmpty() && !now.beyond(List.of(before)).isEmpty();
  }

  /** Records that an attempt goes on with this data. */
  void record(RunContext run) {
    Map<String, OldData.Position> all = new HashMap<>(before.members());
    all.putAll(now.members());
    Permissions.of(run).recordAcceptedLoss(new OldData(all));
  }

  /**
   * A rewind's cluster serves until the run has stopped it. The accepted plan gives that up too.
   */
  static void recordStopped(RestoreSettings settings, RunContext run) {
    List<RemoteHost> hosts =
        Stream.concat(Stream.of(settings.survivor()), settings.memberHosts().values().stream())
            .toList();
    long highest =
        Collections.max(
            ReadOnlyWork.run(() ->
                Concurrently.map(
                    hosts, host -> SurvivorData.of(host, settings.method()).revision())));
    recordUpTo(highest, run);
  }

  /**
   * Compares the stopped members with the accepted loss, because quorum can return for a while
   * between the gate and the last fence. A plan that knew no revision has accepted an unknown loss.
   *
   * @param ownDataLost whether the restore gives up the survivor's data too
   */
  static void requireNoLaterWrites(
      RestoreSettings settings, RestoreObservation planned, boolean ownDataLost, RunContext run) {
    Supplier<Map<String, Long>> others =
        Concurrently.supply(() -> ReadOnlyWork.run(() -> planned.data().readOthersAgain(run)));
    Map<String, OldData.Position> revisions = new HashMap<>();
    if (ownDataLost && survivorRevision(planned.seen(), planned.own()) > 0) {
      revisions.put(
          settings.memberName(),
          OldData.at(ReadOnlyWork.run(() -> stoppedRevision(settings, planned.own(), run))));
    }
    others.get().forEach((name, revision) -> revisions.put(name, OldData.at(revision)));
    OldData stopped = new OldData(revisions);
    if (!stopped.beyond(List.of(recorded(settings, run))).isEmpty()) {
      throw Refusals.refused(
          Code.PLAN_DRIFTED,
          "etcd has had quorum again, and has taken writes whose loss the accepted plan does not name (%s)."
              .formatted(stopped.words()),
          "A rollback keeps these writes. A resume shows the present loss, and asks again.");
    }
  }

  /** {@return the revision; 0 if the plan could not read the database either} */
  private static long stoppedRevision(
      RestoreSettings settings, SurvivorData planned, RunContext run) {
    if (planned instanceof SurvivorData.Read read) {
      try {
        return HostDatabase.revisionOfStopped(settings.survivor(), read.directory());
      } catch (IOException e) {
        throw Refusals.refused(
            Code.FILE_UNREADABLE,
            UNKNOWN.formatted(settings.memberName(), FailureText.of(e)),
            "A resume reads the data again, and asks if it is still unreadable.",
            e);
      }
    }
    SurvivorData now = SurvivorData.of(settings.survivor(), settings.method());
    if (now instanceof SurvivorData.Unread unread) {
      run.line(UNKNOWN.formatted(settings.memberName(), unread.why()));
    }
    return now.revision();
  }

  static void recordUpTo(long revision, RunContext run) {
    long earlier = Permissions.of(run).acceptedLoss().map(OldData::highest).orElse(0L);
    if (revision > earlier) {
      Permissions.of(run).recordAcceptedLoss(OldData.upTo(revision));
    }
  }
}
