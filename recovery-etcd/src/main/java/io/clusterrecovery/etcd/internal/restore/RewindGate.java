package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.hold.ApiServerStop;
import io.clusterrecovery.etcd.internal.members.AnswerPatience;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.Standing;
import io.clusterrecovery.etcd.internal.members.QuorumDecision;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Takes quorum from a living cluster on purpose, and then passes the ordinary {@link RestoreGate}:
 * stops the API servers, saves a snapshot, and fences every member.
 */
final class RewindGate implements PlannedGate {
  private static final EtcdOnHost STOPPED = new EtcdOnHost(EtcdOnHost.Etcd.DOES_NOT_RUN, "");

  private final RestoreSettings settings;
  private final QuorumObservation planned;
  private final Supplier<QuorumObservation> voters;
  private final RestoreProof proof;
  private final Supplier<Set<String>> givenUp;
  private final Supplier<List<Refusal>> laterRisks;
  private final RewindSnapshot wayBack;
  private final List<RemoteHost> apiHosts;
  private final List<Consumer<RunContext>> fences = new ArrayList<>();
  private final List<Change> fenceChanges = new ArrayList<>();
  private final boolean begun;
  private boolean passed;

  /**
   * Makes a gate without fences.
   *
   * @param givenUp the members of a second cluster, by their names
   * @param laterRisks refuses if more is at risk than the plan has protected
   * @param kubernetes whether there are API servers to stop
   */
  RewindGate(
      RestoreSettings settings,
      QuorumObservation planned,
      Supplier<QuorumObservation> voters,
      RestoreProof proof,
      Supplier<Set<String>> givenUp,
      Supplier<List<Refusal>> laterRisks,
      boolean kubernetes,
      RunContext run) {
    this.settings = settings;
    this.planned = planned;
    this.voters = voters;
    this.proof = proof;
    this.givenUp = givenUp;
    this.laterRisks = laterRisks;
    this.begun = RestoreCheckpoint.of(run).isPresent();
    this.wayBack = new RewindSnapshot(settings, run);
    this.apiHosts = kubernetes ? settings.hosts() : List.of();
  }

  @Override
  public List<Refusal> refusals() {
    List<Refusal> unsettled =
        planned.members().stream()
            .filter(m -> m.standing() == Standing.VOUCHED_LOST && m.host().mayRun())
            .map(RewindGate::lostButOn)
            .toList();
    List<Refusal> members = unsettled.isEmpty() ? memberRefusals() : unsettled;
    return members.isEmpty() ? wayBack.refusals(planned, givenUp) : members;
  }

  /** A former member that only the snapshot lists needs the caller's word, as in any restore. */
  private List<Refusal> memberRefusals() {
    List<Refusal> unreached =
        planned.members().stream()
            .filter(m ->
                m.member().votes() && m.standing() != Standing.SURVIVOR && !m.host().hasMember())
            .map(this::unreached)
            .toList();
    return unreached.isEmpty()
        ? QuorumDecision.refusals(
            planned
                .with(m ->
                    m.standing() == Standing.SURVIVOR || m.host().hasMember() ? m.down(STOPPED) : m)
                .members(),
            true)
        : unreached;
  }

  /** Nobody has compared its data, and the gate could refuse it when all members are stopped. */
  private static Refusal lostButOn(MemberEvidence member) {
    return new Refusal(
        Code.LOST_MEMBER_ALIVE,
        "A member that you call lost may still run: " + member.seen() + ".",
        "Do not call it lost, so that the rewind compares its data and stops it. Or switch its host off.");
  }

  private Refusal unreached(MemberEvidence member) {
    return new Refusal(
        Code.HOST_UNREACHABLE,
        "A rewind stops every member, and the SDK cannot reach the host of one: "
            + member.seen()
            + ".",
        begun
            ? "Make that host reachable. If it is gone, roll this run back, which starts the other members again. Then remove its member with 'recover remove', and rewind anew."
            : "Make that host reachable, and give it with %s. If it is gone, remove its member first, with 'recover remove'."
                .formatted(Setting.MEMBER_HOST));
  }

  @Override
  public void addFence(Consumer<RunContext> fence, Plan own, Plan.Builder whole) {
    fences.add(fence);
    fenceChanges.addAll(own.changes());
    RestoreGate.tell(own, whole);
  }

  @Override
  public List<Change> changes() {
    return Stream.concat(apiHosts.stream().map(ApiServerStop::change), fenceChanges.stream())
        .toList();
  }

  @Override
  public void prove(RunContext run) {
    Supplier<List<Refusal>> elsewhere = Concurrently.supply(proof::refusalsAtTheGate);
    QuorumObservation before = run.await(RestoreGate.LOOK, () -> Poll.done(voters.get()));
    InnerSteps.requireNone(
        Stream.concat(
                new RewindGate(settings, before, voters, proof, givenUp, laterRisks, false, run)
                    .refusals().stream(),
                elsewhere.get().stream())
            .toList(),
        run);
    boolean asking = planned.status().isPresent() || before.status().isPresent();
    if (asking) {
      InnerSteps.requireNone(laterRisks.get(), run);
    }
    apiHosts.forEach(
        host -> run.change(ApiServerStop.change(host), () -> ApiServerStop.stop(host, run)));
    RewindSnapshot snapshot = new RewindSnapshot(settings, run);
    if (asking && !apiHosts.isEmpty()) {
      // The first look spares the cluster an outage. Only this one sees its last write.
      InnerSteps.requireNone(laterRisks.get(), run);
    }
    snapshot.renew(before, givenUp);
    fences.forEach(fence -> fence.accept(run));
    OldDataWatch.recordStopped(settings, run);
    snapshot.report();
    QuorumObservation stopped = run.await(RestoreGate.LOOK, () -> Poll.done(withSurvivor()));
    new RestoreGate(
            new GateRules(stopped, true, settings.others().witnessRequired()),
            this::withSurvivor,
            proof::refusalsAtTheGate,
            settings.observer(AnswerPatience.FULL, run)::survivorStatus,
            this::passBeforeSwap,
            this::requireNoneBack)
        .prove(run);
    passed = true;
  }

  @Override
  public void requireNoneBack(RunContext run) {
    proof.requireNoneBeforeStart(run);
  }

  /** In a cluster of one, only the survivor's own host can show that quorum is gone. */
  private QuorumObservation withSurvivor() {
    return voters.get().with(m -> isStoppedSurvivor(m) ? m.down(STOPPED) : m);
  }

  private boolean isStoppedSurvivor(MemberEvidence m) {
    return m.standing() == Standing.SURVIVOR
        && m.client() == ClientAnswer.SILENT
        && EtcdOnHost.of(settings.method(), settings.survivor(), m.member()).equals(STOPPED);
  }

  @Override
  public boolean isPassed() {
    return passed;
  }
}
