package io.clusterrecovery.etcd.internal.platform;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.RestoreMethod.OwnDataOrder;
import io.clusterrecovery.etcd.internal.components.StartTrial;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster.Version;
import io.clusterrecovery.etcd.internal.setup.EtcdSettings;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The supervisor of etcd on one host, as it was just read: systemd, or the kubelet. It knows how to
 * stop and start etcd. {@link StandardMethod} knows when, and makes the common checks.
 *
 * <p>No method changes the host; the actions and the {@link Join} that they return do, and are safe
 * to repeat.
 */
public interface EtcdRuntime {
  /** Reads a host afresh. */
  @FunctionalInterface
  interface Reader {
    EtcdRuntime read(RemoteHost host, String runFolder);
  }

  /** {@return whether the supervisor has a unit or manifest of etcd} */
  boolean isInstalled();

  /** {@return why the unit or manifest does not suit this member} */
  List<Refusal> refusals(String memberName);

  /**
   * {@return why etcd would not start as it was read}
   *
   * @param reloads whether the supervisor is still to load its files again
   */
  default List<Refusal> startRefusals(boolean reloads) {
    return List.of();
  }

  /** {@return whether etcd would start with its present program, settings and files} */
  default StartTrial tryStart() {
    return StartTrial.NONE;
  }

  /** {@return the settings that etcd starts with; empty if they cannot be known} */
  Optional<EtcdSettings> settings();

  /** {@return the data directory, by its path on the host} */
  Optional<String> dataDirectory();

  /** {@return the host's path of a file that the settings name} */
  default Optional<String> onHost(String path) {
    return Optional.of(path);
  }

  Optional<Version> version();

  /** Adds the platform's facts to the plan of a restore. */
  default void describe(Plan.Builder plan) {}

  /**
   * {@return whether the supervisor knows that etcd is ready} A running container proves nothing.
   */
  default boolean isServing() {
    return false;
  }

  /** {@return the supervisor's state now, as the end of a sentence} */
  String state();

  /** {@return the lines with one of these phrases that etcd has logged since its start} */
  List<String> logged(List<String> phrases);

  /** {@return the programs with which a restore can work on data beside etcd's} */
  Programs programs(RestorePaths paths);

  /** {@return the stop and the start of a restore} */
  Downtime forRestore(RestorePaths paths);

  /** {@return the stop and the start of a rollback, as far as they are needed} */
  Downtime forUndo(DataUndo data, Plan.Builder plan);

  /**
   * {@return a start that first makes the data in place a cluster of one, if the supervisor has
   * one} It is for a host on which etcd cannot run by itself.
   */
  default Optional<Actions> forceInPlace(OwnDataOrder order) {
    return Optional.empty();
  }

  /** {@return the stop of etcd and its clients that lasts over a reboot, unless it is in place} */
  Actions fence(Plan.Builder plan);

  /** {@return the end of any run's fence} */
  Actions unfence();

  /** Ends any run's fence now, and leaves etcd stopped. Unlike the other methods, this one acts. */
  void unfenceStopped(RunContext run);

  /** {@return how a person ends the fence of another run, if there is one} */
  Optional<String> foreignFence();

  /** {@return this, with the files that any run's fence has moved away} */
  default EtcdRuntime behindFence() {
    return this;
  }

  Join join();

  /** The actions before and after work on etcd's data. */
  record Downtime(Actions stop, Actions start) {}

  /**
   * The programs that come with etcd.
   *
   * @param version that of etcd, if it tells one
   * @param etcd the path at which root can run etcd by itself
   * @param copying puts etcd at that path, if it is in an image
   * @param tool a restore tool for a host that has none installed
   */
  record Programs(
      Optional<Version> version,
      Optional<String> etcd,
      Optional<Consumer<RunContext>> copying,
      Optional<TemporaryTool> tool) {
    static final Programs NONE = installed(Optional.empty(), Optional.empty());

    /** {@return those of a host that has nothing to copy} */
    public static Programs installed(Optional<Version> version, Optional<String> etcd) {
      return new Programs(version, etcd, Optional.empty(), Optional.empty());
    }
  }

  /** Starts etcd as a new member. */
  interface Join {
    /** {@return why etcd cannot be given a list of members} */
    default List<Refusal> refusals() {
      return List.of();
    }

    /**
     * {@return the name of this host in changes} Released plans have the member's or the host's.
     */
    String subject(JoiningMember member);

    boolean isFenced();

    /** {@return whether the supervisor itself says that etcd runs, or is about to} */
    default boolean isRunning() {
      return false;
    }

    /** {@return whether an interrupted run has given etcd the settings for the join} */
    boolean hasBegun();

    void stop(RunContext run);

    /** Starts etcd with these members, also behind a fence. Its clients stay fenced. */
    void start(List<String> initialCluster, RunContext run);

    /** {@return why etcd does not come up; empty as long as it may} */
    Optional<String> failure();

    /** Takes back the settings that only the join needs. */
    default void removeSettings() {}

    /** Lets etcd's clients start again. */
    void unfence();

    /** {@return the units that must start at each boot once the member votes} */
    default List<String> bootUnits() {
      return List.of();
    }
  }
}
