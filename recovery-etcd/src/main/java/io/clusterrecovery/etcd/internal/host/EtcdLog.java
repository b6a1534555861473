package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The telling lines of etcd's log, the newest last. The phrases are those of etcd ({@code
 * server/etcdserver/bootstrap.go}, {@code server/storage/wal}), of raft and of bbolt.
 */
public record EtcdLog(List<LogLine> lines) {
  public static final EtcdLog EMPTY = new EtcdLog(List.of());

  /** Defines the shell function {@code telling}, whose output {@link #parse} reads. */
  public static final String FILTER = HostScripts.load(EtcdLog.class, "etcd-log.sh");

  private static final Duration RECENT = Duration.ofMinutes(5);
  private static final String SLOW = "slow fdatasync";

  private static final Pattern STARTED =
      Pattern.compile("ready to serve client|starting a new election|elected leader");
  private static final Pattern FATAL =
      Pattern.compile(
          "^panic: |^fatal error|\"level\":\"(panic|fatal)\"| C \\| |error verifying flags|fault address");
  private static final Pattern OUT_OF_STEP =
      Pattern.compile(
          "failed to recover v3 backend|recovering backend from snapshot|snapshot file doesn't exist"
              + "|(tocommit|state\\.commit).{1,25} is out of range");
  private static final Pattern LOG_DAMAGED =
      Pattern.compile(
          "wal(pb)?: (crc mismatch|file not found|snapshot not found|max entry size|slice bounds"
              + "|conflicting metadata)|cannot be repaired|failed to repair WAL");
  private static final Pattern DATABASE_DAMAGED =
      Pattern.compile(
          "freepages: failed|invalid database|checksum error|file size too small|Page expected to be"
              + "|invalid page type|unexpected type/flags|page \\d+ already freed|fault address");

  /** {@return the damage that a line proves} */
  public static Optional<MemberHealth.Data> damage(LogLine line) {
    String text = line.text();
    if (OUT_OF_STEP.matcher(text).find()) {
      return Optional.of(MemberHealth.Data.OUT_OF_STEP);
    }
    if (LOG_DAMAGED.matcher(text).find()) {
      return Optional.of(MemberHealth.Data.LOG_DAMAGED);
    }
    return Optional.of(MemberHealth.Data.DATABASE_DAMAGED)
        .filter(damage -> DATABASE_DAMAGED.matcher(text).find());
  }

  /** Reads what {@link #FILTER} has printed, without its prefix. */
  public static EtcdLog parse(List<String> printed) {
    return new EtcdLog(LogLine.parse(printed));
  }

  /**
   * {@return the line that etcd has ended with, unless it has started well since} One crash can log
   * several lines; one that proves damage counts most.
   */
  public Optional<LogLine> fatal() {
    List<LogLine> since = new ArrayList<>();
    for (LogLine line : lines) {
      if (FATAL.matcher(line.text()).find()) {
        since.add(line);
      } else if (STARTED.matcher(line.text()).find()) {
        since.clear();
      }
    }
    return since.stream()
        .reduce((earlier, later) ->
            damage(later).isEmpty()
                    && damage(earlier).isPresent()
                    && !later.at().isAfter(earlier.at().plusSeconds(1))
                ? earlier
                : later);
  }

  /** {@return how often etcd has logged a write of over a second in the last five minutes} */
  public long slowWrites(Instant now) {
    return lines.stream()
        .filter(line -> line.text().contains(SLOW) && line.at().isAfter(now.minus(RECENT)))
        .count();
  }
}
