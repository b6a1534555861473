package io.clusterrecovery.etcd.internal.shared;

import io.clusterrecovery.Clock;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Optional;

/**
 * The newest restore that a host has on record, for the operations that follow it.
 *
 * @param begun the start of its run. An API server can take requests before the verification
 */
public record LastRestore(Instant begun, Instant verified) {
  /** An older one is of another outage, or nobody relies on it any more. */
  private static final Duration LASTS = Duration.ofDays(1);

  /** {@return that restore, if it was verified within a day} Changes nothing. */
  public static Optional<LastRestore> on(RemoteHost host, Clock clock) {
    return RestoreRecord.readAll(host).stream()
        .max(Comparator.comparing(RestoreRecord::verified))
        .filter(record -> record.verified().plus(LASTS).isAfter(clock.now()))
        .map(record -> new LastRestore(findStart(record), record.verified()));
  }

  /** A run's id begins with its time, unless the caller has chosen the id. */
  private static Instant findStart(RestoreRecord record) {
    try {
      Instant start =
          Instant.from(
              DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss")
                  .withZone(ZoneOffset.UTC)
                  .parse(record.run(), new ParsePosition(0)));
      return start.isBefore(record.verified()) && start.plus(LASTS).isAfter(record.verified())
          ? start
          : record.verified();
    } catch (DateTimeException chosen) {
      return record.verified();
    }
  }
}
