package io.clusterrecovery.site.internal.remedy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdSetup;
import io.clusterrecovery.etcd.internal.ranking.Findings;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.master.KubeadmTraces;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.discovery.ClusterDiscovery;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The masters that a person has given with a new address, and that still have their member.
 *
 * @param from the address that etcd lists, by the master at its new one
 */
public record MovedMasters(Map<Master, String> from) {
  public static final MovedMasters NONE = new MovedMasters(Map.of());

  /**
   * Asks those of the given masters that have the name of one of these hosts.
   *
   * @param ifSilent gives the old address of a described host whose new one does not answer, or
   *     throws the failure
   */
  public static MovedMasters read(
      Cluster cluster,
      List<ClusterHost> hosts,
      List<Master> given,
      BiFunction<ClusterHost, RecoveryException, Optional<String>> ifSilent) {
    Map<Master, String> from = new LinkedHashMap<>();
    for (Master master : cluster.traits().joinsByKubeadm() ? given : List.<Master>of()) {
      hosts.stream()
          .filter(host -> host.name().equals(master.name()))
          .findFirst()
          .flatMap(host -> {
            Reading<String> old = Reading.find(() -> findOldAddress(cluster, host, master));
            return old instanceof Reading.Failed<String> failed
                    && failed.why().code() == Code.HOST_UNREACHABLE
                ? ifSilent.apply(host, failed.why())
                : old.orRefuse();
          })
          .ifPresent(old -> from.put(master, old));
    }
    return new MovedMasters(from);
  }

  private static Optional<String> findOldAddress(
      Cluster cluster, ClusterHost described, Master now) {
    RemoteHost host = cluster.connections().host(now);
    MasterIdentity there = MasterIdentity.ofHost(ClusterDiscovery.node(host));
    if (!there.hasAddress(now.address())) {
      return Optional.empty();
    }
    return readRecord(host, now)
        .filter(old ->
            cluster.isOfBegunRun()
                || MasterIdentity.of(described.master()).hasAddress(old)
                || LockEntry.readOn(host).isPresent())
        .or(() -> readListed(cluster, cluster.memberOf(described), now))
        .filter(old -> !there.hasAddress(old));
  }

  /** An earlier attempt may have replaced the data. */
  private static Optional<String> readRecord(RemoteHost host, Master now) {
    return host.read(KubeadmTraces.MOVE)
        .map(bytes -> new String(bytes, UTF_8).strip().split(" ", 2))
        .filter(both -> both.length == 2 && MasterIdentity.isSameAddress(both[1], now.address()))
        .map(both -> both[0]);
  }

  /** Without readable data, the settings tell. */
  private static Optional<String> readListed(Cluster cluster, String member, Master now) {
    EtcdSetup setup = cluster.connections().setup(now);
    if (!setup.member().equals(Optional.of(member))) {
      return Optional.empty();
    }
    Stream<URI> stored =
        ClusterDiscovery.listed(() ->
                EtcdMember.listedOn(cluster.connections().host(now), cluster.platform().method()))
            .stream()
            .filter(one -> one.name().equals(member))
            .flatMap(one -> one.peerUrls().stream());
    return Stream.concat(stored, setup.peerUrl().stream())
        .map(MasterIdentity::hostOf)
        .filter(address -> Master.isIpAddress(address) && !IpAddresses.isOfEveryHost(address))
        .findFirst();
  }

  /**
   * {@return the masters that a diagnosis has found at new addresses} They count only when a person
   * gives them.
   */
  public static List<Master> propose(Cluster cluster, Findings found) {
    return found.causes().stream()
        .filter(
            cause -> cause.kind() == Cause.Kind.NEW_ADDRESS && cluster.traits().joinsByKubeadm())
        .map(cause -> cluster.host(cause.host()).master())
        .map(old -> {
          List<String> own =
              Reading.of(() -> ClusterDiscovery.node(cluster.connect(old.name())))
                  .orNote("the addresses of " + old.name())
                  .orElse(List.of());
          String reached =
              cluster.connections().access().hostName(cluster.connections().target(old));
          return new Master(
              old.name(),
              Stream.of(old.address(), reached)
                  .filter(one -> Master.isIpAddress(one) && own.contains(one))
                  .findFirst()
                  .or(() -> IpAddresses.findNearest(old.address(), own))
                  .orElse("ADDRESS"));
        })
        .toList();
  }

  public boolean isEmpty() {
    return from.isEmpty();
  }

  public boolean has(String name) {
    return from.keySet().stream().anyMatch(master -> master.name().equals(name));
  }

  /** {@return these masters at their old addresses} */
  public List<Master> before() {
    return from.entrySet().stream()
        .map(one -> new Master(one.getKey().name(), one.getValue()))
        .toList();
  }

  /** {@return the description with the new addresses} */
  public Cluster applyTo(Cluster cluster) {
    List<ClusterHost> hosts = new ArrayList<>(cluster.hosts());
    from.forEach((now, old) ->
        hosts.replaceAll(host ->
            !host.name().equals(now.name())
                ? host
                : new ClusterHost(
                    now,
                    host.member(),
                    host.roles(),
                    host.master().equals(now) ? host.ssh() : cluster.connections().target(now),
                    host.peerUrl()
                        .map(url ->
                            URI.create(IpAddresses.replaceIn(url.toString(), old, now.address()))),
                    host.dns())));
    return cluster.rewritten(hosts);
  }
}
