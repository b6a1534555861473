package io.clusterrecovery.etcd;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.internal.rehearsal.BroughtPrograms;
import io.clusterrecovery.etcd.internal.rehearsal.RehearsalChanges;
import io.clusterrecovery.etcd.internal.rehearsal.RehearsalExecution;
import io.clusterrecovery.etcd.internal.rehearsal.RehearsalObservation;
import io.clusterrecovery.etcd.internal.serving.ServingRules;
import io.clusterrecovery.etcd.internal.snapshot.InspectedSnapshot;
import io.clusterrecovery.etcd.internal.snapshot.SnapshotFacts;
import io.clusterrecovery.etcd.internal.snapshot.SnapshotInspection;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.host.ForbiddenTunnels;
import io.clusterrecovery.internal.shared.host.HostPrograms;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Proves that a snapshot can be restored, before you need it: restores it into a temporary
 * directory on a host, and starts an etcd with that data there.
 *
 * <ol>
 *   <li>Inspects the snapshot, and checks that the host has enough space, a restore tool and an
 *       etcd program. The program may be in the PATH, or belong to an etcd that runs there, also in
 *       a container.
 *   <li>Deletes the files of an earlier rehearsal that was killed. Its copy of the snapshot is used
 *       again.
 *   <li>Copies the snapshot to {@code /var/lib/cluster-recovery/rehearsal}, digest compared, and
 *       restores it there.
 *   <li>Starts etcd with that data under another name, on two free ports of the loopback address.
 *       This etcd accepts only the certificate of this rehearsal.
 *   <li>Reads with quorum, compares revision and number of keys with the inspection, and writes a
 *       test key. This etcd has the quota of the host's own one.
 *   <li>Stops that etcd and deletes the directory, also after a failure.
 * </ol>
 *
 * <p>The host's own etcd is not touched: neither its ports, its data, nor its unit or manifest. It
 * shares processor, disk and memory with the rehearsal, which takes about as much memory as an etcd
 * with that data does. If the connection breaks, etcd ends by itself after 15 minutes, and the next
 * rehearsal removes the rest.
 *
 * <p>Run only one rehearsal at a time on a host: a second one deletes the files of the first, and
 * the first one fails. Immutable and thread-safe; safe to run again.
 */
public final class SnapshotRehearsal implements RecoveryStep<RehearsalResult> {
  private final Builder settings;

  private SnapshotRehearsal(Builder settings) {
    this.settings = settings;
  }

  /**
   * Starts a rehearsal.
   *
   * @param host where to rehearse; who made it closes it
   */
  public static Builder on(RemoteHost host) {
    return new Builder(host);
  }

  /**
   * Rehearses the restore now, without a journal, and without a deadline except the limits of the
   * waits.
   *
   * @throws RefusedException if the snapshot is damaged, or the host has too little space or no
   *     restore tool or etcd; nothing was changed
   * @throws StepFailedException if the restore tool or etcd fails, or if etcd does not serve the
   *     data that was inspected; the files on the host are deleted, if that is possible
   * @throws TimedOutException if etcd does not answer in time; the files on the host are deleted
   *     likewise
   */
  public RehearsalResult rehearse() {
    return RunContext.standalone().carryOut(this);
  }

  @Override
  public String operation() {
    return "rehearse a restore";
  }

