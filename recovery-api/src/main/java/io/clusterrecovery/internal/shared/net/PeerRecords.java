package io.clusterrecovery.internal.shared.net;

import io.clusterrecovery.DnsRecords;
import java.util.Set;

/**
 * A DNS service that can tell etcd's peer names from the other names of a zone. A join needs the
 * peer names early. Any other name may lead clients to an API server.
 */
public interface PeerRecords extends DnsRecords {
  /** {@return this service, told which names the new members have} Without them it guesses. */
  PeerRecords withPeerNames(Set<String> names);

  /**
   * {@return this service, told whose addresses its records may have}
   *
   * @param surviving no record may be taken from these
   * @param lost also those that a new master has got
   */
  PeerRecords withMasters(Set<String> surviving, Set<String> lost);

  /**
   * {@return this service, with a {@link #replacing} that puts new masters only into peer names}
   *
   * @param serving the addresses of the masters that may get clients already
   */
  DnsRecords withoutNewClients(Set<String> serving);
}
