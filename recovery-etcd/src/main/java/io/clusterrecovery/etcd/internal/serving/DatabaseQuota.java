package io.clusterrecovery.etcd.internal.serving;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.HostScripts;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How large the database of a host's etcd may become: {@code --quota-backend-bytes}. At that size
 * etcd raises the alarm NOSPACE, and takes no writes any more.
 *
 * @param bytes the quota
 * @param set whether somebody has set it; else it is etcd's default
 */
public record DatabaseQuota(long bytes, boolean set) {
  /** etcd's {@code DefaultQuotaBytes} ({@code server/storage/quota.go}). */
  public static final DatabaseQuota OF_ETCD = new DatabaseQuota(2L << 30, false);

  /** etcd takes requests of up to 1.5 MiB, and counts the request before it looks at the quota. */
  private static final long LARGEST_REQUEST = 2L << 20;

  /** The most that etcd's documentation suggests. */
  private static final long LARGE = 8L << 30;

  /**
   * Prints each quota that a running etcd has, or that a manifest, a unit or a file of settings
   * gives; then {@code etcd} if there is any of these. A restored etcd starts by the files, which
   * may have been changed since the running one was started.
   */
  private static final String SCRIPT = HostScripts.load(DatabaseQuota.class, "quota.sh");

  /** {@return the quota on a host; empty if no etcd is set up there, as far as its files tell} */
  public static Optional<DatabaseQuota> of(RemoteHost host) {
    return among(runScript(host, "reading etcd's quota", SCRIPT).out());
  }

  /** {@return the quota that a value of the flag gives; empty if the value is no number} */
  public static Optional<DatabaseQuota> ofFlag(Optional<String> value) {
    String number = value.orElse("0").strip();
    return number.matches("-?\\d{1,18}") ? among(number) : Optional.empty();
  }

  /** {@return the flag that gives an etcd this quota} A negative value switches the quota off. */
  public String flag() {
    return "--quota-backend-bytes=" + (bytes == Long.MAX_VALUE ? -1 : bytes);
  }

  /** {@return whether a database of that size leaves no room for etcd's largest request} */
  public boolean isFilledBy(long databaseBytes) {
    return databaseBytes + LARGEST_REQUEST >= bytes;
  }

  /** {@return a quota that is enough for a database of that size} */
  public static long enoughFor(long databaseBytes) {
    return Math.max(LARGE, databaseBytes / 4 * 5);
  }

  /** Of several the largest counts: a restore must not be refused for another etcd's quota. */
  static Optional<DatabaseQuota> among(String found) {
    List<String> lines = found.lines().toList();
    return lines.stream()
        .filter(line -> line.matches("-?\\d{1,18}"))
        .map(Long::parseLong)
        .filter(bytes -> bytes != 0)
        .map(bytes -> bytes < 0 ? Long.MAX_VALUE : bytes)
        .max(Comparator.naturalOrder())
        .map(bytes -> new DatabaseQuota(bytes, true))
        .or(() -> lines.isEmpty() ? Optional.empty() : Optional.of(OF_ETCD));
  }

  @Override
  public String toString() {
    if (bytes == Long.MAX_VALUE) {
      return "unlimited";
    }
    return (bytes >> 20) + " MiB" + (set ? "" : ", etcd's default");
  }
}
