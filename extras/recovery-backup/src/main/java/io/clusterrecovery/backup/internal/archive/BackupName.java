package io.clusterrecovery.backup.internal.archive;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a backup in a store. age has no readable metadata, so the name has some.
 *
 * @param cluster the beginning of the cluster's UID
 */
public record BackupName(String cluster, Instant time, long revision) {
  /** The end of each backup's name. */
  public static final String SUFFIX = ".tar.zst.age";

  /** The suffix that a signature file adds to the backup's name. */
  public static final String SIGNATURE = ".sig";

  private static final int CLUSTER_LENGTH = 8;
  static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern FORM =
      Pattern.compile(
          "([a-z0-9-]{1,8})-(\\d{8}T\\d{6}Z)-r(0|[1-9]\\d{0,17})" + Pattern.quote(SUFFIX));

  /** {@return the name of a backup of the cluster with that UID} */
  public static BackupName of(String clusterUid, Instant time, long revision) {
    return new BackupName(
        clusterUid.substring(0, Math.min(CLUSTER_LENGTH, clusterUid.length())), time, revision);
  }

  /** {@return the parts of a name; empty if no backup has such a name} */
  public static Optional<BackupName> parse(String name) {
    Matcher parts = FORM.matcher(name);
    try {
      return parts.matches()
          ? Optional.of(
                  new BackupName(
                      parts.group(1),
                      TIME.parse(parts.group(2), Instant::from),
                      Long.parseLong(parts.group(3))))
              .filter(parsed -> parsed.toString().equals(name))
          : Optional.empty();
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /** {@return whether the name fits the cluster with that UID} Only the signature proves it. */
  public boolean fits(String clusterUid) {
    return equals(of(clusterUid, time, revision));
  }

  /** {@return the name or path of a backup, given that of the backup or of its signature file} */
  public static String withoutSignature(String file) {
    return file.replaceFirst(Pattern.quote(SIGNATURE) + "$", "");
  }

  @Override
  public String toString() {
    return "%s-%s-r%s%s".formatted(cluster, TIME.format(time), revision, SUFFIX);
  }
}
