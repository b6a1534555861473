package io.clusterrecovery.internal.shared.plan;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Change;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One step's access to the permissions of its run. {@link RunContext#change} checks all of them by
 * default; only the SDK's own steps can take a check into their hands.
 */
public abstract class Permissions {

  private static volatile @Nullable Function<RunContext, Permissions> access;

  /** Called once by {@link RunContext}, whose public methods cannot show an internal type. */
  public static void accessBy(Function<RunContext, Permissions> lookUp) {
    access = SetOnce.value("access", access, lookUp);
  }

  public static Permissions of(RunContext run) {
    return requireNonNull(access).apply(run);
  }

  /**
   * Gives the run connections to hosts that the step need not change. The run renews and frees the
   * locks that its earlier attempts have left there, and ends those of a run that it takes over.
   * Call this while the step plans.
   */
  public abstract void addKnownHosts(Collection<RemoteHost> hosts);

  /** {@return the old data that the step's latest attempt was allowed to give up} */
  public abstract Optional<OldData> acceptedLoss();

  /** {@return the members whose own clusters the accepted plan of a resumed run gives up} */
  public abstract Set<String> givenUpClusters();

  /** Records old data that the accepted plan covers. */
  public abstract void recordAcceptedLoss(OldData data);

  /**
   * Declares that root commands on the change's host make this change, from the step's own threads.
   * They carry the {@code LockProof}, so the run need not read its locks first.
   */
  public abstract void provenByCommands(Change change);

  /** Does some work. While a check is due, each of its changes passes this one first. */
  public abstract void withCheck(Runnable check, Runnable work);

  /** Does some work that makes the due check itself, before the one change that needs it. */
  public final void withOwnCheck(Runnable work) {
    withCheck(() -> {}, work);
  }

  /** Sets whether the check is due, also for later attempts. */
  public abstract void setCheckDue(boolean due);

  /**
   * Throws if a lock is lost on another host than that of the latest change, whose commands prove
   * their own.
   */
  public abstract void proveOtherLocks();

  /**
   * Lets the run ask this look from now on, until its end: before each change that would harm a
   * living old cluster, and before it reports success. A later look of the same name replaces it.
   *
   * @param look gives the reason to stop; it throws if it cannot tell
   */
  public abstract void watchOldCluster(String name, Supplier<Optional<Refusal>> look);

  /** {@return whether the run has such a look} */
  public abstract boolean isWatchingOldCluster();

  /** {@return the new masters that the run's caller has named} */
  public abstract List<Master> newMasters();

  /** Lets so many changes follow a proof directly, or lead up to one, without a check. */
  public abstract void deferCheck(int changes);
}
