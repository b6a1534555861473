package io.clusterrecovery.site;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.ForbiddenTunnels;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.MemberOperator;
import io.clusterrecovery.site.internal.recovery.EndpointMove;
import io.clusterrecovery.site.internal.recovery.Rejoin;
import io.clusterrecovery.site.internal.recovery.Site;
import io.clusterrecovery.site.internal.recovery.SiteAssembly;
import io.clusterrecovery.site.internal.remedy.GrowthAfterRemoval;
import io.clusterrecovery.site.internal.remedy.JoinPreparation;
import io.clusterrecovery.site.internal.remedy.MasterLogins;
import io.clusterrecovery.site.internal.remedy.MasterRemoval;
import io.clusterrecovery.site.internal.remedy.MovedMasters;
import io.clusterrecovery.site.internal.remedy.VacantDnsNames;
import io.clusterrecovery.site.internal.scope.ScopedCluster;
import io.clusterrecovery.site.internal.sitefile.Masters;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a change of the masters while etcd has quorum. Nothing is restored.
 *
 * <ol>
 *   <li>Compares the data on all hosts, as {@link HistoryCheck} does, and checks that each host
 *       that is to join will be able to.
 *   <li>Removes the members that leave, and fences their hosts where these answer.
 *   <li>Lets described hosts join again with empty data. Their nodes and certificates stay. With
 *       kubeadm, a host that is no whole master is reset, and joins as a new one.
 *   <li>Lets new masters join, with their certificate requests, DNS records and load balancer
 *       targets, and cleans up after those that have left.
 * </ol>
 *
 * <p>On OpenShift 4.12 and later, etcd's operator adds the members, and a master is replaced as
 * {@link FailedMaster} does it.
 *
 * <p>Not thread-safe.
 */
public final class MasterChange {
  private final Cluster cluster;
  private final List<ClusterHost> leaving = new ArrayList<>();
  private final List<ClusterHost> rejoining = new ArrayList<>();
  private final Map<ClusterHost, Master> successors = new LinkedHashMap<>();
  private final List<Master> added = new ArrayList<>();
  private final List<ClusterHost> byMachines = new ArrayList<>();
  private final List<ClusterHost> halfMade = new ArrayList<>();
  private final List<String> words = new ArrayList<>();
  private @Nullable ClusterHost kept;
  private MovedMasters moved = MovedMasters.NONE;

  /** The master through which the change works, and the members that its etcd lists. */
  private record Working(ClusterHost host, List<EtcdMember> members) {}

  private MasterChange(Cluster cluster) {
    this.cluster = cluster;
  }

  /** {@return a change of that cluster's masters} */
  public static MasterChange of(ClusterDescription cluster) {
    return new MasterChange(requireNonNull(cluster, "cluster").unwrap());
  }

  /** Removes a master's member, and lets the same host join again with empty data. */
  public MasterChange replace(String name) {
    ClusterHost host = host("replace", name);
    leaving.add(host);
    rejoining.add(host);
    return this;
  }

  /**
   * Removes a master, and lets a new one take its place.
   *
   * @param successor a newly installed host; it may have the same name and address. With kubeadm,
   *     it can also be the same host at a new address
   */
  public MasterChange replace(String name, Master successor) {
    ClusterHost host = host("replace", name);
    leaving.add(host);
    successors.put(host, SiteAssembly.asDescribed(cluster, successor));
    return this;
  }

  /** Removes a master that has failed, and lets OpenShift's Machine API make its successor. */
  public MasterChange replaceMachine(String name) {
    if (!cluster.platform().hasMachines()) {
      throw new IllegalArgumentException(
          "masters of the platform '%s' have no Machines to replace. Name a new host"
              .formatted(cluster.platform().name()));
    }
    ClusterHost host = host("replace", name);
    leaving.add(host);
    byMachines.add(host);
    return this;
  }

  /** Lets a described host join that has etcd set up, and is no voter. */
  public MasterChange add(String name) {
    rejoining.add(host("add", name));
    return this;
  }

  /**
   * Lets a newly installed host join. Where members have names in DNS, it takes that of a described
   * master which is silent, and which etcd no longer lists.
   */
  public MasterChange add(Master master) {
    Optional<ClusterHost> described = cluster.connections().described(master);
    if (described.isPresent()) {
      successors.put(host("add", master.name()), SiteAssembly.asDescribed(cluster, master));
    } else {
      words.add("add " + master.name());
      added.add(master);
    }
    return this;
  }

