package io.clusterrecovery.etcd.internal.shared;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.KubeadmStaticPods;
import io.clusterrecovery.etcd.OpenShift41Scripts;
import io.clusterrecovery.etcd.OpenShift4Scripts;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.components.ComponentWatch;
import io.clusterrecovery.etcd.internal.diagnosis.AdviceTrial;
import io.clusterrecovery.etcd.internal.diagnosis.ChainObserver;
import io.clusterrecovery.etcd.internal.diagnosis.ClusterObservation;
import io.clusterrecovery.etcd.internal.diagnosis.ClusterObserver;
import io.clusterrecovery.etcd.internal.diagnosis.FormerHosts;
import io.clusterrecovery.etcd.internal.diagnosis.HostToObserve;
import io.clusterrecovery.etcd.internal.diagnosis.OldClusterObserver;
import io.clusterrecovery.etcd.internal.diagnosis.Remarks;
import io.clusterrecovery.etcd.internal.members.Sighting;
import io.clusterrecovery.etcd.internal.ranking.Findings;
import io.clusterrecovery.etcd.internal.ranking.ForeignBackup;
import io.clusterrecovery.etcd.internal.snapshot.InspectedSnapshot;
import io.clusterrecovery.etcd.internal.snapshot.SnapshotInspection;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.EtcdServices;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what is wrong with an etcd cluster, and the way out that loses least. It looks at all
 * hosts at the same time, and changes nothing. {@code ClusterDiagnoser} in {@code recovery-site}
 * sets one up from a description of the cluster, and makes runbooks of the advice.
 *
 * <p>Immutable and thread-safe.
 */
public final class EtcdDiagnoser {
  private final RestoreMethod method;
  private final List<HostToObserve> hosts;
  private final Set<String> lost;
  private final List<String> foreign;
  private final List<String> reassigned;
  private final Optional<Path> snapshot;
  private final boolean hashLarge;
  private final Remarks remarks;
  private final ToLongFunction<Instant> backup;
  private final Supplier<Map<String, String>> backupMembers;
  private final Supplier<List<EtcdMember>> backupPlaces;

  private EtcdDiagnoser(Builder settings) {
    this.method = settings.method;
    this.hosts = List.copyOf(settings.hosts);
    this.lost = Set.copyOf(settings.lost);
    this.foreign = List.copyOf(settings.foreign);
    this.reassigned = List.copyOf(settings.reassigned);
    this.backup = Objects.requireNonNullElse(settings.backup, since -> 0);
    this.backupMembers = Objects.requireNonNullElse(settings.backupMembers, Map::of);
    this.backupPlaces = Objects.requireNonNullElse(settings.backupPlaces, List::of);
    this.snapshot = Optional.ofNullable(settings.snapshot);
    this.hashLarge = settings.hashLarge;
    this.remarks =
        Objects.requireNonNullElse(settings.remarks, new Remarks(note -> {}, claim -> {}));
  }

  /**
   * {@return a builder}
   *
   * @param method {@link SystemdEtcd}, {@link KubeadmStaticPods}, {@link OpenShift4Scripts} or
   *     {@link OpenShift41Scripts}
   */
  public static Builder on(RestoreMethod method) {
    return new Builder(requireNonNull(method, "method"));
  }

  /**
   * {@return the step, whose waits also look at these parts} A wait then ends early if a part keeps
   * crashing, and tells at its limit what a diagnosis would. One host on which the parts work is
   * enough, except for the kubelet and its Node.
   */
  public static <R> RecoveryStep<R> watching(
      RecoveryStep<R> step, List<RemoteHost> hosts, Link.Part... parts) {
    requireNonNull(step, "step");
    List<RemoteHost> watched = List.copyOf(hosts);
    Link.Part[] needed = parts.clone();
    return new ForwardingStep<>(
        step,
        run -> {
          Prepared<R> prepared = step.prepare(run);
          return new Prepared<>(
              prepared.plan(),
              acting ->
                  ComponentWatch.of(watched, needed).during(() -> prepared.act().apply(acting)));
        });
  }

  /**
   * {@return what is wrong, not ranked yet} A host that does not answer is part of it, and no
   * failure.
   *
   * @param kubernetes gives the proofs from a host's API server, which has that much time to
   *     answer; none for a host without one. It is called from several threads
   * @param links takes each link of each host, the most basic first
   * @param foreignBackup called when the hosts have answered
   * @throws RefusedException if the snapshot cannot be used, or the SDK does not know how the
   *     method runs etcd
   */
  public Findings find(
      BiFunction<String, Duration, List<Link>> kubernetes,
      Consumer<Link> links,
      Supplier<Optional<ForeignBackup>> foreignBackup) {
    return QuickObservation.run(() -> observe(kubernetes, links, foreignBackup));
  }

  private Findings observe(
      BiFunction<String, Duration, List<Link>> kubernetes,
      Consumer<Link> links,
      Supplier<Optional<ForeignBackup>> foreignBackup) {
    EtcdService service =
        EtcdServices.of(method)
            .orElseThrow(() ->
                refused(
                    Code.PLATFORM_UNSUPPORTED,
                    "The SDK has no diagnosis for %s.".formatted(method),
                    "Compare the masters with 'recover survivors', and restore on one of them with 'recover run'."));
    Optional<InspectedSnapshot> inspected =
        snapshot.map(file -> SnapshotInspection.of(file, hashed -> {}));
    inspected.ifPresent(read -> read.snapshot().release());
    ChainObserver chain = new ChainObserver(service, hosts, kubernetes, remarks);
    ClusterObservation seen =
        new ClusterObserver(method, service, chain.surveyed(), hashLarge, remarks)
            .observe(lost, inspected, chain::noteFailedLogin);
    Supplier<List<Sighting>> old =
        Concurrently.supply(
            () -> new OldClusterObserver(hosts, foreign, remarks).findServing(seen));
    ClusterObservation walked =
        chain.walk(seen, links).withBackup(backup, backupMembers, foreignBackup.get());
    AdviceTrial trial =
        new AdviceTrial(
            method, service, hosts, new FormerHosts(hosts, foreign, reassigned, backupPlaces));
    return OldClusterObserver.addTo(trial.find(walked, remarks), old.get());
  }

