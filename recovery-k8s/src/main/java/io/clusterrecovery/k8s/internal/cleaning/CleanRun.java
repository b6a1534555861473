package io.clusterrecovery.k8s.internal.cleaning;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.k8s.CleanReport;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.ApiWrite;
import io.clusterrecovery.k8s.internal.api.Denials;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Carries a plan of remedies out. */
public final class CleanRun {
  /** The time for which an API server may be away during a cleaning. */
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final KubeApi api;
  private final ClusterChecks clusterChecks;
  private final RunContext run;
  private final Denials denials;

  public CleanRun(KubeApi api, ClusterChecks clusterChecks, RunContext run) {
    this.api = api;
    this.clusterChecks = clusterChecks;
    this.run = run;
    this.denials = new Denials(run.clock());
  }

  public CleanReport clean(Map<ClusterCheck<?>, Diagnosis> before) {
    before.forEach((check, diagnosis) -> cure(check, diagnosis.remedies()));
    Map<ClusterCheck<?>, Diagnosis> after =
        run.await(Wait.named("the cluster is clean", LIMIT), () -> denials.around(this::readBack));
    return new CleanReport(
        ClusterChecks.results(before), run.changed(), ClusterChecks.results(after));
  }

  private void cure(ClusterCheck<?> check, List<Remedy> planned) {
    List<Remedy> next = planned;
    while (!next.isEmpty()) {
      next.forEach(remedy -> change(check, remedy));
      next =
          !check.uncoversMore()
              ? List.of()
              : findNew(
                  check,
                  new ApiCalls(api, run)
                      .read(
                          "check " + check.name(),
                          () -> check.look(api, clusterChecks.settings())));
    }
  }

  /** No change is made twice, so an operator that undoes one cannot keep the run busy. */
  private List<Remedy> findNew(ClusterCheck<?> check, Diagnosis now) {
    return now.remedies().stream()
        .filter(remedy -> check.uncoversMore() && !run.changed().contains(remedy.change()))
        .toList();
  }

  private void change(ClusterCheck<?> check, Remedy remedy) {
    run.change(remedy.change(), () -> apply(check, remedy));
  }

  /** Looks by one check now, and applies its remedies as part of the caller's change. */
  void mend(ClusterCheck<?> check) {
    new ApiCalls(api, run)
        .read("check " + check.name(), () -> check.look(api, clusterChecks.settings()))
        .remedies()
        .forEach(remedy -> apply(check, remedy));
  }

  private void apply(ClusterCheck<?> check, Remedy remedy) {
    try {
      remedy.write().on(api);
    } catch (ApiFailure e) {
      if (e.passing() || e.changedMeanwhile()) {
        settle(check, remedy);
      } else {
        throw new ApiCalls(api, run).translated(e);
      }
    } catch (ApiWrite.Renewed e) {
      String next = "Power off that host, or do not declare it lost.";
      throw run.failure(Code.CONCURRENT_CHANGE, FailureText.of(e), next, e);
    }
  }

  /**
   * An answer that got lost doesn't say whether the write was taken, and controllers write to the
   * objects of dead hosts too: it is judged anew, and what is still to be mended is.
   */
  private void settle(ClusterCheck<?> check, Remedy remedy) {
    run.await(
        Wait.named(remedy.change().phrase(), LIMIT),
        () -> {
          try {
            Optional<Remedy> again = clusterChecks.again(check, remedy);
            again.ifPresent(now -> now.write().on(api));
            return again.isEmpty() ? Poll.done(true) : Poll.notYet("still being changed");
          } catch (ApiFailure e) {
            return e.changedMeanwhile() ? Poll.notYet(e.said()) : denials.judge(e);
          }
        });
  }

  private Poll<Map<ClusterCheck<?>, Diagnosis>> readBack() {
    Map<ClusterCheck<?>, Diagnosis> now = clusterChecks.all();
    now.forEach((check, diagnosis) -> cure(check, findNew(check, diagnosis)));
    List<String> left =
        now.values().stream()
            .flatMap(d -> d.remedies().stream())
            .map(r -> r.change().toString())
            .toList();
    return left.isEmpty() ? Poll.done(now) : Poll.notYet(String.join("; ", left));
  }
}
