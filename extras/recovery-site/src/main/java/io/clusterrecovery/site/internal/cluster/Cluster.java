package io.clusterrecovery.site.internal.cluster;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.master.Arbiters;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.plan.MasterNames;
import io.clusterrecovery.internal.shared.plan.PlanEntry.RunScope;
import io.clusterrecovery.internal.shared.text.Quoting;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.PlatformType;
import io.clusterrecovery.site.SiteSection;
import io.clusterrecovery.site.internal.sitefile.Masters;
import io.clusterrecovery.site.internal.sitefile.SiteDocument;
import io.clusterrecovery.site.internal.sitefile.SiteKeys;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The inside of a {@link ClusterDescription}: the described hosts, and the connections to them.
 * Each entry of the public package unwraps a description once. Thread-safe.
 */
public final class Cluster {
  private final SiteDocument document;
  private final String source;
  private final ClusterConnections connections;
  private final Function<Cluster, ClusterDescription> describing;
  private @Nullable ClusterDescription description;
  private @Nullable List<String> warnings;

  /** Whether the hosts are those of a run that has begun, so that a search may only forbid. */
  private final boolean begun;

  /** The hosts of the last search. They spare a search for each name that the site file lacks. */
  private volatile List<ClusterHost> found = List.of();

  /** The cluster before the search for its scope; null if this is that one. */
  private final @Nullable Cluster written;

  /**
   * Makes the cluster as a site file or a discovery has it.
   *
   * @param describing wraps this cluster, and each one that is derived from it
   */
  public Cluster(
      SiteDocument document,
      String source,
      ClusterConnections connections,
      Function<Cluster, ClusterDescription> describing) {
    this(document, source, connections, describing, null, false);
  }

  private Cluster(
      SiteDocument document,
      String source,
      ClusterConnections connections,
      Function<Cluster, ClusterDescription> describing,
      @Nullable Cluster written,
      boolean begun) {
    this.document = document;
    this.source = source;
    this.connections = connections;
    this.describing = describing;
    this.written = written;
    this.begun = begun;
  }

  private Cluster with(
      SiteDocument masters,
      ClusterConnections reached,
      @Nullable Cluster before,
      boolean ofBegunRun) {
    return new Cluster(masters, source, reached, describing, before, ofBegunRun);
  }

  /** {@return this cluster for callers and add-ons; the same one at each call} */
  public synchronized ClusterDescription description() {
    if (description == null) {
      description = describing.apply(this);
    }
    return description;
  }

  /**
   * {@return this cluster with the masters that a search has found}
   *
   * @param searched the connections of that search
   */
  public Cluster within(Scope scope, ClusterConnections searched) {
    found = scope.hosts();
    SiteDocument now = scope.hosts().equals(hosts()) ? document : document.rewritten(scope.hosts());
    return with(now, searched.within(scope, now), this, begun);
  }

  /**
   * {@return the host that a person means, if it is described, or the last search has found it} A
   * name's first label is enough if only one host has it.
   */
  public Optional<ClusterHost> findKnown(String name) {
    List<ClusterHost> all = Stream.concat(hosts().stream(), found.stream()).toList();
    List<ClusterHost> byLabel =
        all.stream()
            .filter(host -> !Master.isIpAddress(host.name()) && host.name().startsWith(name + "."))
            .filter(any -> !name.contains("."))
            .toList();
    return all.stream()
        .filter(host -> host.name().equals(name))
        .findFirst()
        .or(() ->
            byLabel.stream()
                .findFirst()
                .filter(
                    one -> byLabel.stream().map(ClusterHost::name).allMatch(one.name()::equals)));
  }

  public SiteDocument document() {
    return document;
  }

  /** {@return how the hosts run etcd, with the site file's settings} */
  public RestoreMethod method() {
    return platform().method(document.platformSettings());
  }

  /** {@return the start of a search, which remembers nothing of the hosts} */
  public Cluster startingAt(SiteDocument masters, boolean begun) {
    return with(masters, connections.sharedWith(masters), null, begun);
  }

  public Cluster ofBegunRun() {
    return with(document, connections, null, true);
  }

  public boolean isOfBegunRun() {
    return begun;
  }

  public Scope scope() {
    return connections.scope();
  }