  @Override
  public String toString() {
    return "EtcdDiagnoser" + hosts.stream().map(HostToObserve::name).toList();
  }

  /** Collects the hosts; the caller closes them. Not thread-safe. */
  public static final class Builder {
    private final RestoreMethod method;
    private final List<HostToObserve> hosts = new ArrayList<>();
    private final Set<String> lost = new HashSet<>();
    private final List<String> foreign = new ArrayList<>();
    private final List<String> reassigned = new ArrayList<>();
    private @Nullable Path snapshot;
    private boolean hashLarge;
    private @Nullable Remarks remarks;
    private @Nullable ToLongFunction<Instant> backup;
    private @Nullable Supplier<Map<String, String>> backupMembers;
    private @Nullable Supplier<List<EtcdMember>> backupPlaces;

    private Builder(RestoreMethod method) {
      this.method = method;
    }

    /**
     * Adds a host that should run a member.
     *
     * @param master has the address, because a DNS name in the peer URL may lead to the host's
     *     successor by now
     * @param etcd gives the way to that member's own etcd; called only if the host answers
     * @param more finds further causes on that host; likewise
     */
    public Builder master(
        Master master,
        String member,
        URI peerUrl,
        RemoteHost host,
        Supplier<EtcdCluster> etcd,
        Supplier<List<Cause>> more) {
      URI url = Urls.requireWithPort(peerUrl);
      String address = Master.isIpAddress(Urls.host(url)) ? Urls.host(url) : master.address();
      return add(
          new HostToObserve(
              master.name(),
              Optional.of(new HostToObserve.Member(member, url, address, etcd)),
              host,
              more));
    }

    /** Adds a host that has an API server and no member, as {@link #master} does. */
    public Builder apiHost(String name, RemoteHost host, Supplier<List<Cause>> more) {
      return add(new HostToObserve(name, Optional.empty(), host, more));
    }

    private Builder add(HostToObserve host) {
      if (hosts.stream().anyMatch(other -> other.name().equals(host.name()))) {
        throw new IllegalArgumentException(
            "the host '%s' was given already".formatted(host.name()));
      }
      hosts.add(host);
      return this;
    }

    /** Vouches that these hosts are off for good. A host that answers is judged as it is. */
    public Builder lost(String... names) {
      lost.addAll(List.of(names));
      return this;
    }

    /** Says that another cluster has these addresses by now. */
    public Builder foreign(Collection<String> addresses) {
      foreign.addAll(addresses);
      return this;
    }

    /** Says that other clusters have taken these addresses from members of a snapshot or backup. */
    public Builder reassigned(Collection<String> addresses) {
      reassigned.addAll(addresses);
      return this;
    }

    /**
     * Compares the members' keys also if a database has more than 256 MiB. Writes can time out
     * while a member computes its hash.
     */
    public Builder hashLargeDatabases() {
      hashLarge = true;
      return this;
    }

    /**
     * Sets the takers of results that do not change the verdict. Both are called from several
     * threads.
     *
     * @param notes takes sentences, such as on a rotation of keys
     * @param unproven takes each proof that was left out: its claim, and the reason in parentheses
     */
    public Builder remarks(Consumer<String> notes, Consumer<String> unproven) {
      remarks =
          SetOnce.value(
              "remarks",
              remarks,
              new Remarks(requireNonNull(notes, "notes"), requireNonNull(unproven, "unproven")));
      return this;
    }

    /** Sets the newest snapshot that you have, so that the advice can compare and use it. */
    public Builder snapshot(Path file) {
      this.snapshot = SetOnce.value("snapshot", this.snapshot, file);
      return this;
    }

    /**
     * Lets the advice compare the newest backup with the other sources.
     *
     * @param revisionSince gives that backup's revision if it was taken after a time, and otherwise
     *     0; called when the hosts have answered
     */
    public Builder backup(ToLongFunction<Instant> revisionSince) {
      this.backup = SetOnce.value("backup", this.backup, revisionSince);
      return this;
    }

    /**
     * Lets the advice check that the {@link #backup} is of the members' history.
     *
     * @param byId gives the names of the members in that backup by their ids; none if they are
     *     unknown
     */
    public Builder backupMembers(Supplier<Map<String, String>> byId) {
      this.backupMembers = SetOnce.value("backupMembers", this.backupMembers, byId);
      return this;
    }

    /**
     * Lets the advice try the hosts of members that only the {@link #backup} lists.
     *
     * @param members gives its members with their URLs; called only if there is such a member
     */
    public Builder backupPlaces(Supplier<List<EtcdMember>> members) {
      this.backupPlaces = SetOnce.value("backupPlaces", this.backupPlaces, members);
      return this;
    }

    /**
     * {@return the diagnoser} Does no I/O.
     *
     * @throws IllegalStateException if no member was given
     */
    public EtcdDiagnoser build() {
      if (hosts.stream().allMatch(host -> host.member().isEmpty())) {
        throw new IllegalStateException("no member was given: name one with member(…)");
      }
      return new EtcdDiagnoser(this);
    }

    @Override
    public String toString() {
      return "EtcdDiagnoser for " + method + ", not built yet";
    }
  }
}
