package io.clusterrecovery.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdSetup;
import io.clusterrecovery.internal.shared.IpAddresses;
import io.clusterrecovery.internal.shared.KubeadmTraces;
import io.clusterrecovery.internal.shared.LockEntry;
import io.clusterrecovery.internal.shared.MasterIdentity;
import io.clusterrecovery.internal.shared.Reading;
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
record MovedMasters(Map<Master, String> from) {
  static final MovedMasters NONE = new MovedMasters(Map.of());

  /**
   * Asks those of the given masters that have the name of one of these hosts.
   *
   * @param ifSilent gives the old address of a described host whose new one does not answer, or
   *     throws the failure
   */
  static MovedMasters read(
      ClusterDescription cluster,
      List<ClusterHost> hosts,
      List<Master> given,
      BiFunction<ClusterHost, RecoveryException, Optional<String>> ifSilent) {
    Map<Master, String> from = new LinkedHashMap<>();
    for (Master master : cluster.traits().joinsByKubeadm() ? given : List.<Master>of()) {
      hosts.stream()
          .filter(host -> host.name().equals(master.name()))
          .findFirst()
          .flatMap(
              host -> {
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
      ClusterDescription cluster, ClusterHost described, Master now) {
    RemoteHost host = cluster.connections().host(now);
    MasterIdentity there = MasterIdentity.ofHost(ClusterDiscovery.node(host));
    if (!there.hasAddress(now.address())) {
      return Optional.empty();
    }
    return readRecord(host, now)
        .filter(
            old ->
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
  private static Optional<String> readListed(
      ClusterDescription cluster, String member, Master now) {
    EtcdSetup setup = cluster.connections().setup(now);
    if (!setup.member().equals(Optional.of(member))) {
      return Optional.empty();
    }
    Stream<URI> stored =
        ClusterDiscovery.listed(
                () ->
                    EtcdMember.listedOn(
                        cluster.connections().host(now), cluster.platform().method()))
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
  static List<Master> propose(ClusterDescription cluster, EtcdDiagnosis found) {
    return found.causes().stream()
        .filter(
            cause -> cause.kind() == Cause.Kind.NEW_ADDRESS && cluster.traits().joinsByKubeadm())
        .map(cause -> cluster.host(cause.host()).master())
        .map(
            old -> {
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

  boolean isEmpty() {
    return from.isEmpty();
  }

  boolean has(String name) {
    return from.keySet().stream().anyMatch(master -> master.name().equals(name));
  }

  /** {@return these masters at their old addresses} */
  List<Master> before() {
    return from.entrySet().stream()
        .map(one -> new Master(one.getKey().name(), one.getValue()))
        .toList();
  }

  /** {@return the description with the new addresses} */
  ClusterDescription applyTo(ClusterDescription cluster) {
    List<ClusterHost> hosts = new ArrayList<>(cluster.hosts());
    from.forEach(
        (now, old) ->
            hosts.replaceAll(
                host ->
                    !host.name().equals(now.name())
                        ? host
                        : new ClusterHost(
                            now,
                            host.member(),
                            host.roles(),
                            host.master().equals(now)
                                ? host.ssh()
                                : cluster.connections().target(now),
                            host.peerUrl()
                                .map(
                                    url ->
                                        URI.create(
                                            IpAddresses.replaceIn(
                                                url.toString(), old, now.address()))),
                            host.dns())));
    return cluster.rewritten(hosts);
  }

  /** {@return the cluster's platform, which makes these moves} */
  SitePlatform platformOf(ClusterDescription cluster, Master survivor) {
    SiteSection settings = cluster.site().platformSettings();
    if (isEmpty()) {
      return cluster.platform().onSite(settings, survivor);
    }
    KubeadmPlatform platform = KubeadmType.platformOf(settings);
    for (Map.Entry<Master, String> one : from.entrySet()) {
      platform =
          platform.moving(
              cluster.memberOf(cluster.host(one.getKey().name())),
              one.getValue(),
              one.getKey().address());
    }
    return platform;
  }
}