  /** Removes a master, whether it works or not. */
  public MasterChange remove(String name) {
    leaving.add(host("remove", name));
    return this;
  }

  /**
   * Keeps this master's cluster, and gives up any other cluster whose data is on the hosts. Without
   * this, two clusters refuse the change, unless the SDK can tell that one is obsolete.
   */
  public MasterChange keepClusterOf(String name) {
    kept = SetOnce.value("keepClusterOf", kept, ScopedCluster.findHostOrMember(cluster, name));
    return this;
  }

  private ClusterHost host(String verb, String name) {
    ClusterHost host = ScopedCluster.findHost(cluster, name);
    if (!host.runs(ClusterHost.Role.ETCD)) {
      throw new IllegalArgumentException(
          name + " has no etcd member, so the SDK cannot " + verb + " it");
    }
    if (changes(host)) {
      throw new IllegalArgumentException(name + " is named twice");
    }
    words.add(verb + " " + name);
    return host;
  }

  private boolean changes(ClusterHost host) {
    return leaving.contains(host) || rejoining.contains(host) || successors.containsKey(host);
  }

  /**
   * {@return the remedy} Connects to the {@linkplain ClusterDescription#withPresentMasters()
   * present masters}, to find one whose etcd answers.
   *
   * @throws IllegalArgumentException if the settings do not fit the cluster
   * @throws RefusedException if no etcd that stays answers, the {@link HistoryCheck} refuses, or
   *     the platform has no such remedy
   */
  public Remedy build() {
    if (!cluster.hasPresentMasters() && !words.isEmpty()) {
      return scoped().build();
    }
    List<ClusterHost> others = cluster.etcdHosts().stream().filter(host -> !changes(host)).toList();
    requireSomeStay(others);
    SiteAssembly.requireDistinct(
        fresh(), Stream.concat(others.stream(), rejoining.stream()).toList());
    Optional<MemberOperator> operator = cluster.traits().memberOperator();
    return operator.isPresent() ? byOperator(operator.get(), others, fresh()) : byItself(others);
  }

  private List<Master> fresh() {
    return Stream.concat(successors.values().stream(), added.stream()).toList();
  }

  private void requireSomeStay(List<ClusterHost> others) {
    if (words.isEmpty() || others.isEmpty()) {
      throw new IllegalArgumentException(
          words.isEmpty()
              ? "name a master to replace, add or remove"
              : "at least one master has to stay as it is");
    }
    if (kept != null && !others.contains(kept)) {
      throw new IllegalArgumentException(
          "you keep the cluster of %s, so that master has to stay as it is".formatted(kept.name()));
    }
  }

  /** Asks the hosts, and begins again if they show that a master has moved, or is half made. */
  private Remedy byItself(List<ClusterHost> others) {
    SitePlatform platform = KubeadmPlatform.withMoves(cluster, others.get(0).master(), moved);
    if (platform.rejoining().isEmpty()) {
      throw refused(
          Code.PLATFORM_UNSUPPORTED,
          "The SDK cannot change the masters of the platform '%s' in this way."
              .formatted(cluster.platform().name()),
          "Follow the platform's own procedure.");
    }
    MasterLogins logins = MasterLogins.attempt(cluster, fresh());
    logins.requireAnyOf(others);
    MovedMasters found = findMoved();
    if (!found.isEmpty()) {
      return atNewAddresses(found).build();
    }
    HistoryCheck histories = histories(logins.answering(), fresh());
    Working working =
        working(others.stream().filter(logins.answering()::contains).toList(), histories);
    logins.requireAllOf(rejoining);
    List<ClusterHost> anew = findHalfMade(working);
    if (!anew.isEmpty()) {
      return joiningAnew(anew).build();
    }

    SiteAssembly described = assemble(others, logins.answering(), working);
    RecoverySiteBuilder builder = RecoverySiteBuilder.of(described, platform, Optional.empty());
    Site site =
        (fresh().isEmpty()
                ? builder.withoutNewMasters()
                : builder.masters(fresh().toArray(Master[]::new)))
            .buildSite();
    Optional<EndpointMove> move =
        joinsByKubeadm(working) ? findMove(working, logins.answering(), fresh()) : Optional.empty();
    RecoveryStep<RestoreResult> first = removal(site, described.staying(), logins, working, move);
    return new Remedy(
        cluster.clock(),
        String.join(", ", words),
        name ->
            site.parts()
                .startingWith(first, move.isPresent())
                .describe(Rejoin.TITLE, rejoinIntent(working.members()))
                .check(histories)
                .build()
                .runbook(name),
        cluster.connect(working.host().name()),
        Optional.empty());
  }