  @Override
  public Prepared<RehearsalResult> prepare(RunContext run) {
    RemoteHost host = settings.host;
    Plan.Builder plan =
        Plan.of(operation(), PrivateFolder.origin(settings.snapshot()) + " on " + host.name());
    host.forced().forEach(plan::forced);
    if (settings.disarmingNoSpace) {
      plan.forced(Setting.DISARM_NO_SPACE.toString());
    }
    InspectedSnapshot inspected = SnapshotInspection.of(settings.snapshot(), hashed -> {});
    Snapshot snapshot = inspected.snapshot();
    run.atEnd(snapshot::release);
    Optional<Refusal> lacking = HostPrograms.refusal(host);
    if (lacking.isPresent()) {
      throw new RefusedException(List.of(lacking.get()));
    }
    // The run chooses a free port, so the host has to allow a tunnel to any.
    ForbiddenTunnels.probe(host, "127.0.0.1", 1).ifPresent(plan::refuse);
    RehearsalObservation look = RehearsalObservation.at(host);
    RehearsalChanges changes = new RehearsalChanges(host.name());
    SnapshotFacts.tell(inspected, plan);
    look.tell(settings.brought(), plan);
    look.refusals(labelOf(host), snapshot, settings.brought()).forEach(plan::refuse);
    ServingRules serving = new ServingRules("The snapshot", inspected.serving());
    serving.alarms(settings.disarmingNoSpace).forEach(plan::refuse);
    look.quota().flatMap(quota -> serving.full(quota, labelOf(host))).ifPresent(plan::refuse);
    changes.planned(look, settings.brought()).forEach(plan::change);
    return new Prepared<>(
        plan.build(),
        acting ->
            new RehearsalExecution(
                    host, snapshot, look, settings.brought(), settings.disarmingNoSpace, acting)
                .result(limit()));
  }

  private Duration limit() {
    return settings.healthyLimit == null ? Builder.DEFAULT_HEALTHY_LIMIT : settings.healthyLimit;
  }

  @Override
  public String toString() {
    return "SnapshotRehearsal[%s on %s]".formatted(settings.snapshot(), labelOf(settings.host));
  }

  /** Collects the settings; each can be set once. Not thread-safe. */
  public static final class Builder {
    private static final Duration DEFAULT_HEALTHY_LIMIT = Duration.ofMinutes(5);

    private final RemoteHost host;
    private @Nullable Path snapshot;
    private @Nullable Path tools;
    private @Nullable Path server;
    private @Nullable Duration healthyLimit;
    private boolean disarmingNoSpace;

    private Builder(RemoteHost host) {
      this.host = requireNonNull(host, "host");
    }

    /** Sets the snapshot file on this machine. */
    public Builder fromSnapshot(Path file) {
      this.snapshot = SetOnce.value("fromSnapshot", this.snapshot, file);
      return this;
    }

    /**
     * Sets an {@code etcdutl} that the SDK uploads, for hosts without one, and deletes afterwards.
     *
     * @param etcdutl the program on this machine, for the host's system
     */
    public Builder tools(Path etcdutl) {
      this.tools = SetOnce.value("tools", this.tools, etcdutl);
      return this;
    }

    /**
     * Sets an {@code etcd} that the SDK uploads, for hosts without one or to try another version,
     * and deletes afterwards.
     *
     * @param etcd the program on this machine, for the host's system
     */
    public Builder server(Path etcd) {
      this.server = SetOnce.value("server", this.server, etcd);
      return this;
    }

    /**
     * Disarms etcd's alarm NOSPACE in the rehearsal, as {@link
     * QuorumRestorerBuilder#disarmNoSpaceAlarm} does in a restore. Shown in plan and report.
     */
    public Builder disarmNoSpaceAlarm() {
      this.disarmingNoSpace = true;
      return this;
    }

    /** Sets how long etcd may take until it answers, more than zero; 5 minutes by default. */
    public Builder healthyLimit(Duration limit) {
      Duration given = Limits.positive("healthyLimit", limit);
      this.healthyLimit = SetOnce.value("healthyLimit", this.healthyLimit, given);
      return this;
    }

    /**
     * {@return the operation} Checks every setting, without I/O.
     *
     * @throws IllegalStateException if the snapshot is missing
     */
    public SnapshotRehearsal build() {
      SetOnce.required("fromSnapshot(file)", snapshot);
      Builder copy = new Builder(host);
      copy.snapshot = snapshot;
      copy.tools = tools;
      copy.server = server;
      copy.healthyLimit = healthyLimit;
      copy.disarmingNoSpace = disarmingNoSpace;
      return new SnapshotRehearsal(copy);
    }

    private Path snapshot() {
      return requireNonNull(snapshot);
    }

    private BroughtPrograms brought() {
      return new BroughtPrograms(Optional.ofNullable(tools), Optional.ofNullable(server));
    }

    @Override
    public String toString() {
      return "SnapshotRehearsal on " + host.name() + ", not built yet";
    }
  }
}
