package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.internal.shared.Permissions;
import io.clusterrecovery.internal.shared.ReadOnlyWork;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The masters whose etcd did not answer when a rollback was planned. One that returns may serve
 * another cluster, so the rollback looks again before it starts any data.
 *
 * @param unheard those of them whose etcd this machine did not find running either
 */
record AbsentMasters(RestoreSettings settings, List<Master> masters, List<Master> unheard) {
  /** Call this before the plan reads the hosts, so that no return falls between the two looks. */
  static AbsentMasters find(RestoreSettings settings) {
    List<Master> absent = new ArrayList<>(MemberAliases.otherMasters(settings).values());
    Supplier<List<Master>> direct =
        MemberAliases.beginDirectly(settings, List.copyOf(absent), id -> true);
    absent.removeAll(MemberAliases.findRunning(settings, absent));
    List<Master> unheard = new ArrayList<>(absent);
    unheard.removeAll(direct.get());
    return new AbsentMasters(settings, absent, unheard);
  }

  /** Does the rollback's work. The run looks before the first change at which the check is due. */
  void guard(Consumer<RunContext> work, RunContext run) {
    Permissions permissions = Permissions.of(run);
    permissions.setCheckDue(true);
    permissions.withCheck(
        () -> {
          requireNoneBack(run);
          // From now on, the rollback itself starts members.
          permissions.setCheckDue(false);
        },
        () -> work.accept(run));
    permissions.setCheckDue(false);
  }

  private void requireNoneBack(RunContext run) {
    Supplier<List<Master>> direct = MemberAliases.beginDirectly(settings, unheard, id -> true);
    List<String> back = ReadOnlyWork.run(() -> MemberAliases.findBack(settings, masters, direct));
    if (!back.isEmpty()) {
      throw run.failure(
          Code.PLAN_DRIFTED,
          "etcd has started on %s since the rollback was planned, so the rollback has started nothing."
              .formatted(MemberName.inWords(back)),
          "Repeat the rollback: its plan compares the data on all hosts that answer.",
          null);
    }
  }
}
