package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.DirectWay.Reply;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.history.PastRestore;
import io.clusterrecovery.etcd.internal.members.DirectLook;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.members.Witnesses;
import io.clusterrecovery.internal.shared.MasterIdentity;
import io.clusterrecovery.internal.shared.PortProbe;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the members of masters that were given by name and address, where the cluster does not know
 * the name: a member that has never started has none, and a removed one is not listed.
 */
final class MemberAliases {
  private MemberAliases() {}

  /**
   * {@return the settings with ids for members without a name, and without hosts that have none}
   *
   * @param removed tells whether the cluster has removed the member on a host
   */
  static Optional<RestoreSettings> resolved(
      RestoreSettings settings, QuorumObservation seen, Predicate<String> removed) {
    Map<String, Optional<String>> meant = new HashMap<>();
    List<Master> silent = new ArrayList<>();
    settings
        .witnesses()
        .hosts()
        .forEach(
            (name, master) -> {
              if (seen.named(name).isEmpty() && !seen.members().isEmpty()) {
                Optional<EtcdMember> there =
                    seen.members().stream()
                        .filter(member -> !mayBeSuccessor(master, member, seen, settings))
                        .map(MemberEvidence::member)
                        .filter(member -> Witnesses.isAt(member, master, settings.survivor()))
                        .findFirst();
                if (there.isPresent()) {
                  if (!there.get().started()) {
                    meant.put(name, there.map(EtcdMember::id));
                  }
                } else if (removed.test(name) || settings.others().reassigned().contains(master)) {
                  meant.put(name, Optional.empty());
                } else if (findRunning(settings, List.of(master)).isEmpty()) {
                  meant.put(name, Optional.empty());
                  silent.add(master);
                }
              }
            });
    return meant.isEmpty()
        ? Optional.empty()
        : Optional.of(
            settings.renamed(name -> meant.getOrDefault(name, Optional.of(name)), silent));
  }

  /**
   * A new master may have taken a lost member's address after a snapshot, or its DNS name in an
   * earlier run. Otherwise, another name at a member's address is a mistake.
   */
  private static boolean mayBeSuccessor(
      Master master, MemberEvidence member, QuorumObservation seen, RestoreSettings settings) {
    return member.member().started()
        && member.standing() == MemberEvidence.Standing.VOUCHED_LOST
        && (seen.source() == QuorumObservation.Source.SNAPSHOT
            || settings
                .witnesses()
                .hostOf(member.member())
                .filter(own -> !MasterIdentity.of(own).hasAnyAddress(List.of(master.address())))
                .isPresent());
  }

  /** {@return the masters without a member on which an etcd runs all the same} */
  static List<String> findUnlistedRunning(RestoreSettings settings, QuorumObservation seen) {
    Map<String, Master> unlisted = unlisted(settings, seen);
    unlisted.values().retainAll(findRunning(settings, List.copyOf(unlisted.values())));
    return List.copyOf(unlisted.keySet());
  }

  /** Likewise, and also asks the masters that {@link #resolved} has left out for their silence. */
  static List<String> findUnlistedBack(RestoreSettings settings, QuorumObservation seen) {
    List<Master> masters = new ArrayList<>(settings.others().unlisted());
    masters.addAll(unlisted(settings, seen).values());
    return findBack(
        settings, masters, beginDirectly(settings, masters, id -> wasSuperseded(settings, id)));
  }

  /** {@return the names of the masters that the survivor or a look under way finds running} */
  static List<String> findBack(
      RestoreSettings settings, List<Master> masters, Supplier<List<Master>> direct) {
    return Stream.concat(findRunning(settings, masters).stream(), direct.get().stream())
        .map(Master::name)
        .distinct()
        .toList();
  }

  /** Only an id tells a former member from a stranger in this machine's network. */
  private static boolean wasSuperseded(RestoreSettings settings, String id) {
    return PastRestore.readAll(settings.survivor()).stream()
        .anyMatch(past -> past.superseded().contains(id));
  }

  /**
   * Begins to ask masters from this machine, which may reach those that the survivor does not.
   *
   * @param counts takes the member id in an answer
   * @return gives the masters at whose address such a member answers, or whose host shows a running
   *     etcd
   */
  static Supplier<List<Master>> beginDirectly(
      RestoreSettings settings, List<Master> masters, Predicate<String> counts) {
    DirectLook look = new DirectLook(EtcdEndpoints.of(settings.etcd()), settings.survivor());
    Map<Master, Supplier<List<Reply>>> begun = new LinkedHashMap<>();
    masters.forEach(one -> begun.put(one, look.beginAt(one.address())));
    Map<Master, RemoteHost> hosts = new LinkedHashMap<>(settings.others().logins());
    hosts.keySet().retainAll(masters);
    Supplier<List<Master>> returned = ReturnedHosts.begin(hosts, settings.peerUrl());
    return () ->
        begun.entrySet().stream()
            .filter(
                one ->
                    returned.get().contains(one.getKey())
                        || one.getValue().get().stream().map(Reply::memberId).anyMatch(counts))
            .map(Map.Entry::getKey)
            .toList();
  }

  private static Map<String, Master> unlisted(RestoreSettings settings, QuorumObservation seen) {
    Map<String, Master> unlisted = otherMasters(settings);
    unlisted.keySet().removeIf(name -> seen.named(name).isPresent());
    return unlisted;
  }

  /** {@return the given masters that still have their address, by the names of their members} */
  static Map<String, Master> otherMasters(RestoreSettings settings) {
    Map<String, Master> masters = new TreeMap<>(settings.witnesses().hosts());
    masters.remove(settings.memberName());
    masters.values().removeAll(settings.others().reassigned());
    return masters;
  }

  /** {@return those masters whose peer port the survivor finds open} */
  static List<Master> findRunning(RestoreSettings settings, List<Master> masters) {
    List<PortProbe.Answer> ports =
        PortProbe.ask(
            settings.survivor(),
            masters.stream()
                .map(one -> new PortProbe.Place(one.address(), Urls.port(settings.peerUrl())))
                .toList());
    return masters.stream()
        .filter(one -> ports.get(masters.indexOf(one)) == PortProbe.Answer.OPEN)
        .toList();
  }
}
