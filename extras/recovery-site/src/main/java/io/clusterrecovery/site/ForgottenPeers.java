package io.clusterrecovery.site;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdSetup;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.SnapshotSender;
import io.clusterrecovery.internal.shared.Concurrently;
import io.clusterrecovery.internal.shared.HostLogin;
import io.clusterrecovery.internal.shared.HostScripts;
import io.clusterrecovery.internal.shared.IpAddresses;
import io.clusterrecovery.internal.shared.MasterIdentity;
import io.clusterrecovery.internal.shared.Reading;
import io.clusterrecovery.internal.shared.Setting;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The masters that a lone host no longer knows. A cluster's first master has only itself in its
 * settings, so it forgets the others with its data. Its connections and etcd's log still lead to
 * them.
 *
 * <p>Like a {@link Hint}, such a host is only read. It comes into the scope when the person types a
 * command that names it.
 *
 * @param lone the only described host with etcd
 * @param claims the hosts whose member list has it, those with quorum first
 * @param unasked the addresses in its traces at which the SDK could not ask
 */
record ForgottenPeers(ClusterHost lone, List<Claim> claims, List<String> unasked) {

  private static final String TRACES = HostScripts.load(ForgottenPeers.class, "peer-traces.sh");
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(4);
  private static final Duration CALL_LIMIT = Duration.ofSeconds(3);

  /** Other advice for the lone host would start, restore or keep a second cluster. */
  private static final Set<Advice.Action> STILL_RIGHT =
      Set.of(Advice.Action.RESUME, Advice.Action.ABANDON, Advice.Action.ROLL_BACK);

  /**
   * A host whose etcd lists the lone one, by name and address.
   *
   * @param member the name of its own member
   */
  record Claim(String member, String address, int members, boolean quorum) {

    @Override
    public String toString() {
      return "%s (%s)".formatted(member, address);
    }
  }

  /**
   * {@return what the traces of a lone host lead to; empty if the description has further masters,
   * or if the host has parted from its peers by a restore or a removal}
   */
  static Optional<ForgottenPeers> find(ClusterDescription cluster) {
    ClusterConnections connections = cluster.connections();
    if (cluster.etcdHosts().size() != 1
        || !(connections.isDiscovered() || cluster.platform().hasKubeadmCertificates())
        || cluster.scope().objection().isPresent()) {
      return Optional.empty();
    }
    ClusterHost lone = cluster.etcdHosts().get(0);
    return Reading.find(() -> read(cluster, lone))
        .orNote("whether %s had further masters".formatted(lone.name()));
  }

  private static Optional<ForgottenPeers> read(ClusterDescription cluster, ClusterHost lone) {
    List<String> addresses = readTraces(cluster, lone);
    if (addresses.isEmpty() || hasPartedFromPeers(cluster, lone)) {
      return Optional.empty();
    }
    List<Reading<Claim>> answers =
        Concurrently.map(addresses, address -> Reading.find(() -> ask(cluster, lone, address)));
    List<Claim> claims = new ArrayList<>();
    List<String> unasked = new ArrayList<>();
    for (int i = 0; i < addresses.size(); i++) {
      if (answers.get(i) instanceof Reading.Failed<Claim>) {
        unasked.add(addresses.get(i));
      } else {
        answers.get(i).orRefuse().ifPresent(claims::add);
      }
    }
    claims.sort(Comparator.comparing((Claim one) -> !one.quorum()).thenComparing(Claim::member));
    return Optional.of(new ForgottenPeers(lone, claims, unasked));
  }

  private static List<String> readTraces(ClusterDescription cluster, ClusterHost lone) {
    RemoteHost host = cluster.connections().host(lone.master());
    URI own = cluster.connections().peerUrl(lone, lone.master());
    MasterIdentity foreign = MasterIdentity.ofHost(cluster.connections().caller().foreignHosts());
    return runScript(host, "reading the traces of etcd's peers", TRACES, "" + own.getPort())
        .text()
        .lines()
        .filter(name -> Master.isIpAddress(name) || name.matches("[A-Za-z0-9]+([.-][A-Za-z0-9]+)*"))
        .flatMap(
            name ->
                ClusterDiscovery.address(URI.create("https://" + IpAddresses.bracketed(name)), host)
                    .stream())
        .filter(
            address ->
                !MasterIdentity.of(lone.master()).hasAddress(address)
                    && !foreign.hasAddress(address))
        .distinct()
        .toList();
  }

  private static boolean hasPartedFromPeers(ClusterDescription cluster, ClusterHost lone) {
    return HistoryCheck.by(method(cluster))
        .staying(
            cluster.memberOf(lone), cluster.connect(lone.name()), () -> cluster.etcd(lone.name()))
        .build()
        .findLineages()
        .values()
        .stream()
        .map(Visit.Past::of)
        .anyMatch(past -> past.restored() || !past.removed().isEmpty());
  }

