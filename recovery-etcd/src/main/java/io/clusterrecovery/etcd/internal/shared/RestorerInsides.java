package io.clusterrecovery.etcd.internal.shared;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.internal.ranking.AdvisedSource;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a restore that only a cluster's description makes. {@link QuorumRestorerBuilder}
 * implements this, so that a person at the prompt is not offered them.
 */
public abstract class RestorerInsides {
  private static volatile @Nullable RestorerInsides implementation;

  /** Called once by {@link QuorumRestorerBuilder}, which is loaded before anybody has one. */
  public static void implementBy(RestorerInsides insides) {
    implementation = SetOnce.value("implementation", implementation, insides);
  }

  public static RestorerInsides get() {
    return requireNonNull(implementation);
  }

  /** Adds a reason against the restore that only the caller knows. A rollback stays possible. */
  public abstract void refuse(QuorumRestorerBuilder restorer, Refusal objection);

  /**
   * Says that the caller has seen a member with quorum, on a host that it gives no login to. If a
   * restore has dropped that member, the SDK does not build on the restored data.
   */
  public abstract void tellServing(QuorumRestorerBuilder restorer, String memberId);

  /**
   * Lets the restore go without a named source.
   *
   * @param advice is asked for a plan, unless an earlier attempt has chosen; it may refuse
   */
  public abstract void adviseSource(QuorumRestorerBuilder restorer, Supplier<AdvisedSource> advice);

  /** Lets each setting that was made so far be made once more. */
  public abstract void markAsDefaults(QuorumRestorerBuilder restorer);
}
