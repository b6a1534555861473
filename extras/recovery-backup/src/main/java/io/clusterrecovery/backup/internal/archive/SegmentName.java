package io.clusterrecovery.backup.internal.archive;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a segment in a store. It has all that makes a chain, so a listing reads no segment.
 * Names sort by cluster and time. Only the segment's signature proves one.
 *
 * @param time when etcd was asked for its revision, rounded up; no change in it is later
 * @param revision the last one in it
 * @param whole whether it reaches the revision that etcd had then, and so is a point to restore
 * @param id the beginning of its digest
 * @param previous that of its predecessor, or of the backup's file
 */
public record SegmentName(
    BackupName backup, Instant time, long revision, boolean whole, String id, String previous) {
  private static final int ID_LENGTH = 12;
  private static final String MOMENT = "(\\d{8}T\\d{6}Z)-r(0|[1-9]\\d{0,17})";
  private static final Pattern FORM =
      Pattern.compile(
          "([a-z0-9-]{1,8})-"
              + MOMENT
              + "\\.([0-9a-f]{12})-after-([0-9a-f]{12})\\.on-"
              + MOMENT
              + "\\.(point|part)");

  /** {@return the id for a digest} */
  public static String idOf(String sha256) {
    return sha256.substring(0, Math.min(ID_LENGTH, sha256.length()));
  }

  /** {@return a text that sorts before the names of all segments of that backup} */
  public static String firstOn(BackupName backup) {
    return backup.cluster() + "-" + BackupName.TIME.format(backup.time());
  }

  /** {@return the parts of a name; empty if no segment has such a name} */
  public static Optional<SegmentName> parse(String name) {
    Matcher parts = FORM.matcher(name);
    try {
      return parts.matches()
          ? Optional.of(
                  new SegmentName(
                      new BackupName(
                          parts.group(1), time(parts.group(6)), Long.parseLong(parts.group(7))),
                      time(parts.group(2)),
                      Long.parseLong(parts.group(3)),
                      parts.group(8).equals("point"),
                      parts.group(4),
                      parts.group(5)))
              .filter(parsed -> parsed.toString().equals(name))
          : Optional.empty();
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  private static Instant time(String text) {
    return BackupName.TIME.parse(text, Instant::from);
  }

  @Override
  public String toString() {
    return backup.cluster()
        + "-"
        + moment(time, revision)
        + "."
        + id
        + "-after-"
        + previous
        + ".on-"
        + moment(backup.time(), backup.revision())
        + (whole ? ".point" : ".part");
  }

  private static String moment(Instant time, long revision) {
    return BackupName.TIME.format(time) + "-r" + revision;
  }
}
