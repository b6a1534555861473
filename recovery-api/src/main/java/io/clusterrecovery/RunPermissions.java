package io.clusterrecovery;

import io.clusterrecovery.internal.journal.PermissionLog;
import io.clusterrecovery.internal.journal.RunMemory;
import io.clusterrecovery.internal.locks.HostLocks;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import io.clusterrecovery.internal.shared.plan.OldData;
import io.clusterrecovery.internal.shared.plan.Permissions;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The permissions of a run: the accepted plan and loss, the locked hosts, the check that is due,
 * and the {@link OldClusterGuard}. Each plan and each change passes here. Thread-safe.
 *
 * <p>{@link ResumeRules} checks the consent in each attempt, until the restored data serves. In a
 * resume, {@code Revocations} looks for an abandonment or a takeover before a host is locked anew.
 * {@code HeldLocks} checks the locks at each change, and the transport adds a {@code LockProof} to
 * a command. {@link PermissionLog} journals all of it.
 */
final class RunPermissions {

  private final AcceptedPlan accepted;
  private final HostLocks locks;
  private final PermissionLog log;
  private final boolean standalone;
  private final OldClusterGuard oldCluster = new OldClusterGuard();
  private final Map<String, OfStep> steps = new ConcurrentHashMap<>();

  /** The locks must write to the same log. */
  RunPermissions(AcceptedPlan accepted, HostLocks locks, PermissionLog log) {
    this(accepted, locks, log, false);
  }

  private RunPermissions(
      AcceptedPlan accepted, HostLocks locks, PermissionLog log, boolean standalone) {
    this.standalone = standalone;
    this.accepted = accepted;
    this.locks = locks;
    this.log = log;
  }

  /** {@return the permissions of a context without a runbook and a journal} */
  static RunPermissions standalone(RunId run, HostLocks.Terms terms, Clock clock) {
    PermissionLog log = new PermissionLog(null);
    return new RunPermissions(
        AcceptedPlan.anything(), new HostLocks(run, null, terms, clock, log), log, true);
  }

  /** {@return the permissions of one operation of such a context} */
  RunPermissions another() {
    return new RunPermissions(accepted, locks.another(), log, standalone);
  }

  boolean isStandalone() {
    return standalone;
  }

  OldClusterGuard oldCluster() {
    return oldCluster;
  }

  HostLocks locks() {
    return locks;
  }

  /** {@return the plans that were accepted for this very attempt} */
  List<Plan> justRead() {
    return accepted.justRead();
  }

  OfStep of(String step) {
    return steps.computeIfAbsent(step, OfStep::new);
  }

  /** The part of one step, and of the steps that it carries out. */
  final class OfStep extends Permissions {

    private final String step;
    private final Set<Change> provenByCommands = ConcurrentHashMap.newKeySet();
    private volatile String changedHost = "";
    private final AtomicInteger deferred = new AtomicInteger();
    private volatile Runnable check = () -> {};
    private volatile Runnable beforeChange = () -> {};
    private volatile List<Plan> given = List.of();
    private volatile List<Master> newMasters = List.of();

    private OfStep(String step) {
      this.step = step;
    }

    void setBeforeChange(Runnable action) {
      beforeChange = action;
    }

    void setNewMasters(List<Master> masters) {
      newMasters = masters;
    }

    void markAccepted(Plan plan) {
      given = List.of(plan);
    }

    /** {@return whether the caller of a single operation has given its plan} */
    boolean isAccepted() {
      return !given.isEmpty();
    }

    /** Refuses a plan that the accepted plan and loss do not cover. */
    void requireAccepted(Plan plan) {
      Optional<Refusal> refusal = accepted.refusal(step, plan, log);
      if (refusal.isPresent()) {
        throw new RefusedException(refusal.get(), null);
      }
    }

    /** Refuses a plan with changes and a hazard, unless that has consent. All steps pass here. */
    void requireConsent(Plan plan, RunMemory memory) {
      List<HazardEntry> open =
          plan.all(HazardEntry.class).stream()
              .filter(one -> !one.named() && !one.averted())
              .filter(one -> !one.isShownIn(given) && !accepted.covers(step, one))
              .distinct()
              .toList();
      if (!open.isEmpty() && !plan.changes().isEmpty()) {
        open.forEach(hazard -> UnforeseenHazards.keep(step, hazard, memory));
        throw new RefusedException(open.stream().map(HazardEntry::refusal).distinct().toList());
      }
    }

    /**
     * Throws unless the run may make this change now. The locks come last, because the due check
     * can take long.
     *
     * @param afterFailure whether the step's last change has failed
     */
    void require(Change change, boolean afterFailure, Consumer<String> tell) {
      log.revocations().requireNone();
      beforeChange.run();
      if (deferred.getAndDecrement() <= 0) {
        if (log.isCheckDue(step)) {
          check.run();
        }
        oldCluster.requireBefore(step, change);
      }
      locks.prove(change, provenByCommands.remove(change), afterFailure, tell);
      changedHost = change.on();
    }

    @Override
    public void addKnownHosts(Collection<RemoteHost> hosts) {
      locks.addKnown(step, hosts);
    }

    @Override
    public Optional<OldData> acceptedLoss() {
      return log.lossOf(step);
    }

    @Override
    public Set<String> givenUpClusters() {
      return accepted.earlier().stream()
          .flatMap(plan -> OldData.in(plan).members().entrySet().stream())
          .filter(one -> one.getValue().equals(OldData.APART))
          .map(Map.Entry::getKey)
          .collect(Collectors.toSet());
    }

    @Override
    public void recordAcceptedLoss(OldData data) {
      log.setLoss(step, data);
    }

    @Override
    public void provenByCommands(Change change) {
      provenByCommands.add(change);
    }

    @Override
    public void withCheck(Runnable inner, Runnable work) {
      Runnable outer = check;
      check = inner;
      try {
        work.run();
      } finally {
        check = outer;
      }
    }

    @Override
    public void setCheckDue(boolean due) {
      log.setCheckDue(step, due);
    }

    @Override
    public void proveOtherLocks() {
      locks.proveBesides(changedHost);
    }

    @Override
    public void watchOldCluster(String name, Supplier<Optional<Refusal>> look) {
      oldCluster.add(step, name, look);
    }

    @Override
    public boolean isWatchingOldCluster() {
      return oldCluster.hasLook();
    }

    @Override
    public List<Master> newMasters() {
      return newMasters;
    }

    @Override
    public void deferCheck(int changes) {
      deferred.set(changes);
    }
  }
}
