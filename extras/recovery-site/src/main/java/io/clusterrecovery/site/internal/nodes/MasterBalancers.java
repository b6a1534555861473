package io.clusterrecovery.site.internal.nodes;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.master.LocalBalancers;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Compares what the masters run for the cluster's endpoint.
 *
 * @param seen the masters that have answered, by their names
 */
public record MasterBalancers(Map<String, LocalBalancers> seen) {
  /** Asks all masters at once. A lone one has no peer to compare with. */
  public static MasterBalancers read(List<Master> masters, Function<Master, RemoteHost> hosts) {
    List<Master> asked = masters.size() < 2 ? List.of() : masters;
    List<Optional<LocalBalancers>> answers =
        Concurrently.map(asked, master -> LocalBalancers.read(hosts.apply(master)));
    Map<String, LocalBalancers> seen = new LinkedHashMap<>();
    for (int i = 0; i < asked.size(); i++) {
      String name = asked.get(i).name();
      answers.get(i).ifPresent(answer -> seen.put(name, answer));
    }
    return new MasterBalancers(seen);
  }

  /** {@return what a master lacks, beside the peer that runs most} */
  public Optional<LocalBalancers.Gap> findGap(String master) {
    LocalBalancers own = seen.get(master);
    return own == null
        ? Optional.empty()
        : seen.entrySet().stream()
            .flatMap(peer -> peer.getValue().findGap(peer.getKey(), master, own).stream())
            .max(Comparator.comparingInt(gap -> gap.programs().size()));
  }

  /** {@return the master, if it is the only one of several that any HAProxy lists} */
  public Optional<Master> findOnlyBackend(List<Master> masters) {
    List<String> backends = seen.values().stream().flatMap(one -> one.backends().stream()).toList();
    List<Master> listed =
        masters.stream().filter(one -> MasterIdentity.of(one).hasAnyAddress(backends)).toList();
    return listed.stream()
        .findFirst()
        .filter(any -> listed.size() == 1 && seen.size() == masters.size());
  }

  /** {@return whether a master runs a program that no other one does} */
  public boolean dependsOn(String master) {
    return seen.getOrDefault(master, LocalBalancers.NONE).programs().stream()
        .anyMatch(program ->
            seen.values().stream()
                    .filter(one ->
                        one.programs().stream().anyMatch(has -> has.name().equals(program.name())))
                    .count()
                == 1);
  }
}
