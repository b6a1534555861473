package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.PortProbe;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Firewall rules that keep other hosts from one port. They last until they are removed, or until
 * the host boots.
 *
 * @param name of the table or chain, in lower case and with underscores
 * @param clients the addresses that get in besides the host's own programs
 * @param fronts addresses at which a balancer on the host leads to that port
 */
public record PortDoor(
    String name, String port, List<InetAddress> clients, List<PortProbe.Place> fronts) {
  private static final String RULES = HostScripts.text(PortDoor.class, "port-door.sh");

  /** {@return the script, whose argument is "close" or "open"} */
  public String script() {
    return "table=%s chain=%s port=%s clients='%s' fronts='%s'\n%s"
        .formatted(
            name,
            name.toUpperCase(Locale.ROOT).replace('_', '-'),
            port,
            clients.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(" ")),
            fronts.stream()
                .map(place -> place.host() + "/" + place.port())
                .collect(Collectors.joining(" ")),
            RULES);
  }
}
