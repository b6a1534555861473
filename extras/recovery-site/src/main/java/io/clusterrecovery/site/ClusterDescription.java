package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.internal.shared.Arbiters;
import io.clusterrecovery.internal.shared.MasterIdentity;
import io.clusterrecovery.internal.shared.MasterNames;
import io.clusterrecovery.internal.shared.PlanNotes;
import io.clusterrecovery.internal.shared.QuickLook;
import io.clusterrecovery.internal.shared.Quoting;
import io.clusterrecovery.internal.shared.ReadOnlyWork;
import io.clusterrecovery.internal.shared.Refusals;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A control plane as it stays from one year to the next: its platform, its hosts, and how they are
 * reached. Which hosts are broken is no part of it.
 *
 * <pre>{@code
 * try (ClusterDescription cluster = ClusterDescription.discover("master-0")) {
 *   Diagnosis found = ClusterDiagnoser.on(cluster).build().diagnose();
 *   found.remedy().orElseThrow().runbook().build().plan();
 * }
 * }</pre>
 *
 * <p>Thread-safe. A host is reached when it is first needed, and stays open until {@link #close()}.
 * A service can keep one description: its calls share the connections, and a broken one is made
 * again.
 */
public final class ClusterDescription implements AutoCloseable {
  private final SiteDocument site;
  private final String source;
  private final ClusterConnections connections;
  private @Nullable List<String> warnings;

  /** Whether the hosts are those of a run that has begun, so that a search may only forbid. */
  private final boolean begun;

  /** The hosts of the last search. They spare {@link #findHost} a search for each name. */
  private volatile List<ClusterHost> found = List.of();

  /** The description before the search for its scope; null if this is that one. */
  private final @Nullable ClusterDescription written;

  ClusterDescription(SiteDocument site, String source, ClusterConnections connections) {
    this(site, source, connections, null, false);
  }

  private ClusterDescription(
      SiteDocument site,
      String source,
      ClusterConnections connections,
      @Nullable ClusterDescription written,
      boolean begun) {
    this.begun = begun;
    this.written = written;
    this.site = site;
    this.source = source;
    this.connections = connections;
  }

  /** {@return a reader with settings, such as another SSH configuration} */
  public static ClusterReader reader() {
    return new ClusterReader();
  }

  /** {@return the cluster in a site file} See {@link ClusterReader#read}. */
  public static ClusterDescription read(Path file) {
    return reader().read(file);
  }

  /**
   * {@return the cluster of a host, as SSH calls it} See {@link ClusterReader#discover(String)}.
   */
  public static ClusterDescription discover(String host) {
    return reader().discover(host);
  }

  /** {@return the cluster of a host} See {@link ClusterReader#discover(RemoteHost)}. */
  public static ClusterDescription discover(RemoteHost host) {
    return reader().discover(host);
  }

  /**
   * {@return this cluster with the masters that it has now} These are the described hosts, unless
   * they are another cluster's by now, and the members that those list. Diagnosis, check, backup
   * and remedies find them by themselves. One of the {@link #warnings} names the differences.
   * Connects to the hosts, and changes nothing.
   *
   * <p>Both descriptions share their connections, so closing one closes both. A description that
   * has come from this method returns itself.
   */
  public ClusterDescription withPresentMasters() {
    return withPresentMasters(List.of(), List.of());
  }

  /**
   * {@return the same for a remedy}
   *
   * @param named the masters that the remedy names; they stay, although etcd may no longer list
   *     them
   * @param fresh its new masters; an earlier attempt may have made them members, and they stay new
   */
  public ClusterDescription withPresentMasters(Collection<String> named, Collection<Master> fresh) {
    return search(named, fresh, Optional.empty(), /* resuming= */ false);
  }

  /** {@return the same for a diagnosis} The members of its snapshot are hints. */
  ClusterDescription scopedForDiagnosis(Collection<String> lost, Optional<Path> snapshot) {
    return QuickLook.run(() -> search(lost, List.of(), snapshot, /* resuming= */ false));
  }

  /** {@return the same for a remedy that may resume a run, which keeps its hosts} */
  ClusterDescription scopedFor(Stream<ClusterHost> named, Collection<Master> fresh) {
    return scopedFor(named, fresh, Optional.empty());
  }

  /** {@return the same for the restore of a snapshot} */
  ClusterDescription scopedFor(
      Stream<ClusterHost> named, Collection<Master> fresh, Optional<Path> snapshot) {
    return QuickLook.run(
        () -> search(named.map(ClusterHost::name).toList(), fresh, snapshot, /* resuming= */ true));
  }

  private ClusterDescription search(
      Collection<String> named,
      Collection<Master> fresh,
      Optional<Path> snapshot,
      boolean resuming) {
    if (hasPresentMasters()) {
      return this;
    }
    ClusterDescription start = startingAt(site, begun);
    SnapshotHosts saved =
        new SnapshotHosts(begun ? Optional.empty() : snapshot.or(connections.caller()::snapshot));
    Scope scope =
        ReadOnlyWork.run(() -> new MasterSearch(start, named, fresh, saved).find(resuming));
    found = scope.hosts();
    SiteDocument now = scope.hosts().equals(hosts()) ? site : site.rewritten(scope.hosts());
    return new ClusterDescription(now, source, start.connections.within(scope, now), this, begun);
  }

  /** {@return the start of a search, which remembers nothing of the hosts} */
  ClusterDescription startingAt(SiteDocument masters, boolean begun) {
    return new ClusterDescription(masters, source, connections.sharedWith(masters), null, begun);
  }

  ClusterDescription ofBegunRun() {
    return new ClusterDescription(site, source, connections, null, true);
  }

  boolean isOfBegunRun() {
    return begun;
  }

  Scope scope() {
    return connections.scope();
  }

  /** Adds the differences between the site file and the scope to the first plan of a run. */
  void tellScope(Plan.Builder plan) {
    outdatedWarning().ifPresent(plan::warn);
    scope().warnings().forEach(plan::warn);
    scope().unread().forEach(plan::warn);
    if (written != null && !written.hosts().equals(hosts())) {
      plan.note(PlanNotes.SCOPE.of(written.site.noteMasters(hosts())));
    }
  }

  /**
   * {@return a test whether a backup with these members is of this cluster's own history} Such a
   * backup shares a member with the cluster, or with another such backup. Only a description from
   * {@link #withPresentMasters()} also asks its hosts. The test is not thread-safe.
   *
   * @param store gives the members of each backup in the store, if they are needed
   */
  public Predicate<List<EtcdMember>> ownBackups(Supplier<List<List<EtcdMember>>> store) {
    return new OwnBackups(this, requireNonNull(store, "store"));
  }

  /** {@return the host of that name} Searches for a name that the site file lacks. */
  ClusterHost findHost(String name) {
    return Stream.concat(hosts().stream(), found.stream())
        .filter(host -> host.name().equals(name))
        .findFirst()
        .orElseGet(() -> scopedFor(hosts().stream(), List.of()).host(name));
  }

  /** {@return this description's entries for the hosts of another one} */
  List<ClusterHost> entriesOf(Collection<ClusterHost> others) {
    return others.stream().map(this::entryOf).toList();
  }

  ClusterHost entryOf(ClusterHost other) {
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
  ClusterDescription withHosts(List<ClusterHost> present) {
    ClusterDescription known = new ClusterDescription(site.withHosts(present), source, connections);
    return new ClusterDescription(known.site, source, connections, known, begun);
  }

  /** {@return the present masters without these former ones} */
  ClusterDescription without(List<ClusterHost> former) {
    return rewritten(hosts().stream().filter(host -> !former.contains(host)).toList());
  }

  /** {@return the present masters with other entries} */
  ClusterDescription rewritten(List<ClusterHost> entries) {
    SiteDocument now = site.rewritten(entries);
    return new ClusterDescription(
        now, source, connections.within(scope(), now), requireNonNull(written), begun);
  }

  /** {@return the size of etcd in the site file, before any search} */
  int countWrittenMembers() {
    return (written == null ? this : written).etcdHosts().size();
  }

  boolean hasPresentMasters() {
    return written != null;
  }

  /** {@return the one warning of a site file whose masters have changed} */
  Optional<String> outdatedWarning() {
    List<Master> now = SiteAssembly.masters(hosts());
    List<Master> before = written == null ? now : SiteAssembly.masters(written.hosts());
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

  /** {@return how the hosts run etcd} */
  public PlatformType platform() {
    return site.platform();
  }

  /** {@return all hosts} */
  public List<ClusterHost> hosts() {
    return site.hosts();
  }

  /**
   * {@return the host of that name}
   *
   * @throws IllegalArgumentException if there is none
   */
  public ClusterHost host(String name) {
    return hosts().stream()
        .filter(host -> host.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "the site has no master '%s'. Its masters: %s"
                        .formatted(
                            name,
                            String.join(", ", hosts().stream().map(ClusterHost::name).toList()))));
  }

  /** {@return the connection to the host of that name} It is closed with this description. */
  public RemoteHost connect(String name) {

    return connections.host(host(name).master());
  }

  /** {@return the way to the etcd of that host, through the host} Connects to the host. */
  public EtcdCluster etcd(String name) {
    return connections.etcd(host(name).master()).build();
  }

  /** {@return all keys, as a site file has them} */
  public SiteSection settings() {
    return site.top();
  }

  /**
   * {@return a sentence with file and line for each value that is wrong or has no effect} Such a
   * value stops only an operation that needs it. {@link #read} logs these warnings.
   */
  public synchronized List<String> warnings() {
    if (warnings == null) {
      warnings =
          written == null
              ? SiteKeys.findWarnings(site)
              : Stream.concat(written.warnings().stream(), outdatedWarning().stream()).toList();
    }
    return warnings;
  }

  /** {@return the text of a site file that describes this cluster} */
  public String text() {
    return site.text();
  }

  /** {@return the resource, which is now closed with this description} */
  public <T extends AutoCloseable> T closeLater(T resource) {
    return connections.resources().add(requireNonNull(resource, "resource"));
  }

  /**
   * {@return this description's one resource of that type} The first call opens it, and {@link
   * #close()} closes it. For an add-on, whose calls must not each leave a connection.
   */
  public <T extends AutoCloseable> T share(Class<T> type, Supplier<T> opening) {
    return connections.resources().share(requireNonNull(type, "type"), opening);
  }

  MasterNames masterNames() {
    return MasterNames.of(
        hosts().stream().map(host -> Map.entry(connections.nameOf(host.master()), host.name())));
  }

  PlatformTraits traits() {
    return PlatformTraits.of(platform());
  }

  SiteDocument site() {
    return site;
  }

  /** {@return the host or file that this description is from, as {@code recover} takes it} */
  String source() {
    return source;
  }

  ClusterConnections connections() {
    return connections;
  }

  /** {@return the host of a member that a refusal has named, or else as {@link #findHost}} */
  ClusterHost hostOrMember(String name) {
    return etcdHosts().stream()
        .filter(host -> host.member().equals(name) || memberOf(host).equals(name))
        .findFirst()
        .orElseGet(() -> findHost(name));
  }

  /** {@return the name under which etcd lists a host's member} */
  String memberOf(ClusterHost host) {
    return host.member().equals(host.name()) ? platform().memberName(host.name()) : host.member();
  }

  /** {@return whether the SDK can correct DNS records} */
  boolean hasZone() {
    return settings().section("aws").keys().contains("zone");
  }

  /** {@return whether members reach each other by names, and so need DNS} */
  boolean hasPeerNames() {
    return etcdHosts().stream()
        .flatMap(host -> host.peerUrl().stream())
        .anyMatch(url -> MasterIdentity.dnsNameOf(url).isPresent());
  }

  /**
   * {@return whether a host is an arbiter: it has only the role etcd, on a platform with arbiters}
   * If the description has no such host, it may predate the role, so the host is asked.
   */
  boolean isArbiter(ClusterHost host) {
    if (!traits().allowsArbiters()) {
      return false;
    }
    return hosts().stream().allMatch(each -> each.runs(ClusterHost.Role.API))
        ? Arbiters.isArbiter(connect(host.name()))
        : !host.runs(ClusterHost.Role.API);
  }

  List<ClusterHost> etcdHosts() {
    return hosts().stream().filter(host -> host.runs(ClusterHost.Role.ETCD)).toList();
  }

  /** Closes all connections, except those that the caller has given. */
  @Override
  public void close() {
    connections.close();
  }

  @Override
  public String toString() {
    return Printable.line(platform().name() + " on " + hosts());
  }
}
