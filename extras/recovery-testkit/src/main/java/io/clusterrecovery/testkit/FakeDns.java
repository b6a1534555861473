package io.clusterrecovery.testkit;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.AddressRecord;
import io.clusterrecovery.DnsRecords;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.testkit.internal.fakes.FakeDnsStep;
import io.clusterrecovery.testkit.internal.fakes.FakeZone;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A zone in memory, whose records are changed by compare-and-set, all or none. Each name has one
 * address. Thread-safe.
 */
public final class FakeDns implements DnsRecords {
  private final FakeZone zone;

  private FakeDns(FakeZone zone) {
    this.zone = zone;
  }

  /** {@return an empty zone of that name, without a dot at its end} */
  public static FakeDns zone(String name) {
    return new FakeDns(new FakeZone(requireNonNull(name, "name")));
  }

  /**
   * Sets a record, as somebody else would.
   *
   * @param name a whole name, or one without a dot, which the zone's name completes
   * @return this zone
   */
  public FakeDns record(String name, String address) {
    zone.set(name, requireNonNull(address, "address"));
    return this;
  }

  /**
   * Says what happens between a plan and its change, such as another's edit; each time, in the
   * thread that is about to change records.
   *
   * @return this zone
   */
  public FakeDns beforeChanges(Runnable happens) {
    zone.beforeChanges(requireNonNull(happens, "happens"));
    return this;
  }

  /** {@return all records by whole names, in order} */
  public Map<String, String> records() {
    return zone.records();
  }

  @Override
  public RecoveryStep<Map<String, String>> pointing(List<AddressRecord> wanted) {
    TreeMap<String, String> all = new TreeMap<>();
    for (AddressRecord record : wanted) {
      if (all.put(zone.whole(record.name()), record.address()) != null) {
        throw new IllegalArgumentException(record.name() + " is named twice");
      }
    }
    if (all.isEmpty()) {
      throw new IllegalArgumentException("no record is named");
    }
    return new FakeDnsStep(zone, all);
  }

  /** {@return the zone's name and its records} */
  @Override
  public String toString() {
    return zone.toString();
  }
}
