package io.clusterrecovery.internal.shared.host;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.net.IpAddresses.isLoopback;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A host's own addresses, and where some names lead as it sees them, from one call.
 *
 * @param machineId the content of {@code /etc/machine-id}; empty if it has none
 * @param resolved the addresses of each host name or address that was asked for
 */
public record HostNames(
    String machineId, Set<String> addresses, Map<String, Set<String>> resolved) {

  /** Arguments: names to resolve. */
  private static final String SCRIPT =
      HostAddresses.FUNCTION + HostScripts.load(HostNames.class, "identity.sh");

  public static HostNames resolving(RemoteHost host, Set<String> names) {
    Command identify = HostScripts.sh(SCRIPT, names.stream().sorted().toList());
    return parse(runChecked(host, "reading the host's names and addresses", identify).out());
  }

  public static HostNames parse(String printed) {
    String machine = "";
    Set<String> addresses = Set.of();
    Map<String, Set<String>> resolved = new HashMap<>();
    for (String line : printed.lines().toList()) {
      List<String> words = Arrays.stream(line.strip().split(" +", -1)).toList();
      switch (words.get(0)) {
        case "machine" -> machine = words.size() > 1 ? words.get(1) : "";
        case "addresses" -> addresses = rest(words, 1);
        case "name" -> resolved.put(words.get(1), rest(words, 2));
        default -> {}
      }
    }
    return new HostNames(machine, addresses, resolved);
  }

  /** Whether an address, or a name that was asked for, is this host's. */
  public boolean leadsHere(String name) {
    return resolved.getOrDefault(name, Set.of()).stream()
        .anyMatch(a -> HostAddresses.contain(addresses, a) || (isLoopback(a) && !isLoopback(name)));
  }

  private static Set<String> rest(List<String> words, int from) {
    return new HashSet<>(words.subList(Math.min(from, words.size()), words.size()));
  }
}
