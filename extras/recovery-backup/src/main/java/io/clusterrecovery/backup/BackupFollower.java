package io.clusterrecovery.backup;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.Envelope;
import io.clusterrecovery.backup.internal.archive.SigningKey;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Saves etcd's changes beside the newest backup, so that a restore loses seconds and not a day.
 *
 * <ol>
 *   <li>Finds the end of the newest backup's saved changes, and watches etcd from there. It changes
 *       to another member if one fails.
 *   <li>In each period, asks for etcd's revision with quorum, and writes the changes up to it as
 *       one encrypted and signed segment.
 *   <li>Takes a full backup if the chain cannot go on: after a compaction beyond its end, a
 *       restore, a change of members or of the masters' keys, or a gap; and if it has grown too
 *       long.
 * </ol>
 *
 * <pre>{@code
 * ClusterBackups.of(cluster).follower().onStatus(statuses::add).build().follow();
 * }</pre>
 *
 * <p>It keeps no state outside the store, and changes nothing on the masters. Immutable and
 * thread-safe.
 *
 * <p>It looks each minute for a newer backup, and for a missing segment. If a new backup still
 * lacks an encryption key, it tries again every five minutes. A master that has just gone silent
 * can hold a full backup up for two minutes. Times are those of this machine's clock, and a
 * backup's own snapshot can be a few seconds younger than its name says.
 */
public final class BackupFollower {
  private static final Duration USUAL_PERIOD = Duration.ofSeconds(5);
  private static final Duration SHORTEST_PERIOD = Duration.ofSeconds(1);
  private static final Duration LONGEST_PERIOD = Duration.ofMinutes(1);

  private final ClusterBackups backups;
  private final Duration period;
  private final Consumer<Status> listener;

  /**
   * How a follower stands.
   *
   * @param cluster the site's cluster UID
   * @param saved the newest point in the store; empty until the follower has found one
   * @param problem why it has saved nothing since; it goes on trying
   */
  public record Status(String cluster, Optional<RestorePoint> saved, Optional<Refusal> problem) {
    /** {@return the status in Prometheus's text format} */
    public String toMetrics() {
      return gauge(
              "saved_timestamp_seconds",
              "Each change before this time is saved.",
              saved.map(point -> point.time().getEpochSecond()).orElse(0L))
          + gauge(
              "saved_revision",
              "The last revision of etcd that is saved.",
              saved.map(RestorePoint::revision).orElse(0L))
          + gauge("failing", "Whether the last attempt has failed.", problem.isPresent() ? 1 : 0);
    }

    private String gauge(String name, String help, long value) {
      return "# HELP %1$s %2$s\n# TYPE %1$s gauge\n%1$s{cluster_uid=\"%3$s\"} %4$s\n"
          .formatted("cluster_recovery_follow_" + name, help, cluster, value);
    }
  }

  private BackupFollower(Builder settings) {
    this.backups = settings.backups;
    this.period = Objects.requireNonNullElse(settings.period, USUAL_PERIOD);
    this.listener = Objects.requireNonNullElse(settings.listener, _ -> {});
  }

  /**
   * Follows until this thread is interrupted, and then returns with the interrupt still set. A
   * failure of etcd, a master or the store does not end it: see {@link Status#problem()}.
   *
   * @throws RefusedException at once, if the site lacks a key or a pin
   */
  public void follow() {
    follow(RunContext.standalone());
  }

  /**
   * Follows as {@link #follow()} does, and tells the run's listener of each change of its state.
   */
  public void follow(RunContext run) {
    Envelope.requireZstd();
    SigningKey key = backups.taker().requireKeys();
    if (backups.settings().trust().clusterUid().isEmpty()) {
      // Its refusal has the value to add.
      var _ = MasterSurvey.of(backups, key);
    }
    new Following(backups, key, period, listener, run).follow();
  }

  @Override
  public String toString() {
    return "BackupFollower[%s, every %s s]".formatted(backups, period.toSeconds());
  }

  /** Collects the settings; each can be given once. Not thread-safe. */
  public static final class Builder {
    private final ClusterBackups backups;
    private @Nullable Duration period;
    private @Nullable Consumer<Status> listener;

    Builder(ClusterBackups backups) {
      this.backups = backups;
    }

    /** Sets how often changes are saved, from a second to a minute; by default every 5 seconds. */
    public Builder every(Duration period) {
      if (period.compareTo(SHORTEST_PERIOD) < 0 || period.compareTo(LONGEST_PERIOD) > 0) {
        throw new IllegalArgumentException("a follower's period is from 1 to 60 seconds");
      }
      this.period = SetOnce.value("every", this.period, period);
      return this;
    }

    /** Sets who hears of each saved point and each failure. The follower waits for that call. */
    public Builder onStatus(Consumer<Status> listener) {
      this.listener = SetOnce.value("onStatus", this.listener, listener);
      return this;
    }

    /** {@return the follower} Does no I/O. */
    public BackupFollower build() {
      return new BackupFollower(this);
    }

    @Override
    public String toString() {
      return "BackupFollower, not built yet";
    }
  }
}