  /** The plan refuses a successor that does not answer. */
  private MovedMasters findMoved() {
    return halfMade.isEmpty()
        ? MovedMasters.read(
            cluster, leaving, List.copyOf(successors.values()), (host, failure) -> Optional.empty())
        : MovedMasters.NONE;
  }

  private List<ClusterHost> findHalfMade(Working working) {
    if (!joinsByKubeadm(working) || !halfMade.isEmpty()) {
      return List.of();
    }
    List<ClusterHost> asked =
        rejoining.stream()
            .filter(host -> !awaitsStart(host, working.members()) && !moved.has(host.name()))
            .toList();
    return JoinPreparation.findHalfMade(cluster, asked, working.host());
  }

  private boolean joinsByKubeadm(Working working) {
    return cluster.traits().joinsByKubeadm() && working.host().runs(ClusterHost.Role.API);
  }

  /** {@return the masters that leave for good} */
  private List<ClusterHost> gone() {
    return leaving.stream().filter(host -> !rejoining.contains(host)).toList();
  }

  private SiteAssembly assemble(
      List<ClusterHost> others, List<ClusterHost> answering, Working working) {
    List<ClusterHost> silent = others.stream().filter(host -> !answering.contains(host)).toList();
    List<ClusterHost> taken =
        leaving.isEmpty() && successors.isEmpty()
            ? new VacantDnsNames(cluster, silent, working.members()).assign(added)
            : List.of();
    return new SiteAssembly(
        cluster,
        working.host(),
        Stream.concat(
                gone().stream().filter(host -> !answering.contains(host)),
                taken.stream().filter(others::contains))
            .toList(),
        others.stream()
            .filter(host -> answering.contains(host) && !host.equals(working.host()))
            .toList(),
        List.copyOf(rejoining),
        gone().stream().filter(answering::contains).toList(),
        fresh(),
        Stream.concat(successors.keySet().stream(), taken.stream()).toList(),
        kept != null);
  }

  /** {@return the first step, which also refuses for the growth after it} */
  private RecoveryStep<RestoreResult> removal(
      Site site,
      List<ClusterHost> bystanders,
      MasterLogins logins,
      Working working,
      Optional<EndpointMove> move) {
    MemberRetirer removal = retirer(site, logins.answering()).build();
    return new MasterRemoval(
        joinsByKubeadm(working)
            ? new JoinPreparation(
                    site, Masters.of(List.copyOf(successors.keySet())), Masters.of(halfMade), move)
                .around(removal)
            : removal,
        bystanders.stream().map(host -> cluster.connect(host.name())).toList(),
        warnings(working.members()),
        logins.examine(gone(), working.host()),
        new GrowthAfterRemoval(
            site,
            site.settings().platform(),
            site.parts().etcd().fenceRejoining(retirer(site, logins.answering())),
            // The fence gives a moved host the settings and certificates that its join needs.
            Masters.of(rejoining.stream().filter(host -> !moved.has(host.name())).toList()),
            fresh()));
  }

  /** {@return this change, of the hosts in scope} */
  private MasterChange scoped() {
    Cluster present =
        ScopedCluster.forRemedy(
            cluster,
            Stream.concat(
                Stream.of(leaving, rejoining, successors.keySet()).flatMap(Collection::stream),
                Stream.ofNullable(kept)),
            fresh());
    return copyFor(present);
  }

  /** {@return this change, where each master that has moved joins again on its own host} */
  private MasterChange atNewAddresses(MovedMasters found) {
    MasterChange change = copyFor(found.applyTo(cluster));
    change.moved = found;
    change.leaving.stream().filter(host -> found.has(host.name())).forEach(change.rejoining::add);
    change.successors.keySet().removeAll(change.rejoining);
    return change;
  }

