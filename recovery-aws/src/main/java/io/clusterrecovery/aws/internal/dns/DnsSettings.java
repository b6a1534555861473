package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.AddressRecord;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.internal.shared.plan.SettingList;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of a {@link DnsUpdater}.
 *
 * @param records in the order given
 * @param lost addresses whose records may be taken; empty if any may
 * @param leaving addresses that are replaced or searched for; they include the lost ones
 * @param awaitsCaches false if a later step waits for the name servers, for the old TTL and for the
 *     resolvers
 * @param peersOnly present if a later step makes the rest of the replacements
 */
public record DnsSettings(
    ZoneChoice zone,
    List<AddressRecord> records,
    Optional<Etcd> etcd,
    Set<String> lost,
    LostAddresses leaving,
    DnsAccepted accepted,
    Duration ttlOfNew,
    Limits limits,
    List<String> resolvers,
    boolean awaitsCaches,
    Optional<PeersOnly> peersOnly,
    Set<String> surviving) {

  /** The etcd records that shall be: one for each of those addresses. */
  public record Etcd(String domain, List<String> members) {}

  /** The limits of calls and waits. */
  public record Limits(Duration call, Duration sync, Duration oldTtl) {}

  public DnsSettings {
    records = List.copyOf(records);
    lost = Set.copyOf(lost);
    surviving = Set.copyOf(surviving);
    resolvers = List.copyOf(resolvers);
  }

  /**
   * {@return the subject of this update's tasks} Another update of the zone looks for other things.
   */
  String subject(ZoneSeen seen) {
    return TaskSubject.DNS_UPDATE.of(
        "%s %s %s %s"
            .formatted(
                seen.id(),
                records.stream().map(AddressRecord::name).toList(),
                etcd.map(Etcd::domain).orElse(""),
                leaving.all()));
  }

  /** {@return what an approval covers} */
  public SettingList describe() {
    return new SettingList()
        .add("zone", zone)
        .addAll("record", records.stream().map(one -> one.name() + " -> " + one.address()).toList())
        .addAll(
            "replace",
            leaving.replacements().entrySet().stream()
                .map(one -> one.getKey() + " -> " + one.getValue())
                .toList())
        .addIfSet(
            "etcdRecords",
            etcd.map(all -> all.domain() + " -> " + String.join(", ", all.members())))
        .addAll("lost", lost)
        .add("ttlOfNew", ttlOfNew.toSeconds() + " s")
        .addAll("overrides", accepted.shown());
  }

  public DnsSettings awaitingCaches(boolean awaits) {
    return new DnsSettings(
        zone, records, etcd, lost, leaving, accepted, ttlOfNew, limits, resolvers, awaits,
        peersOnly, surviving);
  }

  public DnsSettings limitedTo(Optional<PeersOnly> part) {
    return new DnsSettings(
        zone,
        records,
        etcd,
        lost,
        leaving,
        accepted,
        ttlOfNew,
        limits,
        resolvers,
        awaitsCaches,
        part,
        surviving);
  }
}
