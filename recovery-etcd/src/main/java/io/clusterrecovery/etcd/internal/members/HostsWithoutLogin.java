package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.host.HostIdentity;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Tells whether a lost member's host is on, by its SSH port. The survivor and this machine both try
 * it, since either can be cut off. Changes nothing.
 *
 * <p>The survivor and this machine try port 22, and the port of the login. If one is open, a slow
 * login gets 20 s more. An address that the caller has named as another cluster's, or as a new
 * master's, needs no confirmation.
 *
 * @param accepted the lost members without a host whose machines may be on, by their names
 * @param others the addresses that the caller says are another master's or another cluster's
 */
public record HostsWithoutLogin(
    EtcdEndpoints cluster, RemoteHost survivor, Set<String> accepted, List<String> others) {

  /**
   * {@return whether the caller has explained a machine at each of these addresses} A name can have
   * moved while the old host is on.
   */
  boolean isExplained(List<String> addresses) {
    return !addresses.isEmpty()
        && addresses.stream().allMatch(one -> Master.isIpAddress(one) && leadsTo(one, others));
  }

  /**
   * {@return what shows that the host of a member is on, if only a restore's source lists it}
   *
   * @param survivorUrl the survivor's peer URL
   */
  public Optional<String> findSign(EtcdMember former, URI survivorUrl) {
    List<String> addresses = LostHostRules.addresses(former, Optional.empty(), survivorUrl);
    return findOn(former, addresses, List.of(), AnswerPatience.FULL).map(HostsWithoutLogin::sign);
  }

  static String sign(String address) {
    return "an SSH port is open at " + address;
  }

  /**
   * {@return the first of a member's addresses at which an unknown machine is on}
   *
   * @param staying the members that are not lost; one of them may have the address by now
   */
  Optional<String> findOn(
      EtcdMember member,
      List<String> addresses,
      List<EtcdMember> staying,
      AnswerPatience patience) {
    // A member without a name may have run: etcd 3.5.1 to 3.5.19 does not store all names.
    if (accepted.stream().anyMatch(name -> MemberName.means(name, member))) {
      return Optional.empty();
    }
    return Concurrently.map(
            addresses.stream().filter(one -> !IpAddresses.isOfEveryHost(one)).toList(),
            address ->
                Optional.of(address).filter(one -> isOpen(one, patience) && !isKnown(one, staying)))
        .stream()
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** The masters of one cluster usually share the port of the survivor's login. */
  private boolean isOpen(String address, AnswerPatience patience) {
    List<Integer> ports = PortProbe.sshPorts(survivor).boxed().toList();
    Supplier<Boolean> fromHere =
        Concurrently.supply(() ->
            patience.ask(
                () -> new DirectObserver(cluster, survivor).findsSsh(address, ports), false));
    return PortProbe.findsSsh(
            survivor, survivor, List.of(address), patience.silence(PortProbe.SILENCE))
        || fromHere.get();
  }

  private boolean isKnown(String address, List<EtcdMember> staying) {
    List<String> taken =
        staying.stream()
            .flatMap(Places::urls)
            .map(Urls::host)
            .distinct()
            .flatMap(host -> Witnesses.named(host, survivor))
            .toList();
    return leadsTo(address, others)
        || leadsTo(address, taken)
        || HostIdentity.resolving(survivor, Set.of(address)).leadsHere(address);
  }

  private boolean leadsTo(String host, List<String> addresses) {
    return Witnesses.leadsOnlyTo(host, addresses, survivor);
  }
}