  /** Another cluster at an old peer's address, such as the original of a copy, has no claim. */
  private static Optional<Claim> ask(ClusterDescription cluster, ClusterHost lone, String address) {
    Master master = new Master(address, address);
    RemoteHost host = cluster.connections().briefly(master);
    HostLogin.attempt(host, LOGIN_LIMIT, () -> false)
        .ifPresent(
            failure -> {
              throw new RefusedException(List.of(failure.why()));
            });
    EtcdSetup setup = EtcdSetup.on(host, method(cluster));
    if (setup.member().filter(name -> !name.equals(cluster.memberOf(lone))).isEmpty()) {
      return Optional.empty();
    }
    Optional<EtcdCluster> etcd = setup.etcdThrough(host, CALL_LIMIT);
    List<EtcdMember> live =
        ClusterDiscovery.listed(() -> etcd.map(EtcdMember::listedBy).orElse(List.of()));
    List<EtcdMember> listed = live.isEmpty() ? EtcdMember.listedOn(host, method(cluster)) : live;
    return listed.stream()
            .anyMatch(
                one -> one.name().equals(cluster.memberOf(lone)) && PresentMasters.isAt(one, lone))
        ? Optional.of(
            new Claim(
                cluster.platform().masterName(setup.member().orElseThrow()),
                address,
                listed.size(),
                !live.isEmpty() && SnapshotSender.at(etcd.orElseThrow()).isCurrent()))
        : Optional.empty();
  }

  private static RestoreMethod method(ClusterDescription cluster) {
    return cluster.platform().method(cluster.site().platformSettings());
  }

  /** {@return the reason against a restore on the lone host, whose source may list no other} */
  Optional<Refusal> objection() {
    String finding = "Its etcd lists %s as a member.".formatted(lone.name());
    return claims.stream()
        .findFirst()
        .map(best -> new Hint(best.member(), best.address(), finding, Hint.Doubt.OPEN).objection());
  }

  /** {@return the note on hosts that may have the cluster, if nothing better was found} */
  Optional<String> findNote(EtcdDiagnosis found) {
    return claims.isEmpty() && !unasked.isEmpty() && found.situation() != Situation.HEALTHY
        ? Optional.of(
            "etcd on %s has had peers at %s, where the SDK cannot ask. If one of them is still a master, name it with %s before you restore."
                .formatted(
                    lone.name(),
                    String.join(", ", unasked),
                    Setting.OWN_HOST.quoting(unasked.get(0))))
        : Optional.empty();
  }

  /**
   * {@return the diagnosis with the way to the other masters, in place of advice for a lone host}
   */
  EtcdDiagnosis addTo(EtcdDiagnosis found) {
    if (claims.isEmpty()) {
      return found;
    }
    Claim best = claims.get(0);
    // A lone cluster that serves with content may be wanted, so a person has to see both first.
    boolean inUse =
        found.situation() != Situation.EMPTY_CLUSTER
            && found.members().stream().anyMatch(one -> one.etcd() == MemberHealth.Etcd.SERVING);
    String condition =
        "Only if %s is a master of this cluster, and not of a copy or its original, "
            .formatted(best);
    Advice own =
        best.quorum() && !inUse
            ? command(
                condition
                    + "keep the cluster on %s: let %s join it again. This moves the data on %<s aside, and loses the writes that only it has. The SDK may then change %1$s and its peers."
                        .formatted(best.member(), lone.name()),
                "replace",
                lone.name(),
                CallerSettings.OWN_HOST,
                best.address(),
                "--keep-cluster-of",
                best.member())
            : command(
                condition
                    + "name it, so that the diagnosis sees all masters. The SDK may then change that host and its peers.",
                "diagnose",
                CallerSettings.OWN_HOST,
                best.address());
    Advice foreign =
        command(
            "If the other cluster is not yours, say so. Restore nothing on %s before that: it could make a second cluster."
                .formatted(lone.name()),
            Stream.concat(
                    Stream.of("diagnose"),
                    claims.stream()
                        .flatMap(one -> Stream.of(CallerSettings.FOREIGN_HOST, one.address())))
                .toArray(String[]::new));
    return new EtcdDiagnosis(
        inUse ? Situation.TWO_CLUSTERS : Situation.EMPTY_CLUSTER,
        "%s %s, and knows no other master. But etcd on %s lists it as one of %s members%s."
            .formatted(
                lone.name(),
                inUse ? "runs a cluster of its own" : "seems to have lost its data",
                best,
                best.members(),
                best.quorum() ? ", and has quorum" : ""),
        found.members(),
        found.causes(),
        Stream.concat(
                found.advice().stream().filter(one -> STILL_RIGHT.contains(one.action())),
                Stream.of(own, foreign))
            .toList(),
        found.snapshot());
  }

  /** Takes a command of {@code recover}, without the site. */
  private Advice command(String text, String... words) {
    return new Advice(
        Advice.Action.CURE,
        text,
        List.of(lone.name()),
        List.of(),
        List.of(),
        List.of(),
        List.of(
            new HostCommand(
                lone.name(), Stream.concat(Stream.of("recover"), Stream.of(words)).toList())),
        Advice.Need.CHOICE);
  }
}
