package io.clusterrecovery.aws.internal.dns;

import java.util.Optional;
import java.util.Set;

/**
 * Keeps new masters out of all records but etcd's peer names, because clients may use any other.
 *
 * <p>If the peer names are unknown or not in the zone, as for hosts that the run makes, each name
 * with just one address counts as etcd's. Records that the caller gives by name, and those of a
 * caller's own DNS server, all change in this first step. Any of them may be a name of the API too,
 * so while the controllers are held and a new master runs an API server, the step waits for the
 * release.
 *
 * @param names the peer names of the new members, if they are known; none if they use addresses
 * @param serving the addresses that any record may get
 */
public record PeersOnly(Optional<Set<String>> names, Set<String> serving) {

  boolean allows(RecordSeen record, String address, ZoneSeen zone) {
    return serving.contains(address) || isPeerName(record, zone);
  }

  /**
   * A name that this zone does not resolve can still end here, by a wildcard or by another zone's
   * CNAME. Then, as without names, each record that leads to just one host may be a member's.
   */
  private boolean isPeerName(RecordSeen record, ZoneSeen zone) {
    String name = record.id().name();
    return names
        .filter(all -> all.stream().noneMatch(peer -> zone.addressesOf(peer).isEmpty()))
        .map(all -> all.stream().anyMatch(peer -> zone.namesFrom(peer).contains(name)))
        .orElseGet(
            () -> record.addresses().size() == 1 && zone.named(name, record.type()).size() == 1);
  }
}
