package io.clusterrecovery.etcd.internal.health;

import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.internal.shared.HostScripts;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The telling lines of etcd's log, the newest last. The phrases are those of etcd ({@code
 * server/etcdserver/bootstrap.go}, {@code server/storage/wal}), of raft and of bbolt.
 */
public record EtcdLog(List<Line> lines) {
  public static final EtcdLog EMPTY = new EtcdLog(List.of());

  /** Defines the shell function {@code telling}, whose output {@link #parse} reads. */
  public static final String FILTER = HostScripts.load(EtcdLog.class, "etcd-log.sh");

  private static final int LONGEST_MESSAGE = 200;
  private static final Duration RECENT = Duration.ofMinutes(5);
  private static final String SLOW = "slow fdatasync";

  /** The journal's {@code short-unix}, or the format of the kubelet's files. */
  private static final Pattern STAMPED =
      Pattern.compile("(?:(\\d{1,12})\\.\\d+ \\S+ \\S+:|(\\d{4}-\\S+) std(?:out|err) [FP]) (.*)");

  private static final Pattern STARTED =
      Pattern.compile("ready to serve client|starting a new election|elected leader");
  private static final Pattern FATAL =
      Pattern.compile("^panic: |^fatal error|\"level\":\"(panic|fatal)\"| C \\| |fault address");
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

  /** One line, at a time by the host's clock. */
  public record Line(Instant at, String text) {
    /** {@return message and error of a line in JSON, or else the line; shortened} */
    public String message() {
      String message =
          Stream.of("msg", "error").flatMap(this::field).collect(Collectors.joining(": "));
      String shown = message.isEmpty() ? text.strip() : message;
      return shown.length() > LONGEST_MESSAGE ? shown.substring(0, LONGEST_MESSAGE) + "…" : shown;
    }

    /** {@return the damage that the line proves} */
    public Optional<MemberHealth.Data> damage() {
      if (OUT_OF_STEP.matcher(text).find()) {
        return Optional.of(MemberHealth.Data.OUT_OF_STEP);
      }
      if (LOG_DAMAGED.matcher(text).find()) {
        return Optional.of(MemberHealth.Data.LOG_DAMAGED);
      }
      return Optional.of(MemberHealth.Data.DATABASE_DAMAGED)
          .filter(damage -> DATABASE_DAMAGED.matcher(text).find());
    }

    private Stream<String> field(String name) {
      return Pattern.compile("\"" + name + "\":\"((?:[^\"\\\\]++|\\\\.)*+)")
          .matcher(text)
          .results()
          .limit(1)
          .map(found -> found.group(1).replace("\\\"", "'"));
    }
  }

  /** Reads what {@link #FILTER} has printed, without its prefix. */
  public static EtcdLog parse(List<String> printed) {
    return new EtcdLog(printed.stream().flatMap(EtcdLog::line).toList());
  }

  private static Stream<Line> line(String printed) {
    Matcher stamped = STAMPED.matcher(printed);
    if (!stamped.matches()) {
      return Stream.empty();
    }
    try {
      Instant at =
          stamped.group(1) == null
              ? OffsetDateTime.parse(stamped.group(2)).toInstant()
              : Instant.ofEpochSecond(Long.parseLong(stamped.group(1)));
      return Stream.of(new Line(at, stamped.group(3)));
    } catch (DateTimeParseException e) {
      return Stream.empty();
    }
  }

  /**
   * {@return the line that etcd has ended with, unless it has started well since} One crash can log
   * several lines; one that proves damage counts most.
   */
  public Optional<Line> fatal() {
    List<Line> since = new ArrayList<>();
    for (Line line : lines) {
      if (FATAL.matcher(line.text()).find()) {
        since.add(line);
      } else if (STARTED.matcher(line.text()).find()) {
        since.clear();
      }
    }
    return since.stream()
        .reduce(
            (earlier, later) ->
                later.damage().isEmpty()
                        && earlier.damage().isPresent()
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
