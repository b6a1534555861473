package io.clusterrecovery.aws.internal.calls;

import io.clusterrecovery.Change;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.internal.shared.plan.Permissions;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Several changes that one request makes: each has its intent journalled before the request, and
 * they are told as done in their order.
 */
public final class BatchedChanges {
  private BatchedChanges() {}

  /** Makes the changes. If AWS has refused each request, none of them has an unknown result. */
  public static void change(
      RunContext run, AwsCalls calls, List<Change> changes, Runnable request) {
    int before = calls.countUnrefused();
    // The innermost change has the request, so the run looks for the old cluster there.
    Permissions.of(run).deferCheck(changes.size() - 1);
    AtomicBoolean sent = new AtomicBoolean();
    try {
      change(
          run,
          changes,
          () -> {
            sent.set(true);
            send(run, changes, request, () -> calls.countUnrefused() == before);
          });
    } catch (RecoveryException e) {
      if (!sent.get()) {
        changes.forEach(run::markUndone);
      }
      throw e;
    } finally {
      Permissions.of(run).deferCheck(0);
    }
  }

  private static void send(
      RunContext run, List<Change> changes, Runnable request, BooleanSupplier allRefused) {
    try {
      request.run();
    } catch (StepFailedException e) {
      if (!allRefused.getAsBoolean()) {
        throw e;
      }
      changes.forEach(run::markRejected);
      throw run.failure(e.code(), e.found(), e.next(), e.getCause());
    }
  }

  private static void change(RunContext run, List<Change> changes, Runnable request) {
    if (changes.isEmpty()) {
      request.run();
      return;
    }
    int last = changes.size() - 1;
    List<Change> before = changes.subList(0, last);
    run.change(changes.get(last), () -> change(run, before, request));
  }
}
