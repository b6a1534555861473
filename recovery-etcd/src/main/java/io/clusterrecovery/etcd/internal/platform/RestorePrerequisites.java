package io.clusterrecovery.etcd.internal.platform;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.List;

/** Checks that a host has a data directory, enough disk space and a tool for a restore. */
public final class RestorePrerequisites {
  private static final long MARGIN = 128L << 20;

  private RestorePrerequisites() {}

  public static List<Refusal> refusals(String host, HostFacts facts, Snapshot snapshot) {
    List<Refusal> refusals = new ArrayList<>();
    if (!facts.hasDataDir()) {
      refusals.add(
          new Refusal(
              Code.ETCD_CONFIG_UNSUPPORTED,
              "etcd's data directory does not exist on %s.".formatted(host),
              "Create it with the owner and mode that etcd needs, then plan again."));
    }
    refusals.addAll(refusals(host, "where etcd's data is", facts.freeBytes(), 2 * snapshot.size()));
    refusals.addAll(
        refusals(
            host, "in /var/lib/cluster-recovery", facts.freeBytesOfRunFolder(), snapshot.size()));
    return refusals;
  }

  /** For a host that is to restore with what it has itself. */
  public static List<Refusal> toolRefusals(String host, HostFacts facts) {
    String next =
        "Give an etcdutl of the same version as etcd with %s, and the SDK uploads it. The archives at github.com/etcd-io/etcd/releases have it."
            .formatted(Setting.TOOLS);
    return facts.tool().path().isEmpty()
        ? List.of(facts.obstacles().withoutTool(host, next))
        : List.of();
  }

  /**
   * For a copy of the data beside it.
   *
   * @param restored whether the restore tool makes a further copy of the database
   */
  public static List<Refusal> ownDataRefusals(String host, HostFacts facts, boolean restored) {
    if (!facts.hasMember()) {
      return List.of(
          new Refusal(
              Code.ETCD_CONFIG_UNSUPPORTED,
              "On %s, the data directory in etcd's settings has no data.".formatted(host),
              "Check that directory. If it is right, restore from a snapshot."));
    }
    long free = facts.freeBytes() + facts.leftBytes();
    long size = facts.usedBytes() + (restored ? facts.databaseBytes() : 0);
    return refusals(host, "where etcd's data is", free, size);
  }

  /**
   * {@return whether there is too little room in a place}
   *
   * @param where the place, as the end of a sentence
   * @param size what is to go there; a margin is added
   */
  public static List<Refusal> refusals(String host, String where, long free, long size) {
    long needed = size + MARGIN;
    if (free >= needed) {
      return List.of();
    }
    return List.of(
        new Refusal(
            Code.DISK_FULL,
            "%s has %s MiB free %s, but the restore needs %s MiB."
                .formatted(host, free >> 20, where, needed >> 20),
            "Free some space there, for example by deleting old snapshots and logs."));
  }
}
