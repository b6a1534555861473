package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.DnsRecords;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryOrder;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.net.PeerRecords;
import io.clusterrecovery.site.internal.cluster.ClusterConnections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether clients may be sent to new masters before these have joined, by a load balancer
 * or by a name in DNS. A host without a running API server may get them: it fails health checks and
 * refuses connections until its join has started one. kubeadm's "Creating Highly Available
 * Clusters", on kubernetes.io, also adds all masters to the load balancer first.
 */
public record NewTargetPolicy(Site site, SiteSettings settings) {
  /**
   * {@return why a joining master must get no requests yet} The survivor tries the ports, because
   * the SDK may have no login on the new hosts.
   */
  public Optional<String> findObjection(List<Master> fresh) {
    if (startsWithOneTarget() && !findVoters(fresh).equals(fresh)) {
      return Optional.of(
          "%s stays the only target while the others join.".formatted(settings.survivor().name()));
    }
    List<Master> joining =
        Stream.concat(fresh.stream(), settings.layout().rejoining().stream()).toList();
    List<PortProbe.Place> places =
        joining.stream().flatMap(master -> Stream.of(peerOf(master), apiOf(master))).toList();
    List<PortProbe.Answer> answers = PortProbe.ask(site.host(settings.survivor()), places);
    Predicate<PortProbe.Place> open =
        place -> answers.get(places.indexOf(place)) == PortProbe.Answer.OPEN;
    Map<Master, String> dangers = new LinkedHashMap<>();
    for (Master master : joining) {
      judge(open.test(peerOf(master)), open.test(apiOf(master)), settings.order())
          .ifPresent(danger -> dangers.put(master, "%s %s.".formatted(master.name(), danger)));
    }
    if (!dangers.isEmpty()) {
      findVoters(joining).forEach(dangers::remove);
    }
    return dangers.values().stream().findFirst();
  }

  /**
   * {@return the DNS service, told which names the joins need} Those do not wait for {@link
   * #findObjection}. Hosts that have yet to be made may need further names, even for the login.
   */
  DnsRecords withPeerNames(DnsRecords dns) {
    List<Master> fresh = settings.masters().there();
    if (fresh.isEmpty() || !(dns instanceof PeerRecords records)) {
      return dns;
    }
    return records.withPeerNames(
        fresh.stream()
            .flatMap(master -> MasterIdentity.dnsNameOf(settings.peerUrl(master)).stream())
            .collect(Collectors.toSet()));
  }

  /** {@return the danger of requests to a host that is no voter} */
  public static Optional<String> judge(
      boolean runsEtcd, boolean runsApiServer, RecoveryOrder order) {
    if (runsEtcd) {
      return Optional.of("runs an etcd that is no voter of this cluster");
    }
    return runsApiServer && order != RecoveryOrder.GROWTH_LAST
        ? Optional.of("runs an API server, and has no voting member yet")
        : Optional.empty();
  }

  /**
   * {@return whether the joins need an endpoint that has no healthy target at first} The load
   * balancer then sends to all targets ("Health checks for Network Load Balancer target groups" in
   * AWS's manual).
   */
  boolean startsWithOneTarget() {
    return settings.balancer().isPresent()
        && settings.layout().first().isPresent()
        && settings.order() == RecoveryOrder.ONE_BY_ONE;
  }

  /**
   * {@return the addresses of the survivor, and of the masters that an earlier attempt has added}
   */
  public List<String> findServing(List<Master> fresh) {
    return Stream.concat(Stream.of(settings.survivor()), findVoters(fresh).stream())
        .map(Master::address)
        .toList();
  }

  private List<Master> findVoters(List<Master> fresh) {
    List<String> voters =
        EtcdMember.listedBy(settings.etcd()).stream()
            .filter(EtcdMember::votes)
            .map(EtcdMember::name)
            .toList();
    return fresh.stream().filter(master -> voters.contains(settings.memberName(master))).toList();
  }

  private PortProbe.Place peerOf(Master master) {
    // Masters that the Machine API makes have no peer URL in the settings.
    Master known =
        settings.masters().names().contains(master.name()) ? master : settings.survivor();
    return new PortProbe.Place(master.address(), MasterIdentity.portOf(settings.peerUrl(known)));
  }

  private PortProbe.Place apiOf(Master master) {
    return new PortProbe.Place(
        master.address(),
        settings
            .layout()
            .description()
            .map(cluster -> cluster.connections().apiPort())
            .orElse(ClusterConnections.API_PORT));
  }
}
