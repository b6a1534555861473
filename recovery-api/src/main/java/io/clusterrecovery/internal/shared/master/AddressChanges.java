package io.clusterrecovery.internal.shared.master;

import io.clusterrecovery.DnsRecords;
import io.clusterrecovery.Master;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.net.PeerRecords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The addresses that a recovery takes out of service, and those that take their places.
 *
 * @param staying the survivors
 * @param fresh the new masters; one may have the address of a lost master
 */
public record AddressChanges(List<Master> staying, List<Master> lost, List<Master> fresh) {
  /** {@return the IP addresses of lost masters that no other master has now} */
  public List<String> gone() {
    List<String> used = addresses(staying);
    used.addAll(addresses(fresh));
    return addresses(lost).stream().filter(address -> !used.contains(address)).distinct().toList();
  }

  /** {@return the port, told of these masters if it can use that} */
  public DnsRecords tell(DnsRecords port) {
    return port instanceof PeerRecords own
        ? own.withMasters(
            staying.stream().map(Master::address).collect(Collectors.toSet()),
            Set.copyOf(addresses(lost)))
        : port;
  }

  /**
   * {@return the new address for each lost one} New masters take the places of lost ones in the
   * same order, except that a new master with a lost master's address has that master's place.
   */
  public Map<String, String> replacements() {
    List<Master> from = without(lost, fresh);
    List<Master> to = without(fresh, lost);
    Map<String, String> replacements = new LinkedHashMap<>();
    for (int i = 0; i < Math.min(from.size(), to.size()); i++) {
      for (boolean ipv6 : List.of(false, true)) {
        Optional<String> old = first(from.get(i), ipv6).filter(gone()::contains);
        Optional<String> now = first(to.get(i), ipv6);
        if (old.isPresent() && now.isPresent()) {
          replacements.put(old.get(), now.get());
        }
      }
    }
    return replacements;
  }

  private static List<Master> without(List<Master> masters, List<Master> others) {
    return masters.stream()
        .filter(master -> others.stream().noneMatch(o -> MasterIdentity.isSameHost(o, master)))
        .toList();
  }

  private static Optional<String> first(Master master, boolean ipv6) {
    return addresses(List.of(master)).stream().filter(a -> a.contains(":") == ipv6).findFirst();
  }

  private static List<String> addresses(List<Master> masters) {
    return masters.stream()
        .flatMap(master -> master.addresses().stream())
        .filter(Master::isIpAddress)
        .collect(Collectors.toCollection(ArrayList::new));
  }
}