  /** Adds the differences between the site file and the scope to the first plan of a run. */
  public void tellScope(Plan.Builder plan) {
    outdatedWarning().ifPresent(plan::warn);
    scope().warnings().forEach(plan::warn);
    scope().unread().forEach(plan::warn);
    if (written != null && !written.hosts().equals(hosts())) {
      plan.add(new RunScope(written.document.noteMasters(hosts())));
    }
  }

  /** {@return this description's entries for the hosts of another one} */
  public List<ClusterHost> entriesOf(Collection<ClusterHost> others) {
    return others.stream().map(this::entryOf).toList();
  }

  public ClusterHost entryOf(ClusterHost other) {
    if (hosts().stream().noneMatch(host -> host.name().equals(other.name()))) {
      throw Refusals.refused(
          Code.MEMBER_UNKNOWN,
          "%s is no longer a master: another has its place, or an unfinished run has left it out."
              .formatted(other.name()),
          "'recover diagnose' shows today's masters, and how to end such a run.");
    }
    return host(other.name());
  }

  /** {@return this description with the masters that a remedy has left} */
  public Cluster withHosts(List<ClusterHost> present) {
    Cluster known = with(document.withHosts(present), connections, null, false);
    return with(known.document, connections, known, begun);
  }

  /** {@return the addresses of other clusters' hosts, by the person's word or by the search} */
  public List<String> foreignAddresses() {
    return Stream.concat(
            connections().caller().foreignHosts().stream(), scope().foreignAddresses().stream())
        .filter(Master::isIpAddress)
        .toList();
  }

  /** {@return the present masters without these former ones} */
  public Cluster without(List<ClusterHost> former) {
    return rewritten(hosts().stream().filter(host -> !former.contains(host)).toList());
  }

  /** {@return the present masters with other entries} */
  public Cluster rewritten(List<ClusterHost> entries) {
    SiteDocument now = document.rewritten(entries);
    return with(now, connections.within(scope(), now), requireNonNull(written), begun);
  }

  /** {@return the size of etcd in the site file, before any search} */
  public int countWrittenMembers() {
    return (written == null ? this : written).etcdHosts().size();
  }

  public boolean hasPresentMasters() {
    return written != null;
  }

  /** {@return the one warning of a site file whose masters have changed} */
  public Optional<String> outdatedWarning() {
    List<Master> now = Masters.of(hosts());
    List<Master> before = written == null ? now : Masters.of(written.hosts());
    String differences =
        Stream.of(
                tellOnly(now, before, "also uses "),
                tellOnly(before, now, "leaves out the former "))
            .flatMap(Optional::stream)
            .collect(Collectors.joining(", and "));
    String arguments =
        Stream.concat(Stream.of(source), connections.options().stream())
            .map(Quoting::ifNeeded)
            .collect(Collectors.joining(" "));
    return differences.isEmpty() || connections.isDiscovered()
        ? Optional.empty()
        : Optional.of(
            "The site file is out of date: the SDK %s. 'recover init %s' prints the file with today's masters."
                .formatted(differences, arguments));
  }

  private static Optional<String> tellOnly(List<Master> these, List<Master> others, String verb) {
    return these.stream()
        .filter(master -> !others.contains(master))
        .map(master -> "%s (%s)".formatted(master.name(), master.address()))
        .reduce((one, next) -> one + ", " + next)
        .map(verb::concat);
  }

  public MasterNames masterNames() {
    return MasterNames.of(
        hosts().stream().map(host -> Map.entry(connections.nameOf(host.master()), host.name())));
  }

  public PlatformTraits traits() {
    return PlatformTraits.of(platform());
  }

  /** {@return the host or file that this description is from, as {@code recover} takes it} */
  public String source() {
    return source;
  }

  public ClusterConnections connections() {
    return connections;
  }

  /** {@return the name under which etcd lists a host's member} */
  public String memberOf(ClusterHost host) {
    return host.member().equals(host.name()) ? platform().memberName(host.name()) : host.member();
  }

