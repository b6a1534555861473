package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Master;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.site.internal.cluster.WaitLimits;
import io.clusterrecovery.site.internal.platform.EtcdOperatorChange;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replacement of one failed master of OpenShift 4.12 or later, while etcd has quorum without
 * it. Nothing is restored.
 *
 * <pre>{@code
 * FailedMaster.of(new Master("master-1", "10.0.0.11"), Instant.parse("2026-05-01T10:00:00Z"))
 *     .others(new Master("master-0", "10.0.0.10"), new Master("master-2", "10.0.0.12"))
 *     .etcd(etcd)
 *     .kubernetes(api)
 *     .runbook("replace master-1").journal(Path.of("journal")).build().run().orThrow();
 * }</pre>
 *
 * <ol>
 *   <li>Removes the failed member from etcd, and deletes the node and its etcd certificates.
 *   <li>Replaces the Machine, or takes the new master that you give with {@link #replacement}.
 *   <li>Approves its certificate requests, and waits until it is Ready.
 *   <li>Turns the quorum guard off, waits until etcd's operator has made a voter of it, and turns
 *       the guard on. The documentation turns the guard off earlier; the operator needs that only
 *       now.
 * </ol>
 *
 * <p>{@link MasterChange} does the same from a {@link ClusterDescription}, and finds the time
 * itself.
 *
 * <p>Not thread-safe; each setting can be given once.
 */
public final class FailedMaster {
  private final Master failed;
  private final Instant failedAt;
  private @Nullable List<Master> others;
  private @Nullable Master replacement;
  private @Nullable EtcdCluster etcd;
  private @Nullable ApiClient kubernetes;

  private FailedMaster(Master failed, Instant failedAt) {
    this.failed = failed;
    this.failedAt = failedAt;
  }

  /**
   * {@return a description of that replacement}
   *
   * @param failed the master that has failed for good
   * @param failedAt a time after it failed, and before anybody began to replace it. What is younger
   *     belongs to the new master. Use the same time when you resume
   */
  public static FailedMaster of(Master failed, Instant failedAt) {
    return new FailedMaster(requireNonNull(failed, "failed"), requireNonNull(failedAt, "failedAt"));
  }

  /** Sets the masters that work, at least two; required. */
  public FailedMaster others(Master... masters) {
    if (masters.length < 2) {
      throw new IllegalArgumentException(
          "others(…) needs at least two masters: with one, etcd has no quorum");
    }
    others = SetOnce.value("others", others, List.of(masters));
    return this;
  }

  /** Sets the new master, if you have made it yourself; by default, the Machine API makes it. */
  public FailedMaster replacement(Master master) {
    replacement = SetOnce.value("replacement", replacement, master);
    return this;
  }

  /** Sets where the members that work are reached; required. */
  public FailedMaster etcd(EtcdCluster etcd) {
    this.etcd = SetOnce.value("etcd", this.etcd, etcd);
    return this;
  }

  /** Sets the client of the Kubernetes API, which stays the caller's; required. */
  public FailedMaster kubernetes(ApiClient client) {
    this.kubernetes = SetOnce.value("kubernetes", this.kubernetes, client);
    return this;
  }

  /**
   * {@return a builder of a runbook with the replacement}
   *
   * @param name the runbook's name
   * @throws IllegalStateException if a required setting is missing
   */
  public Runbook.Builder runbook(String name) {
    ApiClient client = SetOnce.required("kubernetes", kubernetes);
    EtcdCluster cluster = SetOnce.required("etcd", etcd);
    List<Master> working = SetOnce.required("others", others);
    return new EtcdOperatorChange(
            client,
            cluster,
            working,
            List.of(failed),
            Map.of(),
            Stream.ofNullable(replacement).toList(),
            replacement == null,
            WaitLimits.DEFAULTS)
        .runbook(name, failedAt);
  }

  @Override
  public String toString() {
    return "replacement of the failed master " + failed;
  }
}
