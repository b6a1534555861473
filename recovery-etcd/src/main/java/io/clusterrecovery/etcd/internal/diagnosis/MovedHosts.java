package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.host.HostIdentity;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Finding.Conclusion;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.LocalClient;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The hosts whose addresses have changed, and the way out. Their other faults of etcd are
 * consequences.
 */
record MovedHosts(ClusterObservation seen, List<Moved> moved, PlatformLimits platform) {
  private static final Set<Cause.Kind> CONSEQUENCES =
      Set.of(
          Cause.Kind.ETCD_DOWN,
          Cause.Kind.PEER_PORT_BLOCKED,
          Cause.Kind.PEER_REJECTED,
          Cause.Kind.WRONG_PEER_URL);

  /**
   * A host, the address that its own data lists, and those that it has.
   *
   * @param prepared whether its settings and the description have the new address already
   */
  record Moved(String name, String old, List<String> now, boolean prepared) {}

  /** Asks only the hosts whose etcd fails, or whose description differs from their data. */
  static List<Moved> read(ClusterObservation seen, List<HostToObserve> hosts, EtcdService service) {
    boolean failing =
        seen.members().stream()
            .anyMatch(look ->
                CONSEQUENCES.stream().anyMatch(look::has)
                    || (look.process() == ProcessState.CRASHES
                        && look.data() == MemberHealth.Data.SOUND));
    List<MemberObservation> suspects =
        seen.members().stream()
            .filter(look ->
                look.host() == MemberHealth.Host.ANSWERS
                    && !look.quorum()
                    && (failing
                        || look.mayServe()
                        || findEntry(look).filter(own -> !isAsListed(look, own)).isPresent()))
            .toList();
    return Concurrently.map(
            suspects,
            look ->
                hosts.stream()
                    .filter(host -> host.name().equals(look.name()))
                    .findFirst()
                    .flatMap(host ->
                        Reading.find(() -> read(look, host.host(), service))
                            .orNote("whether %s has a new address".formatted(look.name()))))
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<Moved> read(
      MemberObservation look, RemoteHost host, EtcdService service) {
    return findEntry(look).flatMap(entry -> read(look, entry, host, service));
  }

  private static Optional<EtcdMember> findEntry(MemberObservation look) {
    return look.members().stream().filter(entry -> entry.name().equals(look.member())).findFirst();
  }

  private static boolean isAsListed(MemberObservation look, EtcdMember entry) {
    return entry.peerUrls().contains(look.peerUrl());
  }

  private static Optional<Moved> read(
      MemberObservation look, EtcdMember entry, RemoteHost host, EtcdService service) {
    boolean asListed = isAsListed(look, entry);
    HostIdentity identity = HostIdentity.of(host, asListed ? List.of() : List.of(entry));
    // While the description has the same name, a corrected DNS record is all that a move needs.
    Optional<String> old =
        asListed ? identity.findLackedAddress(entry) : identity.findLackedAddressOrName(entry);
    if (old.isEmpty()) {
      return Optional.empty();
    }
    LocalClient settings = new LocalClient(service.settings(host));
    return isBehindNat(old.get(), settings)
        ? Optional.empty()
        : Optional.of(
            new Moved(
                look.name(),
                old.get(),
                identity.addresses().stream().sorted().toList(),
                !asListed
                    && settings.urls("initial-advertise-peer-urls").contains(look.peerUrl())
                    && !listensAt(old.get(), settings)));
  }

  private static boolean listensAt(String address, LocalClient settings) {
    MasterIdentity there = MasterIdentity.ofHost(List.of(address));
    return there.isAt(settings.urls("listen-peer-urls"))
        || there.isAt(settings.urls("listen-client-urls"));
  }

  /** Such a member advertises an address that its host never had. */
  private static boolean isBehindNat(String address, LocalClient settings) {
    MasterIdentity listed = MasterIdentity.ofHost(List.of(address));
    return listed.isAt(settings.urls("initial-advertise-peer-urls"))
        && !listed.isAt(settings.urls("listen-peer-urls"));
  }

  /** {@return whether a cause only tells of a move in other words} */
  boolean explains(Cause cause) {
    return CONSEQUENCES.contains(cause.kind()) && names().contains(cause.host());
  }

  /** {@return whether a cause may end with the move, as a host that cannot be asked does} */
  boolean mayExplain(Cause cause) {
    return !moved.isEmpty() && CauseTraits.of(cause).effect() != CauseTraits.Effect.KEEPS_ETCD_DOWN;
  }

  /**
   * {@return the finding, if a host has moved} A pure function.
   *
   * @param state that of the members, as if none had moved
   */
  Optional<Finding> find(Conclusion state) {
    if (moved.isEmpty()) {
      return Optional.empty();
    }
    MemberRoster roster = MemberRoster.of(seen.members());
    String back =
        "If you can give %s the old address again, do that, and put back any setting that you have changed. This loses nothing."
            .formatted(moved.size() == 1 ? names().get(0) : "each host");
    List<Cause> causes =
        moved.stream()
            .map(one ->
                new Cause(
                    Cause.Kind.NEW_ADDRESS,
                    one.name(),
                    "etcd lists this member at %s, but the host has %s now."
                        .formatted(one.old(), String.join(", ", one.now())),
                    back,
                    List.of()))
            .toList();
    List<Advice> advice = new ArrayList<>();
    advice.add(Advices.of(Advice.Action.CURE, back, names(), Advice.Need.REPAIR));
    advice.addAll(
        isMovable() || isReadyForRestore(roster) ? wayOut(roster) : List.of(byHand(roster)));
    boolean cutOff = !roster.hasQuorum() && roster.voters() - moved.size() < roster.needed();
    return Optional.of(
        Finding.of(Rank.NEW_ADDRESS, causes, advice)
            .concluding(
                cutOff && state.situation() == Situation.UNKNOWN
                    ? Situation.QUORUM_LOST
                    : state.situation(),
                "%s %s %s."
                    .formatted(
                        cutOff ? "etcd has no quorum:" : state.summary(),
                        MemberName.inWords(names()),
                        moved.size() == 1 ? "has a new address" : "have new addresses")));
  }

  /** {@return whether the person has done the steps of {@link #byHand} that precede a restore} */
  private boolean isReadyForRestore(MemberRoster roster) {
    return !roster.hasQuorum()
        && seen.operator().isEmpty()
        && moved.stream().allMatch(Moved::prepared)
        && roster.those(look -> names().contains(look.name()) && look.runs()).isEmpty();
  }

  private List<Advice> wayOut(MemberRoster roster) {
    String otherwise =
        isMovable()
            ? "Otherwise check the new addresses in this command, which puts them into settings and certificates. "
            : "Otherwise go on with the new addresses, which etcd's settings have already. ";
    if (roster.hasQuorum()) {
      return List.of(
          new Advice(
              Advice.Action.REPLACE,
              otherwise + "etcd joins again there with empty data. " + RemedyRules.KEEPS_SERVED,
              names(),
              List.of(),
              names(),
              List.of(),
              List.of(),
              Advice.Need.REPAIR));
    }
    List<MemberObservation> inPlace =
        roster.soundVoters().stream().filter(look -> !names().contains(look.name())).toList();
    if (!isMovable()
        && roster.voters() == 1
        && !Master.isIpAddress(moved.get(0).old())
        && !roster.soundVoters().isEmpty()) {
      // A lone member needs no name to serve, and a restore would refuse for that reason.
      return List.of(
          Advices.starting(
              "Otherwise start etcd on %s, which loses nothing. The next diagnosis shows whether its stored peer URL needs a correction."
                  .formatted(names().get(0)),
              roster.soundVoters(),
              Advice.Need.REPAIR));
    }
    if (inPlace.size() >= roster.needed()) {
      return List.of(
          Advices.starting(
              "Otherwise start etcd on %s first. They are a majority, so you need no restore."
                  .formatted(MemberRoster.words(inPlace)),
              inPlace,
              Advice.Need.REPAIR));
    }
    List<Advice> advice = new ArrayList<>();
    List<MemberObservation> unseen =
        roster.those(
            look -> look.host() != MemberHealth.Host.ANSWERS && !seen.off().contains(look.name()));
    if (!unseen.isEmpty()) {
      advice.add(
          Advices.of(
              Advice.Action.SWITCH_ON,
              "%s may have moved too, with newer data. If so, put the new address into your SSH configuration or site file."
                  .formatted(MemberRoster.words(unseen)),
              MemberRoster.names(unseen),
              Advice.Need.HOST));
    }
    if (unseen.stream().allMatch(look -> look.host() == MemberHealth.Host.SILENT)) {
      Advice best =
          new RestoreAdviceRules(seen, roster, unseen.isEmpty(), platform.onlySnapshots())
              .advice()
              .get(0);
      advice.add(
          new Advice(
              best.action(),
              otherwise + best.text(),
              best.hosts(),
              best.lost(),
              best.reinstalled(),
              best.former(),
              best.commands(),
              best.needs() == Advice.Need.NOTHING ? Advice.Need.REPAIR : best.needs()));
    }
    return List.copyOf(advice);
  }

  private Advice byHand(MemberRoster roster) {
    String then =
        roster.hasQuorum()
            ? "Then let etcd join again there with 'recover replace'"
            : "The next diagnosis chooses the data to restore. A restore at a new address needs "
                + Setting.NEW_PEER_URL;
    return Advices.of(
        Advice.Action.CURE,
        seen.operator().isPresent()
            ? "Otherwise replace each such master by a new one: the operator has written the old address into etcd's settings and certificates. A restore needs one master at its old address."
            : "Otherwise stop etcd there, and put the new address into listen-peer-urls, listen-client-urls, initial-advertise-peer-urls, advertise-client-urls, etcd's certificates, the API servers' etcd-servers, and a site file. %s."
                .formatted(then),
        names(),
        Advice.Need.REPAIR);
  }

  /** {@return whether the SDK changes settings and certificates on this platform} */
  private boolean isMovable() {
    return platform.joinsByKubeadm();
  }

  private List<String> names() {
    return moved.stream().map(Moved::name).toList();
  }
}
