package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.PeerPorts;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Tries peer ports from the hosts of members. A learner catches up over connections that it opens
 * itself, so etcd promotes it even if nobody can reach its port. Two such voters cannot reach each
 * other.
 */
record PeerProbe(GrowthSettings settings) {
  /** A peer port that a host cannot reach. */
  record Closed(EtcdMember member, String from, boolean resolved) {
    @Override
    public String toString() {
      return "the peer URL %s of %s %s from %s"
          .formatted(
              member.peerUrls().get(0),
              MemberName.given(member),
              resolved ? "does not answer" : "cannot be resolved",
              from);
    }
  }

  /**
   * The hosts' findings.
   *
   * @param failures why hosts could not try, by their names
   * @param asked the names of all hosts
   */
  record Result(List<Closed> closed, Map<String, RecoveryException> failures, List<String> asked) {
    /** {@return a failure, if other hosts than this one were asked and none of them could try} */
    Optional<RecoveryException> failureOfAllBut(String host) {
      List<String> others = asked.stream().filter(name -> !name.equals(host)).toList();
      return failures.keySet().containsAll(others)
          ? others.stream().findFirst().map(failures::get)
          : Optional.empty();
    }
  }

  /**
   * Tries the ports of some members, from each known host of a member.
   *
   * @param members all members; hosts that are not among them are not asked
   */
  Result probe(List<EtcdMember> tried, List<EtcdMember> members) {
    List<Result> results = Concurrently.map(hosts(members), host -> probeFrom(host, tried));
    Map<String, RecoveryException> failures = new TreeMap<>();
    results.forEach(result -> failures.putAll(result.failures()));
    return new Result(
        results.stream().flatMap(result -> result.closed().stream()).toList(),
        failures,
        results.stream().flatMap(result -> result.asked().stream()).toList());
  }

  private List<RemoteHost> hosts(List<EtcdMember> members) {
    Map<String, RemoteHost> hosts = new TreeMap<>();
    settings.hosts().entrySet().stream()
        .filter(given -> members.stream().anyMatch(m -> MemberName.means(given.getKey(), m)))
        .forEach(given -> hosts.put(given.getValue().name(), given.getValue()));
    settings.probeHosts().forEach(host -> hosts.put(host.name(), host));
    settings.adds().stream()
        .filter(add -> members.stream().anyMatch(m -> m.started() && add.isListedAs(m)))
        .forEach(add -> hosts.put(add.host().name(), add.host()));
    return List.copyOf(hosts.values());
  }

  private static Result probeFrom(RemoteHost host, List<EtcdMember> tried) {
    Map<URI, PeerPort> ports;
    try {
      ports = ReadOnlyWork.run(() -> PeerPorts.ask(host, tried));
    } catch (RecoveryException e) {
      return new Result(List.of(), Map.of(host.name(), e), List.of(host.name()));
    }
    List<Closed> closed =
        tried.stream()
            .filter(member -> PeerPorts.of(member, ports) != PeerPort.OPEN)
            .map(m -> new Closed(m, host.name(), PeerPorts.of(m, ports) != PeerPort.UNRESOLVED))
            .toList();
    return new Result(closed, Map.of(), List.of(host.name()));
  }
}
