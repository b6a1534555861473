package io.clusterrecovery.backup;

import io.clusterrecovery.Printable;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a backup's verification.
 *
 * @param cluster the site's cluster UID
 * @param at when the check began
 * @param wanted the level that the check was asked for
 * @param proven the highest level that holds, each lower one included
 * @param backup the one that was checked; empty if none was found
 * @param point the moment that was checked, once the backup's saved changes have been read
 * @param gaps what a recovery needs, and the backup does not hold; known from level {@code WHOLE}
 *     on
 * @param problem why the next level does not hold; empty if the wanted one does
 */
public record BackupVerdict(
    String cluster,
    Instant at,
    Level wanted,
    Level proven,
    Optional<Backup> backup,
    Optional<RestorePoint> point,
    List<String> gaps,
    Optional<Refusal> problem) {
  private static final String METRIC = "cluster_recovery_backup_";

  /** The depth to which a backup is verified. */
  public enum Level {
    /** Nothing is proven. */
    NONE("nothing is proven"),
    /** Without a key: the backup is there, young, signed, and unchanged. */
    STORED("it is there, young, signed and unchanged; it was not decrypted"),
    /**
     * With a key: each file matches its digest, and the snapshot is undamaged. Its UID is the
     * pinned one, unless namespaces are encrypted.
     */
    WHOLE("it decrypts, is whole and signed for this cluster; no etcd has served it"),
    /** A scratch etcd has served the snapshot. */
    SERVED("it is whole and signed for this cluster, and a scratch etcd has served it");

    private final String words;

    Level(String words) {
      this.words = words;
    }

    /** {@return what this level says of a backup} */
    public String phrase() {
      return words;
    }
  }

  /** Copies the list. */
  public BackupVerdict {
    gaps = List.copyOf(gaps);
  }

  /** {@return the point, if saved changes lead to it} */
  public Optional<RestorePoint> pointAfterBackup() {
    return point.filter(
        moment -> backup.stream().anyMatch(base -> moment.time().isAfter(base.time())));
  }

  /** {@return whether the wanted level holds} */
  public boolean holds() {
    return problem.isEmpty();
  }

  /**
   * {@return whether the check could not be finished, so that the backup may be good or bad} The
   * store, the temporary folder or the host of the scratch etcd has failed.
   */
  public boolean isUndecided() {
    return problem
        .filter(why ->
            switch (why.code()) {
              case CLOUD_UNREACHABLE,
                  CLOUD_BUSY,
                  CLOUD_ACCESS_DENIED,
                  CLOUD_CREDENTIALS_EXPIRED,
                  CLOUD_REQUEST_INVALID,
                  FILE_UNREADABLE,
                  FILE_UNWRITABLE,
                  DISK_FULL,
                  READ_ONLY,
                  TOOL_MISSING,
                  HOST_UNREACHABLE,
                  JUMP_HOST_UNREACHABLE,
                  HOST_ACCESS_DENIED,
                  HOST_KEY_UNKNOWN,
                  HOST_KEY_CHANGED,
                  HOST_KEY_REVOKED,
                  HOST_CERTIFICATE_REJECTED,
                  HOST_LOCKED,
                  CONNECTION_LOST,
                  TUNNEL_REFUSED ->
                  true;
              // S3 refuses a listing that was signed at the wrong time.
              case CLOCK_SKEW -> backup.isEmpty();
              default -> false;
            })
        .isPresent();
  }

  /**
   * {@return this verdict}
   *
   * @throws RefusedException if the wanted level does not hold
   */
  public BackupVerdict orThrow() {
    problem.ifPresent(why -> {
      throw new RefusedException(why, null);
    });
    return this;
  }

  /**
   * {@return the verdict in Prometheus's text format} The figures of the backup are left out if its
   * origin is not proven.
   */
  public String toMetrics() {
    StringBuilder text = new StringBuilder();
    gauge(text, "verified", "Whether the wanted level holds.", holds() ? 1 : 0);
    gauge(text, "undecided", "Whether the check could not be finished.", isUndecided() ? 1 : 0);
    gauge(
        text,
        "proven_level",
        "0 none, 1 stored, 2 whole, 3 served.",
        List.of(Level.values()).indexOf(proven));
    gauge(text, "check_timestamp_seconds", "When the check began.", at.getEpochSecond());
    backup
        .filter(found -> found.problem().isEmpty())
        .ifPresent(found -> {
          gauge(
              text,
              "taken_timestamp_seconds",
              "When the backup was taken.",
              found.time().getEpochSecond());
          gauge(text, "size_bytes", "The length of the encrypted backup.", found.length());
          gauge(text, "revision", "The revision of etcd in the backup.", found.revision());
          gauge(
              text,
              "gaps",
              "How many things a recovery needs that the backup does not hold.",
              Math.max(found.gaps(), gaps.size()));
        });
    return text.toString();
  }

  /** The level is a label, so that checks with and without a key can export side by side. */
  private void gauge(StringBuilder text, String name, String help, long value) {
    String uid = cluster.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    text.append(
        "# HELP %1$s %2$s\n# TYPE %1$s gauge\n%1$s{cluster_uid=\"%3$s\",wanted=\"%4$s\"} %5$s\n"
            .formatted(METRIC + name, help, uid, wanted.name().toLowerCase(Locale.ROOT), value));
  }

  @Override
  public String toString() {
    return Printable.lines(
        Stream.of(
                Stream.of(
                    "%s, level %s: %s"
                        .formatted(
                            holds() ? "VERIFIED" : isUndecided() ? "UNDECIDED" : "FAILED",
                            proven,
                            proven.phrase())),
                backup.stream().map(Backup::toString),
                pointAfterBackup().stream()
                    .map(moment -> "with its changes up to " + moment.time()),
                gaps.stream(),
                problem.stream()
                    .flatMap(
                        why -> Stream.of(why.code() + ": " + why.found(), "Next: " + why.next())))
            .flatMap(lines -> lines)
            .collect(Collectors.joining("\n  ")));
  }
}
