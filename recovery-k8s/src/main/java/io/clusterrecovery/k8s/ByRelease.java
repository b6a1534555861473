package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.openshift.Release;
import io.kubernetes.client.openapi.ApiClient;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One of two steps, by the cluster's release of OpenShift 4: the documented procedures differ.
 * Immutable and thread-safe.
 *
 * @param <R> the result of both steps
 */
public final class ByRelease<R> implements RecoveryStep<R> {
  private final KubeApi api;
  private final int minor;
  private final RecoveryStep<R> older;
  private final RecoveryStep<R> newer;

  private ByRelease(KubeApi api, int minor, RecoveryStep<R> older, RecoveryStep<R> newer) {
    this.api = api;
    this.minor = minor;
    this.older = older;
    this.newer = newer;
  }

  /**
   * {@return a step that is one of the two}
   *
   * @param client the client for the API; it is not changed or closed
   * @param minor the first release that needs the newer step, such as 18 for OpenShift 4.18
   * @param older for the releases before
   * @param newer for that release and later ones, OpenShift 5 too
   */
  public static <R> ByRelease<R> on(
      ApiClient client, int minor, RecoveryStep<R> older, RecoveryStep<R> newer) {
    requireNonNull(client, "client");
    return new ByRelease<>(
        KubeApi.of(client), minor, requireNonNull(older, "older"), requireNonNull(newer, "newer"));
  }

  @Override
  public String operation() {
    return newer.operation();
  }

  @Override
  public List<RemoteHost> hosts() {
    return Stream.concat(older.hosts().stream(), newer.hosts().stream()).distinct().toList();
  }

  @Override
  public Prepared<R> prepare(RunContext run) {
    Optional<Release> release =
        new ApiCalls(api, run).read("read the cluster's release", () -> Release.of(api));
    if (release.isEmpty()) {
      Plan plan =
          Plan.of(operation(), api.address())
              .refuse(
                  Code.VERIFICATION_FAILED,
                  "The cluster does not tell its release of OpenShift 4.",
                  "Check that clusterversion/version has a version, and that this is OpenShift 4.")
              .build();
      return new Prepared<>(
          plan,
          acting -> {
            throw new IllegalStateException("the plan refuses");
          });
    }
    Prepared<R> chosen = (release.get().isBefore(minor) ? older : newer).prepare(run);
    Plan.Builder plan = Plan.of(chosen.plan().operation(), chosen.plan().target());
    plan.fact("release", release.get().toString()).addAll(chosen.plan());
    return new Prepared<>(plan.build(), chosen.act());
  }

  @Override
  public String toString() {
    return "before OpenShift 4.%s: %s; later: %s".formatted(minor, older, newer);
  }
}
