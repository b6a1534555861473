package io.clusterrecovery.internal.locks;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.LockEntry;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The texts about the locks of hosts. */
final class LockShown {
  private LockShown() {}

  /**
   * {@return the plan with refusals for what others hold, forcings, and notes} A plan that changes
   * nothing needs no lock, and is not refused for one.
   */
  static Plan in(
      Plan plan,
      Map<String, LockAction> actions,
      Map<String, RecoveryException> failures,
      UnaryOperator<String> label) {
    Plan.Builder shown = plan.toBuilder();
    actions.forEach((host, action) -> show(shown, label.apply(host), action, plan.satisfied()));
    failures.forEach((host, e) -> shown.note(unlocked(label.apply(host), e)));
    return shown.build();
  }

  private static void show(Plan.Builder shown, String host, LockAction action, boolean satisfied) {
    switch (action) {
      case LockAction.Refuse refuse -> {
        if (satisfied) {
          shown.note(refuse.why().found());
        } else {
          shown.refuse(refuse.why());
        }
      }
      case LockAction.TakeOver over -> shown.forced(forced(host, over.from()));
      case LockAction.Keep keep ->
          keep.tookOverFrom().ifPresent(from -> shown.forced(forced(host, from)));
      default -> taken(host, action).ifPresent(shown::note);
    }
  }

  private static String forced(String host, String from) {
    return "%s of the lock on %s".formatted(Setting.TAKE_OVER.with(from), host);
  }

  /** {@return what is worth telling of a lock that is taken so} */
  static Optional<String> taken(String host, LockAction action) {
    if (action instanceof LockAction.TakeOver over) {
      String was = LockEntry.of(over.seen()).words();
      return Optional.of("%s was %s. This run has taken the lock over.".formatted(host, was));
    }
    if (action instanceof LockAction.Take take && !take.seen().isEmpty()) {
      String line = "%s has an old lock of run %s, which has ended. The lock is replaced.";
      return Optional.of(line.formatted(host, LockEntry.of(take.seen()).run()));
    }
    return Optional.empty();
  }

  static String unlocked(String host, RecoveryException why) {
    return "%s is not locked, because it cannot be reached (%s)".formatted(host, why.code());
  }
}
