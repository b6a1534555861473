package io.clusterrecovery.etcd;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Master;
import io.clusterrecovery.PausableRestore;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.internal.components.RestartTrial;
import io.clusterrecovery.etcd.internal.hold.ControllerHold;
import io.clusterrecovery.etcd.internal.hold.ControllerReleases;
import io.clusterrecovery.etcd.internal.ranking.AdvisedSource;
import io.clusterrecovery.etcd.internal.restore.ControllerHoldPolicy;
import io.clusterrecovery.etcd.internal.restore.NamedLoss;
import io.clusterrecovery.etcd.internal.restore.OutageForecast;
import io.clusterrecovery.etcd.internal.restore.RestorePlanner;
import io.clusterrecovery.etcd.internal.restore.RestoreRollback;
import io.clusterrecovery.etcd.internal.restore.RestoreSettingList;
import io.clusterrecovery.etcd.internal.restore.RestoreSettings;
import io.clusterrecovery.etcd.internal.restore.UnnamedSource;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.Composition;
import io.clusterrecovery.internal.shared.plan.Forecasts;
import io.clusterrecovery.internal.shared.plan.Goal;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Restores etcd quorum on a surviving host, from a snapshot or from the survivor's own data.
 *
 * <pre>{@code
 * QuorumRestorer restorer =
 *     QuorumRestorer.on(survivor)
 *         .etcd(etcd)
 *         .member("master-0", URI.create("https://etcd-0.example.com:2380"))
 *         .lost("master-1", "master-2") // you have made sure that both stay off
 *         .fromSnapshot(Path.of("snapshot.db"))
 *         .method(SystemdEtcd.unit("etcd").restarting("kube-apiserver"))
 *         .build();
 * Plan plan = restorer.plan(); // changes nothing; show it to a person
 * RestoreResult restored = restorer.restore(plan);
 * }</pre>
 *
 * <ol>
 *   <li>Inspects the snapshot, if there is one: it must be undamaged, and from this cluster.
 *   <li>Asks every member, and refuses if etcd may still have quorum: so many voters must be lost
 *       that the others are no majority. A voter is lost if its host proves that, or if you gave it
 *       with {@link QuorumRestorerBuilder#lost} and it shows no sign of life.
 *   <li>Checks the host: configuration, names, tools and free space.
 *   <li>Looks for disks and machines that controllers would destroy once they act on the snapshot.
 *       Such volumes are restored with the policy Retain. For other dangers, the controllers are
 *       {@linkplain RestoreResult#controllersHeld held}.
 *   <li>Saves a snapshot of the survivor to this machine, if its etcd answers.
 *   <li>Lets the {@link RestoreMethod} restore a cluster of one member. Directly before etcd is
 *       stopped, asks every member again. Old data is moved aside, never deleted.
 *   <li>Verifies the running etcd: it must have one member, and the cluster id and revision of the
 *       restored data. It must answer a linearizable read and the write of a test key, which is
 *       deleted again.
 *   <li>Watches the restored etcd's log for members of the old cluster that still run and try to
 *       connect. If there are any, it fails; without a program to restart, it reports their names.
 *   <li>Restarts the programs that the method names, such as the API server.
 *   <li>Saves a snapshot of the restored etcd to this machine.
 * </ol>
 *
 * <p>Immutable and thread-safe. Idempotent: if the host was restored from the same snapshot before
 * and that cluster still answers, nothing is changed and the first result is returned. That is
 * refused if members of the old cluster run again.
 *
 * <p>A restore waits for silent members twice: for the plan, and at the gate. After you accept the
 * plan, the SDK asks all members again, and refuses before the first change if anything differs.
 * That check gives a silent member only one second. If a member needs longer, the gate finds it. A
 * rewind, a restore that an earlier attempt has begun, OpenShift 4.1 and a {@code RestoreMethod} of
 * your own wait in full each time.
 *
 * <p>Own data includes the writes in the log whose clients never got an answer: no client can know
 * that they failed. Without a tool, with etcd's v2 API, and inside kubeadm's pod, the restore uses
 * etcd's flag {@code --force-new-cluster}. It refuses the versions in which that flag corrupts
 * data, such as 3.5 before 3.5.22.
 */
public final class QuorumRestorer implements PausableRestore<RestoreResult> {
  private final RestoreSettings settings;
  private final ControllerHoldPolicy holdPolicy;

  /** Whether further steps follow by themselves, so that old members must stop the run. */
  private final boolean inRecovery;

  private final List<Refusal> objections;

  /** Chooses the source, if the caller has named none. */
  private final Optional<Supplier<AdvisedSource>> advice;

  QuorumRestorer(
      List<Refusal> objections,
      RestoreSettings settings,
      ControllerHoldPolicy holdPolicy,
      boolean inRecovery,
      Optional<Supplier<AdvisedSource>> advice) {
    this.advice = advice;
    this.objections = objections;
    this.settings = settings;
    this.holdPolicy = holdPolicy;
    this.inRecovery = inRecovery;
  }

  /**
   * Starts a restore.
   *
   * @param survivor the surviving host; the caller closes it
   */
  public static QuorumRestorerBuilder on(RemoteHost survivor) {
    return new QuorumRestorerBuilder(survivor);
  }

  /**
   * Restores etcd now, without a journal, and without a deadline except the limits of the waits.
   * The hosts are locked during this time. To replace another run that has locked them and will
   * never continue, carry out this step with a {@link RunContext} that was built with {@link
   * RunContext.Builder#takeOver}.
   *
   * @throws RefusedException if the plan refuses; nothing was changed
   * @throws StepFailedException if it failed after its first change; run it again to continue
   * @throws TimedOutException if etcd was started and did not become healthy in time
   */
  public RestoreResult restore() {
    return RunContext.standalone().carryOut(this);
  }

  /**
   * Carries out a plan that was made earlier, as {@link #restore()} does.
   *
   * @param accepted the plan from {@link #plan()}
   * @throws RefusedException if something has changed since the plan was made; the message names
   *     the difference. Also for the reasons of {@link #restore()}
   */
  public RestoreResult restore(Plan accepted) {
    return RunContext.standalone().carryOut(this, accepted);
  }

  /**
   * Lets controllers start that wait since a restore with {@link
   * QuorumRestorerBuilder#holdControllers}, or because of a hazard. This call does not wait for the
   * workers: about six minutes later, the controllers can evict the pods of a worker that does not
   * reach the API.
   *
   * @return whether controllers waited
   */
  public boolean releaseControllers() {
    return RunContext.standalone()
        .carryOut(
            new ControllerReleases(settings.apiHosts(), settings.etcd(), Optional.empty(), true));
  }

  /**
   * {@inheritDoc} If a hazard has held them, this step needs consent to it: an accepted plan that
   * shows it, a run that asks a person, or {@link QuorumRestorerBuilder#acceptRisksOfOlderState}.
   */
  @Override
  public RecoveryStep<Boolean> releasing() {
    return new ControllerReleases(
        settings.apiHosts(), settings.etcd(), Optional.empty(), acceptsRisks());
  }

  @Override
  public RecoveryStep<Boolean> releasing(Consumer<RunContext> beforeControllers) {
    return new ControllerReleases(
        settings.apiHosts(), settings.etcd(), Optional.of(beforeControllers), acceptsRisks());
  }

  private boolean acceptsRisks() {
    return settings.forces(Setting.RISKS_OF_OLDER_STATE);
  }

  /**
   * {@inheritDoc}
   *
   * <p>Public only for the SDK's own modules; callers do not need it.
   */
  @Override
  public Optional<String> findWayPastHold(RestoreResult restored, List<Master> fresh) {
    return restored.controllersHeld()
        ? ControllerHold.findWayPast(settings.apiHosts().getFirst(), fresh)
        : Optional.empty();
  }

  /**
   * {@inheritDoc} As the first step of a whole recovery, it also fails if members of the old
   * cluster still run, so that somebody decides which cluster to keep.
   *
   * <p>Public only for the SDK's own modules; callers do not need it.
   */
  @Override
  public QuorumRestorer pausing() {
    return new QuorumRestorer(
        objections,
        settings,
        holdPolicy == ControllerHoldPolicy.NEVER ? ControllerHoldPolicy.IF_ASKED : holdPolicy,
        true,
        advice);
  }

  /**
   * Rolls a restore back: puts the old data and units back, and lets etcd start again on the hosts
   * given with {@link QuorumRestorerBuilder#memberHost}. The restored data is moved aside.
   *
   * @throws RefusedException if other members have joined the restored cluster, or clients have
   *     written to it (leases, events and the SDK's own key do not count); nothing was changed
   * @throws StepFailedException if it failed after its first change; run it again to continue
   */
  public RollbackResult rollback(RestoreResult restored) {
    return RunContext.standalone().carryOut(undoing(restored));
  }

  /**
   * Rolls back the newest restore on the survivor, also one that failed half way.
   *
   * @throws RefusedException as {@link #rollback(RestoreResult)}, or if there is none
   * @throws StepFailedException if it failed after its first change; run it again to continue
   */
  public RollbackResult rollback() {
    return RunContext.standalone().carryOut(undoing());
  }

  /** {@return the step that rolls this restore back} Its plan shows all changes. */
  public RecoveryStep<RollbackResult> undoing(RestoreResult restored) {
    return undoingRun(restored.run());
  }

  /** {@return the step that rolls back the restore of that run, also one that failed half way} */
  public RecoveryStep<RollbackResult> undoingRun(RunId run) {
    return new RestoreRollback(settings, Optional.of(run));
  }

  /** {@return the step that rolls the newest restore on the survivor back} */
  public RecoveryStep<RollbackResult> undoing() {
    return new RestoreRollback(settings, Optional.empty());
  }

  /**
   * {@return the checks of a restore {@linkplain QuorumRestorerBuilder#onEmptyHost on an empty
   * host} that can be made before etcd is set up there} They cover the snapshot and the old
   * members. The plan has no changes.
   *
   * <p>Public only for the SDK's own modules; callers do not need it.
   */
  public Plan planBeforeSetUp(RunContext run) {
    return objections.isEmpty()
        ? new RestorePlanner(settings, holdPolicy, inRecovery, operation(), run).beforeSetUp()
        : refusing();
  }

  /** The planner's own advice could be wrong while an objection stands, so it is left out. */
  private Plan refusing() {
    Plan.Builder plan = Plan.of(operation(), settings.survivor().name());
    objections.forEach(plan::refuse);
    return plan.build();
  }

  /**
   * {@return what would stop a restore on this survivor if all other members were lost} Ask while
   * the cluster works; {@code ClusterChecker} in {@code recovery-site} does that for each master.
   * Changes nothing, and takes no lock.
   *
   * @throws RefusedException if the host cannot be looked at
   */
  public RestoreForecast forecast() {
    return Forecasts.make(
        "forecast a restore",
        run -> {
          OutageForecast outage = new OutageForecast(settings, settings.service().isPresent(), run);
          Supplier<RestartTrial> restart = Concurrently.supply(this::tryRestart);
          Supplier<List<Refusal>> own = Concurrently.supply(outage::findForOwnData);
          List<Refusal> snapshot = outage.findForSnapshot();
          return new RestoreForecast(own.get(), snapshot, restart.get());
        });
  }

  private RestartTrial tryRestart() {
    RestartTrial own = RestoreForecast.tryRestart(settings.survivor(), settings.method());
    Stream<Refusal> elsewhere =
        settings.apiHosts().stream()
            .filter(host -> !host.equals(settings.survivor()))
            .flatMap(
                host -> RestoreForecast.findRestartObstacles(host, settings.method()).stream());
    return new RestartTrial(own.etcd(), Stream.concat(own.others().stream(), elsewhere).toList());
  }

  /** {@return whether it restores the survivor's own data, and no snapshot} */
  public boolean isFromOwnData() {
    return settings.snapshot().isEmpty()
        && (advice.isEmpty() || settings.method().restoresOwnData());
  }

  @Override
  public String operation() {
    return "restore quorum";
  }

  @Override
  public List<RemoteHost> hosts() {
    return settings.hosts();
  }

  @Override
  public Prepared<RestoreResult> prepare(RunContext run) {
    if (!objections.isEmpty()) {
      return new Prepared<>(
          refusing(),
          acting -> {
            throw new RefusedException(objections);
          });
    }
    Composition.declare(run, () -> RestoreSettingList.of(settings, holdPolicy));
    Function<RestoreSettings, Prepared<RestoreResult>> planner =
        chosen -> new RestorePlanner(chosen, holdPolicy, inRecovery, operation(), run).prepared();
    return Composition.reporting(
        run,
        Goal.QUORUM.statedBy(
            NamedLoss.keptBy(
                advice
                    .map(source -> UnnamedSource.prepare(settings, source, run, planner))
                    .orElseGet(() -> planner.apply(settings)),
                run)),
        RestoreResult::verifiedAt);
  }

  @Override
  public String toString() {
    return "QuorumRestorer[%s on %s from %s]"
        .formatted(
            settings.memberName(),
            labelOf(settings.survivor()),
            settings
                .snapshot()
                .map(Object::toString)
                .orElse(advice.isPresent() ? "the advised source" : "its own data"));
  }
}
