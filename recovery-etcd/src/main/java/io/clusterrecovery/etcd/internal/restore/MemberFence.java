package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.internal.shared.host.HostWrites;
import io.clusterrecovery.internal.shared.host.Labeled;
import io.clusterrecovery.internal.shared.host.Reading;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps another member from running beside a restored cluster, and sees that it does not.
 *
 * @param seen what its host showed when the plan was made
 * @param plan what the method does for that on the member's host
 * @param stopping carries it out
 */
public record MemberFence(
    RestoreMethod method,
    RemoteHost host,
    EtcdMember member,
    EtcdOnHost seen,
    Plan plan,
    Consumer<RunContext> stopping) {

  private static final String BY_HAND =
      "Stop etcd there by hand, and make sure that it does not start again after a reboot.";

  /**
   * The result of {@link #addAll}.
   *
   * @param fenced the fences that change something, by the callers' name of the member
   * @param untold the members of which the plan has yet to say what keeps them off
   */
  record Planned(Map<String, MemberFence> fenced, List<MemberEvidence> untold) {}

  /**
   * Plans one for each host that was given and can be reached. None is planned while quorum is not
   * proven lost: nobody must be told to stop a member that serves.
   */
  static Planned addAll(
      RestoreSettings settings,
      QuorumObservation seen,
      PlannedGate gate,
      RunContext run,
      Plan.Builder plan) {
    List<String> unreached =
        settings.memberHosts().entrySet().stream()
            .filter(
                given -> seen.named(given.getKey()).filter(m -> !m.host().isReached()).isPresent())
            .map(given -> Labeled.memberOn(given.getKey(), labelOf(given.getValue())))
            .toList();
    if (!unreached.isEmpty()) {
      plan.warn(
          "Not fenced, so etcd may start again there, because the SDK does not reach the host: "
              + String.join(", ", unreached)
              + ".");
    }
    Map<String, MemberFence> fenced = new HashMap<>();
    List<MemberEvidence> untold = new ArrayList<>(seen.members());
    for (Map.Entry<String, RemoteHost> given : settings.otherHosts().entrySet()) {
      Optional<MemberEvidence> member = seen.named(given.getKey());
      if (gate.isOpen() && member.filter(m -> m.host().hasMember()).isPresent()) {
        if (isAsGoodAsDead(settings, given.getValue(), member.get())) {
          leaveUnfenced(MemberName.given(member.get().member()), plan);
          untold.remove(member.get());
          continue;
        }
        run.lockAlso(given.getValue());

        MemberFence fence = prepare(settings.method(), given.getValue(), member.get(), run);
        gate.addFence(fence::carryOut, fence.plan(), plan);
        if (changes(fence.plan())) {
          fenced.put(MemberName.given(fence.member()), fence);
        }
      }
    }
    return new Planned(fenced, untold);
  }

  /**
   * {@return the fences that an attempt behind the gate must still set} A host can have returned
   * since, or a person has lifted its fence. Warns of a host that takes none.
   */
  static Actions findMissing(
      RestoreSettings settings, QuorumObservation seen, Planned planned, Plan.Builder plan) {
    Actions missing = Actions.NONE;
    for (Map.Entry<String, RemoteHost> given : settings.otherHosts().entrySet()) {
      Optional<MemberEvidence> stopped =
          seen.named(given.getKey()).filter(m -> m.host().hasMember() && !m.host().mayRun());
      if (stopped.isEmpty() || !mayLackFence(settings, given.getValue())) {
        continue;
      }
      MemberFence fence = planned.fenced().get(MemberName.given(stopped.get().member()));
      if (fence == null) {
        plan.warn(
            "The SDK finds no fence on %s. Keep its etcd stopped until it joins again: its old data can help to form a second cluster."
                .formatted(given.getKey()));
      } else {
        missing = missing.then(new Actions(fence.plan().changes(), fence::carryOut));
      }
    }
    return missing;
  }

  /** A second fence does no harm, so a failed read counts as a missing fence. */
  private static boolean mayLackFence(RestoreSettings settings, RemoteHost host) {
    return settings.service().isPresent()
        && Reading.find(() -> settings.service().flatMap(service -> service.fencedBy(host)))
            .orNote("whether %s is fenced".formatted(labelOf(host)))
            .isEmpty();
  }

  /**
   * A lost host with a read-only disk takes neither lock nor fence. If its etcd has ended, the
   * caller's word counts as for a host that is off. The gate and the check before the start still
   * look there.
   */
  private static boolean isAsGoodAsDead(
      RestoreSettings settings, RemoteHost host, MemberEvidence member) {
    return !settings.rewind()
        && !settings.hosts().contains(host)
        && member.standing() == MemberEvidence.Standing.VOUCHED_LOST
        && member.host().etcd() == EtcdOnHost.Etcd.DOES_NOT_RUN
        && HostWrites.refusalOrNote(host).filter(why -> why.code() == Code.READ_ONLY).isPresent();
  }

  private static void leaveUnfenced(String member, Plan.Builder plan) {
    plan.warn(
        "%s is not fenced, because its file system is read-only. Its etcd is stopped, but a reboot or a repair can start it."
            .formatted(member));
    plan.vouched("etcd on %s stays stopped".formatted(member));
    plan.remains(
        "Switch off the old host of %s, and keep it off the network until you have wiped its etcd data. With that data it can help to form a second cluster."
            .formatted(member));
  }

  /** Plans it; a member that may run, and that the method does nothing about, is refused. */
  public static MemberFence prepare(
      RestoreMethod method, RemoteHost host, MemberEvidence seen, RunContext run) {
    Plan.Builder plan = Plan.of("fence", host.name());
    Consumer<RunContext> stopping = method.prepareFence(host, run, plan);
    Plan prepared = plan.build();
    boolean mayStart = seen.host().mayRun() || seen.host().etcd() == EtcdOnHost.Etcd.CRASHES;
    if (mayStart && !changes(prepared) && prepared.refusals().isEmpty()) {
      plan.refuse(
          Code.ETCD_CONFIG_UNSUPPORTED,
          "%s may still run%s, and %s cannot stop it there."
              .formatted(MemberName.label(seen.member()), seen.host().inASentence(), method),
          BY_HAND);
      prepared = plan.build();
    }
    return new MemberFence(method, host, seen.member(), seen.host(), prepared, stopping);
  }

  /**
   * Stops the member and looks at its host again: it may have started since the plan, or run
   * otherwise than the method knows.
   */
  public void carryOut(RunContext run) {
    requireNotStartedSince(run);
    stopping.accept(run);
    EtcdOnHost now = EtcdOnHost.of(method, host, member);
    boolean stopped =
        now.etcd() == EtcdOnHost.Etcd.DOES_NOT_RUN
            || (now.etcd() == EtcdOnHost.Etcd.MAY_RUN && now.failure().isEmpty() && changes(plan));
    if (!stopped) {
      throw run.failure(
          Code.LOST_MEMBER_ALIVE,
          "%s may still run on %s%s."
              .formatted(MemberName.label(member), labelOf(host), now.inASentence()),
          "Stop etcd there by hand, make sure that it does not start again after a reboot, then run the step again.",
          null);
    }
  }

  /** With a member that has come back since, the cluster may have quorum again. */
  private void requireNotStartedSince(RunContext run) {
    if (seen.etcd() != EtcdOnHost.Etcd.DOES_NOT_RUN) {
      return;
    }
    EtcdOnHost now = EtcdOnHost.of(method, host, member);
    if (now.etcd() != EtcdOnHost.Etcd.DOES_NOT_RUN) {
      boolean silent = now.etcd() == EtcdOnHost.Etcd.UNKNOWN;
      throw run.failure(
          silent ? Code.HOST_UNREACHABLE : Code.LOST_MEMBER_ALIVE,
          "%s %s started on %s since the plan was made%s."
              .formatted(
                  MemberName.label(member),
                  now.etcd() == EtcdOnHost.Etcd.RUNS ? "was" : "may have been",
                  labelOf(host),
                  now.inASentence()),
          "Run the step again. It checks whether etcd has quorum now.",
          null);
    }
  }

  private static boolean changes(Plan plan) {
    return !plan.changes().isEmpty();
  }
}
