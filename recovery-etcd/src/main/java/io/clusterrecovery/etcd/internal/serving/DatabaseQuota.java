package io.clusterrecovery.etcd.internal.serving;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The size limit of a host's etcd database: {@code --quota-backend-bytes}. At that size etcd raises
 * the alarm NOSPACE, and takes no writes any more.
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

  /** The name of the setting. */
  public static final String SETTING = "quota-backend-bytes";

  /**
   * {@return the largest quota on a host} Empty if no etcd is set up there, or its settings are
   * unknown.
   */
  public static Optional<DatabaseQuota> of(RemoteHost host) {
    return among(EtcdInstance.on(host, Optional.empty()));
  }

  /**
   * {@return the quota that one of these instances will start with} Its unit or manifest may have
   * changed since its start, so a process counts only where they do not tell.
   */
  public static Optional<DatabaseQuota> among(List<EtcdInstance> all) {
    return largest(all.stream().filter(etcd -> !etcd.invocation().runs()))
        .or(() -> largest(all.stream()));
  }

  /** A restore must not be refused for another etcd's quota. */
  private static Optional<DatabaseQuota> largest(Stream<EtcdInstance> instances) {
    return instances
        .filter(etcd -> etcd.knows(SETTING))
        .flatMap(etcd -> ofFlag(etcd.settings().value(SETTING)).stream())
        .max(Comparator.comparingLong(DatabaseQuota::bytes));
  }

  /** {@return the quota that a value of the flag gives; empty if the value is no number} */
  public static Optional<DatabaseQuota> ofFlag(Optional<String> value) {
    String number = value.orElse("0").strip();
    if (!number.matches("-?\\d{1,18}")) {
      return Optional.empty();
    }
    long bytes = Long.parseLong(number);
    return Optional.of(
        bytes == 0 ? OF_ETCD : new DatabaseQuota(bytes < 0 ? Long.MAX_VALUE : bytes, true));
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

  @Override
  public String toString() {
    if (bytes == Long.MAX_VALUE) {
      return "unlimited";
    }
    return (bytes >> 20) + " MiB" + (set ? "" : ", etcd's default");
  }
}
