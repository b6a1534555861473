package io.clusterrecovery.aws.internal.calls;

import io.clusterrecovery.Change;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import java.util.List;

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
    change(
        run,
        changes,
        () -> {
          try {
            request.run();
          } catch (StepFailedException e) {
            if (calls.countUnrefused() != before) {
              throw e;
            }
            changes.forEach(run::markRejected);
            throw run.failure(e.code(), e.found(), e.next(), e.getCause());
          }
        });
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
