package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.DnsRecords;
import io.clusterrecovery.Master;
import io.clusterrecovery.Provisioner;
import io.clusterrecovery.RecoveryOrder;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.Witness;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.k8s.MachineReplacer;
import io.clusterrecovery.k8s.Requester;
import io.clusterrecovery.site.internal.cluster.WaitLimits;
import io.clusterrecovery.site.internal.nodes.ReplacementMachines;
import io.clusterrecovery.site.internal.recovery.LazyApiClient;
import io.clusterrecovery.site.internal.recovery.NewMasters;
import io.clusterrecovery.site.internal.recovery.Site;
import io.clusterrecovery.site.internal.recovery.SiteAssembly;
import io.clusterrecovery.site.internal.recovery.SiteLayout;
import io.clusterrecovery.site.internal.recovery.SiteSettings;
import io.kubernetes.client.openapi.ApiClient;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the description of a site; each setting can be given once. Required are {@link
 * #survivor}, {@link #masters}, {@link #replacingMachines} or {@link #withoutNewMasters}, {@link
 * #hosts}, {@link #etcd}, {@link #kubernetes}, and {@link #fromSnapshot} or {@link #restoring}. Not
 * thread-safe.
 */
public final class RecoverySiteBuilder {
  private final SitePlatform platform;
  private @Nullable Master survivor;
  private @Nullable List<Master> lost;
  private @Nullable List<Master> remaining;
  private @Nullable NewMasters masters;
  private @Nullable Function<Master, RemoteHost> hosts;
  private @Nullable EtcdCluster etcd;
  private @Nullable LazyApiClient kubernetes;
  private @Nullable RecoveryOrder order;
  private @Nullable List<URI> peerUrls;
  private @Nullable DnsRecords dns;
  private @Nullable List<String> names;
  private @Nullable TargetPool balancer;
  private @Nullable Path snapshot;
  private @Nullable Path backups;
  private @Nullable Requester requester;
  private @Nullable Consumer<QuorumRestorerBuilder> restoring;
  private final List<Witness> witnesses = new ArrayList<>();
  private boolean witnessRequired;
  private boolean keysOnHosts;
  private boolean replacingMachines;
  private SiteLayout layout = SiteLayout.USUAL;
  private WaitLimits limits = WaitLimits.DEFAULTS;

  RecoverySiteBuilder(SitePlatform platform) {
    this.platform = platform;
  }

  /**
   * {@return a described site, without its new masters and the source of a restore} Connects to the
   * survivor.
   *
   * @param first sets the survivor up, if that is an empty host
   */
  static RecoverySiteBuilder of(
      SiteAssembly described, SitePlatform platform, Optional<FirstMaster> first) {
    SiteLayout layout = described.layout(first);
    RecoverySiteBuilder site = RecoverySite.on(platform);
    site.layout = layout;
    site.limits = described.cluster().connections().limits();
    if (layout.hasKubernetes()) {
      site.kubernetesBy(() -> described.kubernetes(layout));
    }
    described.addTo(site, layout);
    return site;
  }

  /** Sets the master that is left, on which quorum is restored. */
  public RecoverySiteBuilder survivor(Master survivor) {
    this.survivor = SetOnce.value("survivor", this.survivor, survivor);
    return this;
  }

  /**
   * Sets the masters that are gone for good, at least one: you vouch that they are off. Without
   * any, the restore refuses while a majority has sound data.
   */
  public RecoverySiteBuilder lost(Master... lost) {
    this.lost = SetOnce.value("lost", this.lost, atLeastOne("lost", List.of(lost)));
    return this;
  }

  /**
   * Sets the masters that are left besides the survivor; none by default. Their etcd is stopped for
   * the restore, as {@link QuorumRestorerBuilder#memberHost} does it.
   */
  public RecoverySiteBuilder remaining(Master... remaining) {
    this.remaining = SetOnce.value("remaining", this.remaining, List.of(remaining));
    return this;
  }

  /** Sets the new masters: hosts that are there, at least one. */
  public RecoverySiteBuilder masters(Master... masters) {
    List<Master> given = atLeastOne("masters", List.of(masters));
    this.masters = SetOnce.value("masters", this.masters, new NewMasters.Given(given));
    return this;
  }

  /**
   * Sets who makes the new masters.
   *
   * @param names what they are to be called, at least one
   */
  public RecoverySiteBuilder masters(Provisioner provisioner, String... names) {
    requireNonNull(provisioner, "provisioner");
    List<String> given = atLeastOne("masters", List.of(names));
    this.masters = SetOnce.value("masters", this.masters, new NewMasters.Made(provisioner, given));
    return this;
  }

  /**
   * Lets OpenShift's Machine API make the new masters: the Machines of lost masters are replaced,
   * as {@link MachineReplacer} does it.
   */
  public RecoverySiteBuilder replacingMachines() {
    this.replacingMachines = true;
    return this;
  }

  /**
   * Leaves new masters out: only quorum is restored, and the cluster cleaned. Run the recovery
   * again with new masters later. The restore then finds that it has nothing to do.
   */
  public RecoverySiteBuilder withoutNewMasters() {
    this.masters = SetOnce.value("masters", this.masters, new NewMasters.Given(List.of()));
    return this;
  }

  /**
   * Sets how a master's host is reached.
   *
   * @param hosts asked once for each master, when its host is first needed. Also asked for lost
   *     masters, so that the restore can look at one that answers; for these it may return null or
   *     throw
   */
  public RecoverySiteBuilder hosts(Function<Master, ? extends RemoteHost> hosts) {
    this.hosts = SetOnce.value("hosts", this.hosts, hosts::apply);
    return this;
  }

  /** Sets where the survivor's own etcd is reached, and with which certificates. */
  public RecoverySiteBuilder etcd(EtcdCluster etcd) {
    this.etcd = SetOnce.value("etcd", this.etcd, etcd);
    return this;
  }

  /**
   * Sets the client of the Kubernetes API. It has to reach the survivor's own API server: the load
   * balancer may still send to lost masters.
   *
   * @param client stays the caller's and is not changed
   */
  public RecoverySiteBuilder kubernetes(ApiClient client) {
    requireNonNull(client, "kubernetes");
    return kubernetesBy(() -> client);
  }

  private RecoverySiteBuilder kubernetesBy(Supplier<ApiClient> opening) {
    this.kubernetes = SetOnce.value("kubernetes", this.kubernetes, new LazyApiClient(opening));
    return this;
  }

  /** Sets the snapshot of etcd, a file on this machine, that quorum is restored from. */
  public RecoverySiteBuilder fromSnapshot(Path file) {
    this.snapshot = SetOnce.value("fromSnapshot", this.snapshot, file);
    return this;
  }

  /**
   * Sets more of the restore, such as {@link QuorumRestorerBuilder#namingLoss}, or {@link
   * QuorumRestorerBuilder#fromOwnData} where there is no snapshot.
   */
  public RecoverySiteBuilder restoring(Consumer<QuorumRestorerBuilder> settings) {
    this.restoring = SetOnce.value("restoring", this.restoring, settings);
    return this;
  }

  /**
   * Adds somebody who can tell whether a lost master is on, as {@link
   * QuorumRestorerBuilder#witness} does. Witnesses are asked for the masters given with {@link
   * #lost}, by name and address.
   */
  public RecoverySiteBuilder witness(Witness witness) {
    witnesses.add(requireNonNull(witness, "witness"));
    return this;
  }

  /** Refuses the recovery unless a witness confirms that each lost master is off. */
  public RecoverySiteBuilder requireWitness() {
    this.witnessRequired = true;
    return this;
  }

  /**
   * Sets the peer URLs of etcd, such as {@code https://etcd-0.example.com:2380}; by default {@code
   * https://ADDRESS:2380}.
   *
   * @param urls the survivor's, then one for each new master
   */
  public RecoverySiteBuilder peerUrls(URI... urls) {
    this.peerUrls = SetOnce.value("peerUrls", this.peerUrls, List.of(urls));
    return this;
  }

  /**
   * Sets whose names are corrected; none by default.
   *
   * @param names the survivor's, then one for each new master, which so takes the name that a lost
   *     one had. Without names, each new master's address replaces that of a lost master, in the
   *     same order, in all records that have it
   */
  public RecoverySiteBuilder dns(DnsRecords dns, String... names) {
    this.dns = SetOnce.value("dns", this.dns, dns);
    this.names = List.of(names);
    return this;
  }

  /** Sets the load balancer that is corrected; none by default. */
  public RecoverySiteBuilder balancer(TargetPool pool) {
    this.balancer = SetOnce.value("balancer", this.balancer, pool);
    return this;
  }

  /**
   * Sets where on this machine snapshots are kept: those for safety, and a fresh one of the
   * recovered etcd. By default those for safety go where {@link
   * QuorumRestorerBuilder#safetySnapshotsIn} says, and there is no fresh one.
   */
  public RecoverySiteBuilder backupsIn(Path folder) {
    this.backups = SetOnce.value("backupsIn", this.backups, folder);
    return this;
  }

  /** Sets the limit of a wait, more than zero. */
  public RecoverySiteBuilder limit(WaitLimit wait, Duration limit) {
    limits = limits.with(wait, limit);
    return this;
  }

  /**
   * Sets in which order new masters take part; by default the platform's, with {@linkplain
   * io.clusterrecovery.LostMastersRecoveryBuilder#startEarly an early start} of DNS and load
   * balancer.
   */
  public RecoverySiteBuilder order(RecoveryOrder order) {
    this.order = SetOnce.value("order", this.order, order);
    return this;
  }

  /**
   * Sets who asks for the certificates of new masters; by default the kind of the cluster decides,
   * as {@link CsrApprover.Builder#requester} says.
   */
  public RecoverySiteBuilder requester(Requester requester) {
    this.requester = SetOnce.value("requester", this.requester, requester);
    return this;
  }

  /**
   * Makes the key of each new master's first certificate on its host, which needs a login and
   * openssl there. Then nobody else can ask for it, and no request has to wait to see whether
   * another one claims the same node. This is the default for etcd under systemd and OpenShift 4.1,
   * where etcd's growth needs the login anyway.
   */
  public RecoverySiteBuilder keysOnHosts() {
    this.keysOnHosts = true;
    return this;
  }

  /**
   * {@return the description} Checks the settings, does no I/O.
   *
   * @throws IllegalStateException if a setting is missing, or there are too few or too many peer
   *     URLs
   */
  public RecoverySite build() {
    return buildSite().recoverySite();
  }

  Site buildSite() {
    NewMasters newMasters = replacingMachines ? ofMachines() : SetOnce.required("masters", masters);
    int members = 1 + newMasters.names().size();
    if (peerUrls != null && peerUrls.size() != members) {
      throw new IllegalStateException(
          "peerUrls(…) has %s URLs for the survivor and %s new masters"
              .formatted(peerUrls.size(), members - 1));
    }
    return new Site(
        new SiteSettings(
            platform,
            SetOnce.required("survivor", survivor),
            lost == null ? List.of() : lost,
            remaining == null ? List.of() : remaining,
            newMasters,
            SetOnce.required("hosts", hosts),
            SetOnce.required("etcd", etcd),
            layout.hasKubernetes()
                ? Optional.of(SetOnce.required("kubernetes", kubernetes))
                : Optional.empty(),
            Optional.ofNullable(order),
            peerUrls == null ? List.of() : peerUrls,
            Optional.ofNullable(dns),
            names == null ? List.of() : names,
            Optional.ofNullable(balancer),
            Optional.ofNullable(backups),
            keysOnHosts,
            Optional.ofNullable(requester),
            witnesses,
            witnessRequired,
            restore(),
            layout,
            limits),
        RecoverySite::new);
  }

  private NewMasters ofMachines() {
    if (masters != null) {
      throw new IllegalStateException("set masters(…) or replacingMachines(), not both");
    }
    return new NewMasters.OfMachines(
        new ReplacementMachines(
            SetOnce.required("kubernetes", kubernetes).get(),
            SetOnce.required("lost", lost),
            Stream.concat(
                    Stream.of(SetOnce.required("survivor", survivor)),
                    Stream.ofNullable(remaining).flatMap(List::stream))
                .toList(),
            limits));
  }

  private Consumer<QuorumRestorerBuilder> restore() {
    Path file = snapshot;
    Consumer<QuorumRestorerBuilder> more = restoring == null ? restorer -> {} : restoring;
    return file == null ? more : more.andThen(restorer -> restorer.fromSnapshot(file));
  }

  private static <T> List<T> atLeastOne(String setter, List<T> given) {
    if (given.isEmpty()) {
      throw new IllegalArgumentException(setter + "(…) needs at least one master");
    }
    return given;
  }

  @Override
  public String toString() {
    return "site on " + platform + ", not built yet";
  }
}
