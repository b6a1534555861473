package io.clusterrecovery.backup.internal.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a segment says of itself before its encrypted changes. {@link SegmentName} explains time,
 * revision and {@code whole}.
 *
 * @param previous the SHA-256 of its predecessor's header, or of the backup's file
 * @param lastChanges the fingerprint of the last revision's changes, by which a follower recognises
 *     the history; empty if the chain has had no change yet
 * @param encryptionKeys the API server's keys that the backup is known to hold, as {@code
 *     PROVIDER:KEY}
 */
public record SegmentHeader(
    BackupName backup,
    String previous,
    Instant time,
    long revision,
    long raftIndex,
    boolean whole,
    String lastChanges,
    Set<String> encryptionKeys) {
  private static final String FORMAT = "cluster-recovery-segment";

  String text() {
    return String.join(
        "\n",
        FORMAT + ": 1",
        "backup: " + backup,
        "previous: " + previous,
        "time: " + time,
        "revision: " + revision,
        "raft-index: " + raftIndex,
        "whole: " + whole,
        "last-changes: " + lastChanges,
        "encryption-keys: "
            + encryptionKeys.stream()
                .sorted()
                .map(key -> URLEncoder.encode(key, UTF_8))
                .collect(Collectors.joining(" ")),
        "");
  }

  /** Throws an {@link IllegalArgumentException} if a value is not valid. */
  static SegmentHeader of(UnaryOperator<String> value) {
    if (!value.apply(FORMAT).equals("1")) {
      throw new IllegalArgumentException(
          "it has another format than 1, so it may be from a newer release");
    }
    try {
      return new SegmentHeader(
          BackupName.parse(value.apply("backup"))
              .orElseThrow(() -> new IllegalArgumentException("it names no backup")),
          value.apply("previous"),
          Instant.parse(value.apply("time")),
          Long.parseLong(value.apply("revision")),
          Long.parseLong(value.apply("raft-index")),
          value.apply("whole").equals("true"),
          value.apply("last-changes"),
          Stream.of(value.apply("encryption-keys").split(" ", -1))
              .filter(key -> !key.isEmpty())
              .map(key -> URLDecoder.decode(key, UTF_8))
              .collect(Collectors.toUnmodifiableSet()));
    } catch (DateTimeParseException | NumberFormatException e) {
      throw new IllegalArgumentException("its time or one of its numbers is not valid", e);
    }
  }
}
