package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.Concurrently;
import io.clusterrecovery.etcd.internal.members.LossConfirmation;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.QuorumDecision;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Proves that quorum is lost a moment before etcd is touched, then fences. */
final class RestoreGate implements RestoreMethod.Gate {
  /** How old a proof may be when the first destructive change is made, from when it was begun. */
  private static final Duration FRESH = Duration.ofSeconds(30);

  /** How old the plan's proof may be when what comes after an approach is still to be done. */
  private static final Duration RECENT = FRESH.minusSeconds(10);

  /**
   * How old a look may be that an earlier approach began. The other half of the time is for what
   * comes after the approach.
   */
  private static final Duration SOON = FRESH.dividedBy(2);

  private final Supplier<List<MemberEvidence>> look;
  private final BooleanSupplier leaderless;
  private final boolean votersKnown;
  private final boolean witnessRequired;
  private final List<Consumer<RunContext>> fences = new ArrayList<>();
  private final List<Change> changes = new ArrayList<>();
  private @Nullable Proof seen;
  private @Nullable Proof begun;

  /**
   * Makes a gate that nobody has passed.
   *
   * @param look asks all members, which takes some seconds
   * @param leaderless whether the survivor's etcd says at this moment that it has no leader: if
   *     members had come back, they would have elected one
   */
  RestoreGate(
      Supplier<List<MemberEvidence>> look,
      BooleanSupplier leaderless,
      boolean votersKnown,
      boolean witnessRequired) {
    this.look = look;
    this.leaderless = leaderless;
    this.votersKnown = votersKnown;
    this.witnessRequired = witnessRequired;
  }

  /**
   * Takes what the plan has seen as a proof. It counts while it is fresh and no leader was elected.
   * An etcd that was silent cannot tell of a leader, and each question would take the limit of a
   * call: then the gate looks again.
   *
   * @param begunAt when that look was begun, by the run's clock, as it elapses
   */
  void seen(List<MemberEvidence> evidence, Duration begunAt) {
    if (evidence.stream().noneMatch(MemberEvidence::isSilentSurvivor)) {
      seen = new Proof(begunAt, CompletableFuture.completedFuture(evidence));
    }
  }

  /** {@return why that evidence does not prove quorum lost; empty if it does} */
  List<Refusal> refusals(List<MemberEvidence> evidence) {
    List<Refusal> refusals = QuorumDecision.refusals(evidence, votersKnown);
    return refusals.isEmpty() && witnessRequired ? LossConfirmation.refusals(evidence) : refusals;
  }

  /** Adds a host to fence; what speaks against it goes to the plan of the whole restore. */
  void fence(Consumer<RunContext> fence, Plan prepared, Plan.Builder whole) {
    fences.add(fence);
    changes.addAll(prepared.changes());
    prepared.refusals().forEach(whole::refuse);
    prepared.notes().forEach(whole::note);
  }

  @Override
  public List<Change> changes() {
    return List.copyOf(changes);
  }

  @Override
  public void approach(RunContext run) {
    if (!stillHolds(seen, RECENT, run) && !isBegun(run)) {
      seen = null;
      begun = new Proof(run.clock().elapsed(), Concurrently.start(look));
    }
  }

  @Override
  public void pass(RunContext run) {
    List<Refusal> refusals = refusals(evidence(run));
    if (!refusals.isEmpty()) {
      throw new RefusedException(refusals);
    }
    fences.forEach(fence -> fence.accept(run));
  }

  private List<MemberEvidence> evidence(RunContext run) {
    Proof earlier = seen;
    Proof later = begun;
    seen = null;
    begun = null;
    if (later != null) {
      List<MemberEvidence> evidence = Concurrently.join(later.evidence());
      return later.age(run).compareTo(FRESH) <= 0 ? evidence : look.get();
    }
    return earlier != null && stillHolds(earlier, FRESH, run)
        ? Concurrently.join(earlier.evidence())
        : look.get();
  }

  private boolean isBegun(RunContext run) {
    return begun != null && begun.age(run).compareTo(SOON) <= 0;
  }

  private boolean stillHolds(@Nullable Proof proof, Duration age, RunContext run) {
    return proof != null && proof.age(run).compareTo(age) <= 0 && leaderless.getAsBoolean();
  }

  private record Proof(Duration begunAt, CompletableFuture<List<MemberEvidence>> evidence) {
    Duration age(RunContext run) {
      return run.clock().elapsed().minus(begunAt);
    }
  }
}
