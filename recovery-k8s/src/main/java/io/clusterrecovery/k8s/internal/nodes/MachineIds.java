package io.clusterrecovery.k8s.internal.nodes;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.Labeled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The ids of machines, as their kubelets read them too.
 *
 * @param byNode for each node, the id of its machine
 * @param refusals why those are not known that are not
 */
public record MachineIds(Map<String, String> byNode, List<Refusal> refusals) {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  public MachineIds {
    // A plan lists these, and the order of Map.copyOf differs between processes.
    byNode = Collections.unmodifiableMap(new LinkedHashMap<>(byNode));
    refusals = List.copyOf(refusals);
  }

  /** Asks each host. */
  public static MachineIds of(Map<String, RemoteHost> hosts) {
    Map<String, String> ids = new LinkedHashMap<>();
    List<Refusal> refusals = new ArrayList<>();
    hosts.forEach((node, host) -> {
      try {
        CommandResult result =
            HostCommands.ask(
                host, "reading /etc/machine-id", Command.of("cat", "/etc/machine-id").limit(LIMIT));
        if (result.succeeded()) {
          ids.put(node, result.wholeOut().strip());
        } else {
          String found = "The machine id of %s could not be read: %s.";
          refusals.add(
              new Refusal(
                  Code.COMMAND_FAILED,
                  found.formatted(Labeled.labelOf(host), result.summary()),
                  "Check the file /etc/machine-id on that host."));
        }
      } catch (RecoveryException e) {
        refusals.add(new Refusal(e.code(), e.found(), e.next()));
      }
    });
    return new MachineIds(ids, refusals);
  }
}