  private MasterChange copyFor(Cluster present) {
    MasterChange change = new MasterChange(present);
    change.words.addAll(words);
    change.kept = kept == null ? null : present.entryOf(kept);
    change.added.addAll(added);
    change.leaving.addAll(present.entriesOf(leaving));
    change.rejoining.addAll(present.entriesOf(rejoining));
    change.byMachines.addAll(present.entriesOf(byMachines));
    successors.forEach((old, successor) -> change.successors.put(present.entryOf(old), successor));
    return change;
  }

  /** A second voter that has never started cannot be removed: only its start brings quorum back. */
  private boolean awaitsStart(ClusterHost host, List<EtcdMember> members) {
    return !leaving.contains(host)
        && members.stream().anyMatch(member -> member.votes() && !member.started());
  }

  /** {@return this change, where each of these hosts is its own successor} */
  private MasterChange joiningAnew(List<ClusterHost> hosts) {
    MasterChange change = new MasterChange(cluster);
    change.words.addAll(words);
    change.kept = kept;
    change.moved = moved;
    change.added.addAll(added);
    change.halfMade.addAll(hosts);
    change.leaving.addAll(Stream.concat(leaving.stream(), hosts.stream()).distinct().toList());
    change.rejoining.addAll(rejoining.stream().filter(host -> !hosts.contains(host)).toList());
    hosts.forEach(host -> change.successors.put(host, host.master()));
    change.successors.putAll(successors);
    return change;
  }

  /** A silent master that etcd no longer lists has left with an earlier restore. */
  private Optional<EndpointMove> findMove(
      Working working, List<ClusterHost> answering, List<Master> fresh) {
    List<ClusterHost> staying =
        Stream.concat(Stream.of(working.host()), answering.stream())
            .filter(host ->
                host.runs(ClusterHost.Role.API)
                    && (rejoining.contains(host) || !leaving.contains(host)))
            .distinct()
            .toList();
    List<Master> vacated =
        cluster.etcdHosts().stream()
            .filter(host ->
                leaving.contains(host)
                    || (!fresh.isEmpty() && keptMember(host, working.members()).isEmpty()))
            .map(ClusterHost::master)
            .filter(old ->
                Stream.concat(fresh.stream(), Masters.of(staying).stream())
                    .noneMatch(now -> MasterIdentity.isSameHost(now, old)))
            .toList();
    return EndpointMove.find(
        cluster,
        Stream.concat(vacated.stream(), moved.before().stream()).toList(),
        Masters.of(staying));
  }

  private List<String> warnings(List<EtcdMember> members) {
    return rejoining.stream()
        .map(host ->
            host.name()
                + keptMember(host, members)
                    .map(member ->
                        " is a %s already, so its data stays in place."
                            .formatted(member.votes() ? "voter" : "learner"))
                    .orElse(
                        " joins with empty data. Its etcd is stopped, and any old data is moved aside."))
        .toList();
  }

  private String rejoinIntent(List<EtcdMember> members) {
    return Rejoin.intent(
        Masters.of(
            rejoining.stream().filter(host -> keptMember(host, members).isEmpty()).toList()));
  }

  /** {@return the member of a host that is to be added, if that has started already} */
  private Optional<EtcdMember> keptMember(ClusterHost host, List<EtcdMember> members) {
    return members.stream()
        .filter(member -> !leaving.contains(host) && member.name().equals(cluster.memberOf(host)))
        .findFirst();
  }

  private Remedy byOperator(MemberOperator operator, List<ClusterHost> others, List<Master> fresh) {
    if (!byMachines.isEmpty() && !fresh.isEmpty()) {
      throw new IllegalArgumentException(
          "give new hosts or let the Machine API make them, not both");
    }
    List<ClusterHost> gone =
        Stream.concat(successors.keySet().stream(), byMachines.stream()).toList();
    if (leaving.stream().anyMatch(host -> !gone.contains(host) && !rejoining.contains(host))) {
      throw refused(
          Code.PLATFORM_UNSUPPORTED,
          "The SDK removes no master of OpenShift without a successor: etcd's operator decides how many members there are.",
          "Replace the master, or follow 'Managing control plane machines' in OpenShift's documentation.");
    }
    MasterLogins logins = MasterLogins.attempt(cluster, fresh);
    logins.requireAnyOf(others);
    List<ClusterHost> answering = logins.answering();
    // The operator sets a new host up, and the SDK may have no login there.
    HistoryCheck histories = histories(answering, List.of());
    Working working = working(others.stream().filter(answering::contains).toList(), histories);
    logins.requireAllOf(rejoining);
    requireNoVoterAdded(working);
    List<ClusterHost> staying =
        Stream.concat(
                Stream.of(working.host()),
                others.stream()
                    .filter(host ->
                        !host.equals(working.host())
                            && working.members().stream()
                                .anyMatch(member -> member.name().equals(cluster.memberOf(host)))))
            .toList();
    return new Remedy(
        cluster.clock(),
        String.join(", ", words),
        operator.change(
            cluster,
            new MemberOperator.Request(
                staying, gone, List.copyOf(rejoining), fresh, !byMachines.isEmpty(), histories)),
        cluster.connect(working.host().name()),
        Optional.empty());
  }

