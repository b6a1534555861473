package io.clusterrecovery;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A cluster that consists of the steps which have been made in it. Each step can be broken. */
final class StagedWorld {
  static final String RESTORE = "restore quorum";
  static final String RELEASE = "release the controllers";
  static final String API = "wait for the API";
  static final String DNS = "correct DNS";
  static final String DNS_WAIT = "wait for DNS";
  static final String REGISTRATION = "register the new targets";
  static final String NODES = "wait for the nodes";
  static final String CLEANING = "clean the cluster";
  static final String BACKUP = "take a fresh backup";
  static final String BALANCER = "correct the load balancer";

  final Set<String> done = new LinkedHashSet<>();
  final Set<String> broken = new HashSet<>();

  /** The new masters on which an API server runs already. */
  final Set<String> withApiServer = new HashSet<>();

  /** The steps, and the looks, that refuse before they act. */
  final Set<String> unreadable = new HashSet<>();

  LostMastersRecoveryBuilder<Boolean> recovery(RecoveryOrder order) {
    return LostMastersRecovery.restoring(new Restore())
        .survivors(new Master("a", "10.0.0.1"))
        .lost(new Master("b", "10.0.0.2"))
        .masters(new Master("c", "10.0.0.3"))
        .order(order)
        .startEarly()
        .check(step("host"))
        .api(found -> step("api"))
        .forgetting(found -> step("forgetting"))
        .approval(found -> step("approval"))
        .nodes(found -> step("nodes"))
        .dns(new Cloud(), "etcd-0", "etcd-1")
        .balancer(new Cloud())
        .growth(found -> step("growth"))
        .operators(found -> step("operators"))
        .cleaning(found -> step("cleaning"))
        .backup(found -> step("backup"))
        .standing(() -> done.contains(RELEASE) ? "Released." : "Not released.");
  }

  RecoveryStep<Boolean> step(String operation) {
    return new Step(operation);
  }

  private class Step implements RecoveryStep<Boolean> {
    private final String operation;

    Step(String operation) {
      this.operation = operation;
    }

    @Override
    public String operation() {
      return operation;
    }

    @Override
    public Prepared<Boolean> prepare(RunContext run) {
      String name = run.step();
      Plan.Builder builder = Plan.of(operation, "c");
      if (unreadable.contains(operation)) {
        builder.refuse(Code.HOST_UNREACHABLE, "The " + operation + " is away.", "Mend it.");
      } else if (!done.contains(name) && !name.equals(DNS_WAIT)) {
        builder.change(Change.of(name, name, "c", "open", "done"));
      }
      Plan plan = builder.build();
      return new Prepared<>(
          plan,
          acting -> {
            if (broken.contains(name)) {
              throw acting.failure(
                  Code.VERIFICATION_FAILED, name + " is broken.", "Mend it.", null);
            }
            plan.changes().forEach(change -> acting.change(change, () -> {}));
            done.add(name);
            return true;
          });
    }
  }

  private final class Restore extends Step implements PausableRestore<Boolean> {
    Restore() {
      super(RESTORE);
    }

    @Override
    public RecoveryStep<Boolean> pausing() {
      return this;
    }

    @Override
    public RecoveryStep<Boolean> releasing() {
      return step(RELEASE);
    }

    @Override
    public Optional<String> findWayPastHold(Boolean restored, List<Master> fresh) {
      return fresh.stream()
          .filter(master -> withApiServer.contains(master.name()) && !done.contains(RELEASE))
          .map(master -> master.name() + " runs an API server.")
          .findFirst();
    }
  }

  private final class Cloud implements DnsRecords, TargetPool {
    @Override
    public RecoveryStep<?> pointing(List<AddressRecord> records) {
      return step("cloud");
    }

    @Override
    public RecoveryStep<?> serving(List<String> targets, List<String> leaving) {
      return step("cloud");
    }

    @Override
    public Optional<DnsRecords> withoutCacheWait() {
      return Optional.of(this);
    }

    @Override
    public Optional<TargetPool> registeringOnly() {
      return Optional.of(this);
    }
  }
}
