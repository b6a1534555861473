package io.clusterrecovery.k8s.internal.api;

import com.google.gson.JsonObject;
import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/** Calls to the API on behalf of a run: passing failures repeated, others translated. */
public final class ApiCalls {
  private static final Duration PACE = Duration.ofSeconds(1);
  private static final Duration MARGIN = Duration.ofSeconds(10);

  private final KubeApi api;
  private final RunContext run;

  public ApiCalls(KubeApi api, RunContext run) {
    this.api = api;
    this.run = run;
  }

  /** Makes calls that may be repeated. A server that is just starting is waited for. */
  public <T> T read(String what, Supplier<T> calls) {
    try {
      return patiently(what, calls);
    } catch (ApiFailure e) {
      run.stopIfInterrupted();
      throw translated(e);
    }
  }

  /** Deletes an object, unless it is gone or no longer meets the options' preconditions. */
  public void delete(String what, String path, JsonObject options) {
    read(
        what,
        () -> ApiFailure.unless(ApiFailure::changedMeanwhile, () -> api.delete(path, options)));
  }

  public ServerTime askTime() {
    return read("compare clocks", () -> ServerTime.ask(api, run.clock()));
  }

  /** {@return the earliest that a time of the run may be by the server's clock} */
  public Instant earliestOnServer(Instant ofThisRun) {
    return askTime().earliest(ofThisRun, run.clock());
  }

  private <T> T patiently(String what, Supplier<T> calls) {
    try {
      return run.retrying(what, ApiFailure::isShort, calls);
    } catch (ApiFailure e) {
      if (!e.busy() && !e.denied()) {
        throw e;
      }
      Duration patience = run.within(Denials.STARTING);
      StartingServer<T> server = new StartingServer<>(api, run.clock(), patience, calls, e);
      // The server's own words end the wait, so its limit is never the first to be reached.
      Wait wait = Wait.named(what + " when the API server has started", patience.plus(MARGIN));
      return run.await(wait.every(PACE), server::look);
    }
  }

  public RecoveryException translated(ApiFailure e) {
    String where = "The API at " + api.address() + ": " + e.said() + ".";
    if (e.denied()) {
      return run.failure(Code.API_ACCESS_DENIED, where, e.loginAdvice(), e);
    }
    if (e.passing()) {
      String next =
          "Check the address, and check that the API server is running. Then run the step again.";
      return run.failure(Code.API_UNREACHABLE, where, next, e);
    }
    return run.failure(
        Code.UNEXPECTED, where, "Correct the problem that the API reports, then try again.", e);
  }
}