  /** An operator adds only an empty host, and nobody who says "add" means to empty a voter. */
  private void requireNoVoterAdded(Working working) {
    for (ClusterHost host : cluster.isOfBegunRun() ? List.<ClusterHost>of() : rejoining) {
      if (keptMember(host, working.members()).filter(EtcdMember::votes).isPresent()) {
        throw refused(
            Code.MEMBER_ALREADY_THERE,
            "%s is a voter of etcd already.".formatted(host.name()),
            "If it does not work, let it join again with empty data, with %s."
                .formatted(Setting.REPLACE));
      }
    }
  }

  private HistoryCheck histories(List<ClusterHost> answering, List<Master> fresh) {
    HistoryCheck.Builder check = cluster.historyCheck();
    for (ClusterHost host : answering) {
      RemoteHost remote = cluster.connect(host.name());
      if (leaving.contains(host)) {
        check.leaving(cluster.memberOf(host), remote);
      } else if (changes(host)) {
        check.rejoining(cluster.memberOf(host), remote);
      } else {
        check.staying(cluster.memberOf(host), remote, () -> cluster.etcd(host.name()));
      }
    }
    cluster.etcdHosts().stream()
        .filter(host -> !answering.contains(host) && !changes(host))
        .forEach(host -> check.silent(cluster.memberOf(host)));
    for (Master master : fresh) {
      String member = cluster.platform().memberName(master.name());
      RemoteHost remote = cluster.connections().host(master);
      if (joinsInPlace(master)) {
        check.rejoining(member, remote);
      } else {
        check.joining(member, remote);
      }
    }
    Optional.ofNullable(kept).map(cluster::memberOf).ifPresent(check::keepClusterOf);
    return check.build();
  }

  /**
   * Such a host is one of the masters, so a person may give up what 'kubeadm init' has founded
   * there.
   */
  private boolean joinsInPlace(Master fresh) {
    return cluster.traits().joinsByKubeadm()
        && successors.keySet().stream()
            .anyMatch(old ->
                old.name().equals(fresh.name()) && MasterIdentity.isSameHost(old.master(), fresh));
  }

  /** {@return a master of the cluster that is kept, whose etcd answers} */
  private Working working(List<ClusterHost> staying, HistoryCheck histories) {
    List<ClusterHost> usable =
        histories.checkBeforeRun().stream()
            .map(each -> ScopedCluster.findHostOrMember(cluster, each))
            .toList();
    List<RefusedException> failures = new ArrayList<>();
    for (ClusterHost host : usable.isEmpty() ? staying : usable) {
      try {
        if (!cluster.isArbiter(host)) {
          return new Working(host, EtcdMember.listedBy(cluster.etcd(host.name())));
        }
      } catch (RefusedException e) {
        failures.add(e);
      }
    }
    failures.forEach(ForbiddenTunnels::rethrow);
    throw refused(
        Code.ETCD_UNREACHABLE,
        "The etcd of no master that stays answers."
            + failures.stream().map(e -> " " + e.found()).collect(Collectors.joining()),
        "A change of masters needs quorum. 'recover diagnose' shows how to get it back.");
  }

  private MemberRetirer.Builder retirer(Site site, List<ClusterHost> answering) {
    MemberRetirer.Builder retirer = site.parts().etcd().retirer();
    for (ClusterHost host : leaving) {
      URI peerUrl = cluster.connections().peerUrl(host, host.master());
      if (answering.contains(host)) {
        retirer.remove(cluster.memberOf(host), peerUrl, cluster.connect(host.name()));
      } else {
        retirer.remove(cluster.memberOf(host), peerUrl);
      }
    }
    return retirer;
  }

  @Override
  public String toString() {
    return "change of masters " + words + ", not built yet";
  }
}