  /**
   * {@return the DNS records of these hosts} Unless the description names them, they are the names
   * in the members' peer URLs.
   */
  public List<String> recordsOf(List<ClusterHost> some) {
    if (hasRecordNames()) {
      return some.stream().map(document::requireRecord).toList();
    }
    return some.stream()
        .map(host ->
            host.peerUrl()
                .flatMap(MasterIdentity::dnsNameOf)
                .orElseThrow(() ->
                    settings()
                        .section("masters")
                        .wrong(
                            host.name(),
                            "your DNS service needs the names of its records, and master %s has neither 'dns' nor a name in its 'peerUrl'"
                                .formatted(host.name()))))
        .toList();
  }

  private boolean hasRecordNames() {
    return hosts().stream().anyMatch(host -> host.dns().isPresent());
  }

  /** {@return whether records are found by the addresses that they have} */
  public boolean findsRecordsByAddress() {
    return !hasRecordNames() && !connections.caller().own().needsRecordNames();
  }

  /** {@return the clock of this cluster's runs} */
  public Clock clock() {
    return SimulatedClients.of(platform()).map(SimulatedClients::clock).orElseGet(Clock::system);
  }

  /** {@return whether members reach each other by names, and so need DNS} */
  public boolean hasPeerNames() {
    return etcdHosts().stream()
        .flatMap(host -> host.peerUrl().stream())
        .anyMatch(url -> MasterIdentity.dnsNameOf(url).isPresent());
  }

  /**
   * {@return whether a host is an arbiter: it has only the role etcd, on a platform with arbiters}
   * If the description has no such host, it may predate the role, so the host is asked.
   */
  public boolean isArbiter(ClusterHost host) {
    if (!traits().allowsArbiters()) {
      return false;
    }
    return hosts().stream().allMatch(each -> each.runs(ClusterHost.Role.API))
        ? Arbiters.isArbiter(connect(host.name()))
        : !host.runs(ClusterHost.Role.API);
  }

  public List<ClusterHost> etcdHosts() {
    return hosts().stream().filter(host -> host.runs(ClusterHost.Role.ETCD)).toList();
  }

  /** {@return a comparison of the hosts' data that knows where the members are} */
  public HistoryCheck.Builder historyCheck() {
    HistoryCheck.Builder check = HistoryCheck.by(method());
    tellPlaces(check::memberAt);
    return check;
  }

  /** Tells each member's address and the name in its peer URL, unless another cluster is there. */
  public void tellPlaces(BiConsumer<String, Master> memberAt) {
    for (ClusterHost host : etcdHosts()) {
      if (scope().hintAt(host.master()).isEmpty()) {
        memberAt.accept(memberOf(host), host.master());
        host.peerUrl()
            .flatMap(MasterIdentity::dnsNameOf)
            .ifPresent(name -> memberAt.accept(memberOf(host), new Master(host.name(), name)));
      }
    }
  }

  public PlatformType platform() {
    return document.platform();
  }

  public List<ClusterHost> hosts() {
    return document.hosts();
  }

  public ClusterHost host(String name) {
    return host(name, "");
  }

  /** {@return the same} The advice ends the message about an unknown name. */
  public ClusterHost host(String name, String advice) {
    return hosts().stream()
        .filter(host -> host.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the site has no master '%s'. Its masters: %s%s"
                    .formatted(
                        name,
                        String.join(", ", hosts().stream().map(ClusterHost::name).toList()),
                        advice)));
  }

  public RemoteHost connect(String name) {

    return connections.host(host(name).master());
  }

  public EtcdCluster etcd(String name) {
    return connections.etcd(host(name).master()).build();
  }

  public SiteSection settings() {
    return document.top();
  }

  public synchronized List<String> warnings() {
    if (warnings == null) {
      warnings =
          written == null
              ? SiteKeys.findWarnings(document)
              : Stream.concat(written.warnings().stream(), outdatedWarning().stream()).toList();
    }
    return warnings;
  }

  /** A site file without roles may be of hosts that run etcd alone, so the host is asked. */
  public boolean isStacked(ClusterHost host) {
    boolean unsure =
        !document.rolesGiven() && !platform().impliesApiServer(document.platformSettings());
    return unsure
        ? connections.setup(host.master()).apiServer().isPresent()
        : host.runs(ClusterHost.Role.API);
  }

  @Override
  public String toString() {
    return Printable.line(platform().name() + " on " + hosts());
  }
}
