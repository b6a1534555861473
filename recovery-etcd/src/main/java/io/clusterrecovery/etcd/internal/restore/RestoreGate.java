package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The last check before the survivor's etcd is stopped. It keeps no proof for later, because
 * members can return within seconds.
 *
 * <ol>
 *   <li>Looks at all members and other places at the same time.
 *   <li>Continues only if quorum is lost and the plan fences every reachable member host.
 *   <li>Fences those hosts.
 *   <li>Asks the survivor again, and refuses if it has a leader, or has committed anything since
 *       the plan.
 *   <li>Fences the survivor's etcd, so that no reboot starts it. Fails if the restore would discard
 *       writes beyond the accepted loss, there or on a fenced host.
 *   <li>After the swap of the data, asks all places again. Fails if a member runs, or a lost host
 *       has come back with its data or without a login.
 * </ol>
 *
 * <p>A run that confirms each change asks about steps 3 and 5 before step 1. A resumed run repeats
 * all steps; if the restored data is in place, it only sets missing fences and repeats step 6.
 *
 * <p>A member that returns after step 4 and stops again before step 6 is noticed only if its host
 * still lets the SDK in, or if the survivor has taken writes with it. An edit of etcd's settings
 * during the run shows only after the start. If etcd then has other data, the run fences it again,
 * and fails; on OpenShift, the failure says to stop etcd.
 */
final class RestoreGate implements PlannedGate {
  /** Its calls have limits of their own; a read without quorum takes all of etcd's. */
  static final Wait LOOK = Wait.named("the state of each etcd member", Duration.ofMinutes(1));

  private final GateRules rules;
  private final Supplier<QuorumObservation> voters;
  private final Supplier<List<Refusal>> elsewhere;
  private final Supplier<Optional<EndpointStatus>> survivor;
  private final List<Consumer<RunContext>> fences = new ArrayList<>();
  private final List<Change> changes = new ArrayList<>();
  private final Consumer<RunContext> beforeSwap;
  private final Consumer<RunContext> beforeStart;
  private boolean passed;

  /**
   * Makes a gate without fences.
   *
   * @param voters asks all members at the same time, which takes some seconds
   * @param elsewhere asks the other {@linkplain RestoreProof places} meanwhile
   * @param survivor asks the survivor's etcd; empty if it does not answer
   * @param beforeSwap throws if a stopped member has writes whose loss is not accepted
   * @param beforeStart throws if another member runs again
   */
  RestoreGate(
      GateRules rules,
      Supplier<QuorumObservation> voters,
      Supplier<List<Refusal>> elsewhere,
      Supplier<Optional<EndpointStatus>> survivor,
      Consumer<RunContext> beforeSwap,
      Consumer<RunContext> beforeStart) {
    this.beforeSwap = beforeSwap;
    this.beforeStart = beforeStart;
    this.rules = rules;
    this.voters = voters;
    this.elsewhere = elsewhere;
    this.survivor = survivor;
  }

  @Override
  public void prove(RunContext run) {
    Supplier<List<Refusal>> others = Concurrently.supply(elsewhere);
    QuorumObservation seen = run.await(LOOK, () -> Poll.done(voters.get()));
    require(Stream.concat(rules.beforeFences(seen).stream(), others.get().stream()).toList());
    fences.forEach(fence -> fence.accept(run));
    require(rules.beforeStop(seen, survivor.get()));
    passed = true;
  }

  @Override
  public void passBeforeSwap(RunContext run) {
    beforeSwap.accept(run);
  }

  @Override
  public void requireNoneBack(RunContext run) {
    beforeStart.accept(run);
  }

  private static void require(List<Refusal> refusals) {
    if (!refusals.isEmpty()) {
      throw new RefusedException(refusals);
    }
  }

  @Override
  public void addFence(Consumer<RunContext> fence, Plan own, Plan.Builder whole) {
    fences.add(fence);
    changes.addAll(own.changes());
    tell(own, whole);
  }

  /** Adds all but the changes of a fence's plan to that of the whole restore. */
  static void tell(Plan own, Plan.Builder whole) {
    whole.addAll(Plans.withChanges(own, List.of()));
  }

  @Override
  public List<Change> changes() {
    return List.copyOf(changes);
  }

  @Override
  public List<Refusal> refusals() {
    return rules.ofPlan();
  }

  @Override
  public boolean isPassed() {
    return passed;
  }
}
