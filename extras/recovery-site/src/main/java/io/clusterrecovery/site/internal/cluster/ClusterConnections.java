package io.clusterrecovery.site.internal.cluster;

import static io.clusterrecovery.internal.shared.net.IpAddresses.bracketed;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdSetup;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.k8s.ApiTunnel;
import io.clusterrecovery.k8s.KubeAccess;
import io.clusterrecovery.k8s.internal.shared.ApiClients;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.FirstMaster;
import io.clusterrecovery.site.PlatformType;
import io.clusterrecovery.site.RecoverySiteBuilder;
import io.clusterrecovery.site.SiteSection;
import io.clusterrecovery.site.internal.sitefile.SiteDocument;
import io.clusterrecovery.site.internal.sitefile.SiteSyntax;
import io.kubernetes.client.openapi.ApiClient;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ways to the hosts, to etcd, to the API and to AWS that a description gives. Each is made when
 * it is first needed, once for all calls, and connects again if it has broken. etcd and the API are
 * reached through a master: a load balancer may still send to lost ones, and their ports may be
 * closed to this machine. Thread-safe.
 */
public final class ClusterConnections implements AutoCloseable {
  private static final int ETCD_PORT = 2379;
  private static final int PEER_PORT = 2380;
  public static final int API_PORT = 6443;
  private static final Duration ABSENCE_HOLDS = Duration.ofMinutes(1);

  private final SiteDocument site;
  private final HostAccess access;
  private final CallerSettings caller;
  private final boolean discovered;
  private final Map<String, RemoteHost> given;
  private final Scope scope;
  private final Map<String, RemoteHost> hosts = new ConcurrentHashMap<>();
  private final Map<String, RemoteHost> briefHosts = new ConcurrentHashMap<>();
  private final Map<Master, SshRoute> routes = new ConcurrentHashMap<>();
  private final Map<RemoteHost, EtcdSetup> setups = new ConcurrentHashMap<>();
  private final Map<RemoteHost, Duration> withoutEtcdAt = new ConcurrentHashMap<>();
  private final Map<Master, String> etcdAddresses = new ConcurrentHashMap<>();
  private final Map<Master, RemoteHost> lent = new ConcurrentHashMap<>();
  private final Map<Master, ApiTunnel> apiTunnels;
  private final Map<Login, RemoteHost> logins;
  private final Map<Proof, NamedLogin> named = new ConcurrentHashMap<>();
  private final OpenResources resources;

  private record Login(String target, boolean brief) {}

  private record Proof(Master master, boolean brief) {}

  /**
   * Connects to nothing yet.
   *
   * @param open hosts that are connected already, by what SSH calls them
   */
  public ClusterConnections(
      SiteDocument site, HostAccess access, CallerSettings caller, Map<String, RemoteHost> open) {
    this.caller = caller;
    this.site = site;
    this.access = access.with(site.top().section("ssh"));
    this.discovered = !open.isEmpty();
    this.apiTunnels = new ConcurrentHashMap<>();
    this.logins = new ConcurrentHashMap<>();
    this.resources = new OpenResources();
    this.given = open;
    this.scope = new Scope(site.hosts());
    hosts.putAll(open);
    open.forEach(this::closeLater);
  }

  private ClusterConnections(SiteDocument site, Scope scope, ClusterConnections shared) {
    this.site = site;
    this.caller = shared.caller;
    this.access = shared.access;
    this.discovered = shared.discovered;
    this.apiTunnels = shared.apiTunnels;
    this.logins = shared.logins;
    this.resources = shared.resources;
    this.given = shared.given;
    this.scope = scope;
    hosts.putAll(given);
  }

  /** {@return the connections of the same site with other masters} No host needs a second login. */
  ClusterConnections sharedWith(SiteDocument other) {
    return new ClusterConnections(other, new Scope(other.hosts()), this);
  }

  /** {@return the same after a search, with the set-ups that it has read} None leads to a hint. */
  ClusterConnections within(Scope found, SiteDocument other) {
    ClusterConnections within = new ClusterConnections(other, found, this);
    within.setups.putAll(setups);
    within.withoutEtcdAt.putAll(withoutEtcdAt);
    if (other.equals(site)) {
      within.routes.putAll(routes);
      within.hosts.putAll(hosts);
      within.named.putAll(named);
      within.etcdAddresses.putAll(etcdAddresses);
    }
    return within;
  }

  Scope scope() {
    return scope;
  }

  public CallerSettings caller() {
    return caller;
  }

  /** {@return the options with which a printed command reaches the same hosts} */
  public List<String> options() {
    return Stream.concat(caller.options(), access.options().stream()).toList();
  }

  /** {@return whether the description comes from a host, and not from a site file} */
  public boolean isDiscovered() {
    return discovered;
  }

  public boolean isStartOfDiscovery(Master master) {
    return given.containsKey(target(master));
  }

  public WaitLimits limits() {
    return caller.limits();
  }

  /** {@return the name that a master's host has in plans and failures} Opens no host. */
  String nameOf(Master master) {
    return Optional.<RemoteHost>ofNullable(named.get(new Proof(master, false)))
        .or(() -> Optional.ofNullable(routes.get(master)).map(route -> hosts.get(route.target())))
        .map(RemoteHost::name)
        .orElse(master.address());
  }

  public HostAccess access() {
    return access;
  }

  public RemoteHost host(Master master) {
    return label(logIn(master, hosts, false), master);
  }

  /** {@return the same for a host that may well be silent} */
  public RemoteHost briefly(Master master) {
    return label(logIn(master, briefHosts, true), master);
  }

  private RemoteHost logIn(Master master, Map<String, RemoteHost> open, boolean brief) {
    SshRoute route = route(master);
    RemoteHost plain = open.computeIfAbsent(route.target(), target -> open(master, target, brief));
    if (route.name().isEmpty()) {
      return plain;
    }
    String name = route.name().get();
    return named.computeIfAbsent(
        new Proof(master, brief),
        any -> {
          RemoteHost byName = connect(name, brief);
          // Stored runs call a new master as its alias does.
          boolean ofAlias = described(master).isEmpty() && access.isAlias(name);
          return new NamedLogin(
              (ofAlias ? byName : plain).name(), name, byName, master.address(), plain);
        });
  }

  private RemoteHost connect(String target, boolean brief) {
    return logins.computeIfAbsent(
        new Login(target, brief), any -> closeLater(target, access.open(target, brief)));
  }

  /**
   * The old and the new host of one name are two hosts. A caller's host stays as it is, because the
   * caller's own code may get it back.
   */
  private RemoteHost label(RemoteHost host, Master master) {
    Optional<Hint> hint = scope.hintAt(master);
    if (hint.isPresent()) {
      return new ReassignedHost(host.name(), master.name(), hint.get());
    }
    if (host.equals(access.own().apply(target(master)))) {
      return host;
    }
    boolean successor =
        described(master).isEmpty()
            && site.hosts().stream().anyMatch(old -> old.name().equals(master.name()));
    return new MasterHost(host, master.name() + (successor ? " (new)" : ""));
  }

  /**
   * The ids of changes contain the host's name, so a resumed run must find the same one. Whether a
   * master's name leads to its address depends on DNS and on the release. Such a host is therefore
   * called by its address.
   */
  private RemoteHost open(Master master, String target, boolean brief) {
    RemoteHost host = connect(target, brief);
    boolean resolved =
        described(master)
            .map(known -> !known.ssh().equals(target))
            .orElseGet(() -> !target.equals(master.address()) && target.equals(host.name()));
    if (!resolved || host.equals(access.own().apply(target))) {
      return host;
    }
    try (RemoteHost byAddress = access.open(master.address(), brief)) {
      return new RenamedHost(host, byAddress.name());
    }
  }

  private RemoteHost closeLater(String target, RemoteHost host) {
    if (!host.equals(access.own().apply(target))) {
      resources.add(host);
    }
    return host;
  }

  public OpenResources resources() {
    return resources;
  }

  /** Lets etcd and the API of an empty host be reached as they will be set up. */
  public void expect(Master master, FirstMaster first) {
    withoutEtcdAt.remove(host(master));
    setups.put(host(master), first.etcd());
    lent.put(master, new HostBeforeSetUp(host(master), first));
  }

  /** {@return the host from which a master's certificates and kubeconfig are read} */
  private RemoteHost credentials(Master master) {
    return lent.getOrDefault(master, host(master));
  }

  /** {@return what SSH calls a master, for a site file} It has no name that needs a proof. */
  public String target(Master master) {
    return route(master).target();
  }

  /** {@return what SSH calls a master, for a person} */
  public String reachedAs(Master master) {
    SshRoute route = route(master);
    boolean byAddress =
        Stream.of(false, true)
            .map(brief -> named.get(new Proof(master, brief)))
            .anyMatch(login -> login != null && login.usesAddress());
    return route.name().filter(any -> !byAddress).orElse(route.target());
  }

  /** A new master may have the name of a described one, and another address. */
  private SshRoute route(Master master) {
    return routes.computeIfAbsent(
        master,
        any -> described(master).map(this::chooseRoute).orElseGet(() -> chooseNewRoute(master)));
  }

  /** Nobody need wait for an SSH alias that still leads to the old host of that name. */
  private SshRoute chooseNewRoute(Master master) {
    boolean old =
        access.isAlias(master.name())
            && site.hosts().stream()
                .map(ClusterHost::master)
                .filter(known -> known.name().equals(master.name()))
                .anyMatch(known ->
                    HostAccess.resolvesTo(access.hostName(master.name()), known.address()));
    return access.route(old ? master.address() : master.name(), master.address());
  }

  private SshRoute chooseRoute(ClusterHost host) {
    int at = host.ssh().lastIndexOf('@') + 1;
    if (!discovered
        && access.own().apply(host.ssh()) == null
        && access.lacksAlias(host.ssh().substring(at), host.master().address())) {
      return SshRoute.to(host.ssh().substring(0, at) + access.aliasOf(host.master().address()));
    }
    return namesTarget(host) || given.containsKey(host.ssh())
        ? SshRoute.to(host.ssh())
        : access.route(host.name(), host.ssh(), host.ssh());
  }

  private boolean namesTarget(ClusterHost host) {
    SiteSection masters = site.top().section("masters");
    return masters.isSection(host.name())
        && masters.section(host.name()).optional("ssh").isPresent();
  }

  /** {@return a note, if the SSH configuration has settings for a host's name that are not used} */
  public Optional<String> unusedSettings(ClusterHost host) {
    return !namesTarget(host)
            && access.hasOwnSettings(host.name(), host.ssh())
            && reachedAs(host.master()).equals(host.ssh())
        ? Optional.of(
            "The SDK has not used your SSH settings for %1$s, because that name leads to no host with the address %2$s. If 'ssh %1$s' reaches this host, give it 'ssh: %1$s' in the site file."
                .formatted(host.name(), host.ssh()))
        : Optional.empty();
  }

  public Optional<ClusterHost> described(Master master) {
    return site.hosts().stream().filter(host -> host.master().equals(master)).findFirst();
  }

  public EtcdSetup setup(Master master) {
    RemoteHost host = host(master);
    EtcdSetup known = setups.get(host);
    if (known != null && !isOutdated(host)) {
      return known;
    }
    return readSetup(master);
  }

  /** {@return the set-up as it is now} A successor may have taken the host's address. */
  public EtcdSetup readSetup(Master master) {
    RemoteHost host = host(master);
    EtcdSetup read = EtcdSetup.on(host, site.platform().method(site.platformSettings()));
    setups.put(host, read);
    if (read.member().isEmpty()) {
      withoutEtcdAt.put(host, Clock.system().elapsed());
    } else {
      withoutEtcdAt.remove(host);
    }
    return read;
  }

  /** A host that showed no etcd, such as during its installation, may have one by now. */
  private boolean isOutdated(RemoteHost host) {
    Duration at = withoutEtcdAt.get(host);
    return at != null && Clock.system().elapsed().minus(at).compareTo(ABSENCE_HOLDS) > 0;
  }

  /** {@return the peer URL of a master; a new one takes the place of {@code place}} */
  public URI peerUrl(ClusterHost place, Master now) {
    // A name in the URL leads to the new master once DNS is corrected; an address does not.
    return place
        .peerUrl()
        .map(url ->
            URI.create(
                url.toString()
                    .replace(
                        "//" + bracketed(place.master().address()) + ":",
                        "//" + bracketed(now.address()) + ":")))
        .orElseGet(() -> defaultPeerUrl(now));
  }

  public URI defaultPeerUrl(Master master) {
    boolean plain =
        site.tls()
            .map(tls -> !tls)
            .orElseGet(() ->
                site.hosts().stream()
                    .flatMap(host -> host.peerUrl().stream())
                    .anyMatch(url -> "http".equals(url.getScheme())));
    return URI.create(
        "%s://%s:%s".formatted(plain ? "http" : "https", bracketed(master.address()), PEER_PORT));
  }

  /** {@return the way to a master's own etcd} */
  public EtcdCluster.Builder etcd(Master master) {
    return etcd(master, port -> etcdAddress(master, port));
  }

  /**
   * {@return the way to the etcd at an address for its port, through a master and with that
   * master's credentials}
   */
  public EtcdCluster.Builder etcd(Master master, IntFunction<String> address) {
    SiteSection settings = site.top().section("etcd");
    RemoteHost host = host(master);

    Optional<List<String>> files =
        site.tls().orElse(true) ? tls(master, settings) : Optional.empty();
    int port = settings.port("port", ETCD_PORT);
    String authority = bracketed(address.apply(port)) + ":" + port;
    EtcdCluster.Builder etcd =
        EtcdCluster.at(URI.create((files.isPresent() ? "https://" : "http://") + authority))
            .through(host);
    files.ifPresent(tls -> etcd.tlsFrom(credentials(master), tls.get(0), tls.get(1), tls.get(2)));
    files.flatMap(tls -> caller.keyPassword()).ifPresent(etcd::keyPassword);
    settings.optional("user").ifPresent(user -> etcd.user(user, passwordOf(user)));
    return etcd;
  }

  /**
   * The host is not asked again if its set-up has shown that etcd advertises the master's address.
   */
  private String etcdAddress(Master master, int port) {
    RemoteHost host = host(master);
    EtcdSetup setup = setups.get(host);
    Optional<String> advertised =
        Optional.ofNullable(setup).flatMap(EtcdSetup::clientUrl).map(MasterIdentity::hostOf);
    if (lent.containsKey(master)) {
      // An empty host gets the old master's settings, with its own address in place of the old one.
      return advertised.filter(Set.of("127.0.0.1", "localhost")::contains).orElse(master.address());
    }
    if (setup != null
        && advertised.stream().allMatch(at -> MasterIdentity.isSameAddress(at, master.address()))) {
      return master.address();
    }
    String address = etcdAddresses.get(master);
    if (address == null) {
      // A call to etcd needs only a tunnel, and tells by itself if the host is away.
      Optional<String> found =
          Reading.of(() ->
                  EtcdSetup.findListenAddress(
                      host,
                      site.platform().method(site.platformSettings()),
                      master.address(),
                      port))
              .orNote("where etcd listens on " + master.name());
      found.ifPresent(known -> etcdAddresses.put(master, known));
      return found.orElse(master.address());
    }
    return address;
  }

  private Secret passwordOf(String user) {
    return caller
        .password()
        .orElseThrow(() ->
            Refusals.refused(
                Code.ETCD_ACCESS_DENIED,
                "The site file names etcd's user '%s', and no password was given.".formatted(user),
                "Give it with %s.".formatted(Setting.ETCD_PASSWORD)));
  }

  /** The files that the site names, or the platform's, unless this host has others of its own. */
  private Optional<List<String>> tls(Master master, SiteSection settings) {
    RemoteHost host = host(master);
    Optional<PlatformType.ClientCertificate> usual = site.platform().certificate(host);
    List<String> keys = List.of("ca", "certificate", "key");
    List<String> defaults =
        usual
            .map(files -> List.of(files.ca(), files.certificate(), files.key()))
            .orElse(List.of("", "", ""));
    List<String> named =
        IntStream.range(0, keys.size())
            .mapToObj(i -> settings.optional(keys.get(i)).orElse(defaults.get(i)))
            .toList();
    EtcdSetup setup = setup(master);
    if (site.tls().isEmpty()
        && setup.clientUrl().filter(url -> "http".equals(url.getScheme())).isPresent()) {
      return Optional.empty();
    }
    if (!setup.tls().isEmpty() && (named.contains("") || !HostCommands.hasFiles(host, named))) {
      return Optional.of(setup.tls());
    }
    if (named.stream().allMatch(String::isEmpty) && setup.clientUrl().isEmpty()) {
      throw SiteSyntax.get()
          .invalid(
              "The SDK finds no settings of etcd on %s, and the site names no 'ca', 'certificate' and 'key' in 'etcd'. etcd's unit may be masked, or its settings may be gone: 'recover diagnose' names the cause."
                  .formatted(master.name()));
    }
    return Optional.of(
        IntStream.range(0, keys.size())
            .mapToObj(i -> named.get(i).isEmpty() ? settings.text(keys.get(i)) : named.get(i))
            .toList());
  }

  /**
   * {@return a client of a master's own API server} Each call reads the login anew, because
   * credentials get renewed. All clients of a master share one tunnel.
   */
  public ApiClient kubernetes(Master master) {
    Optional<SimulatedClients> simulated = SimulatedClients.of(site.platform());
    if (simulated.isPresent() && site.top().section("kubernetes").keys().isEmpty()) {
      return simulated.get().kubernetes().get();
    }
    RemoteHost host = host(master);
    ApiClient client =
        caller.own().kubernetes().map(ApiClients::copy).orElseGet(() -> readClient(master));
    ApiTunnel tunnel = apiTunnels.get(master);
    if (tunnel == null) {
      // A login can take long, and must not hold up the calls to other masters.
      ApiTunnel opened = ApiTunnel.open(host, client, master.address(), apiPort());
      tunnel = apiTunnels.putIfAbsent(master, opened);
      if (tunnel == null) {
        resources.add(opened);
        return client;
      }
      opened.close();
    }
    tunnel.route(client);
    return client;
  }

  private ApiClient readClient(Master master) {
    KubeAccess kubeconfig = login(master).access();
    return site.top()
        .section("kubernetes")
        .optional("context")
        .map(kubeconfig::context)
        .orElse(kubeconfig)
        .clientForTunnel();
  }

  public int apiPort() {
    return site.top().section("kubernetes").port("port", API_PORT);
  }

  /**
   * {@return the login to a master's API server: the one that the site names, or the platform's}
   */
  public ApiLogin login(Master master) {
    SiteSection settings = site.top().section("kubernetes");
    if (caller.own().kubernetes().isPresent()) {
      // Nobody opens it, and there is no spare login to warn of.
      return new ApiLogin(KubeAccess.onHost(credentials(master), site.platform().kubeconfig()));
    }
    return settings
        .path("kubeconfig")
        .map(KubeAccess::kubeconfig)
        .or(() ->
            settings
                .optional("kubeconfigOnMaster")
                .map(path -> KubeAccess.onHost(credentials(master), path)))
        .map(ApiLogin::new)
        .orElseGet(() ->
            PlatformTraits.of(site.platform())
                .chooseLogin(credentials(master), site.platform().kubeconfig()));
  }

  /**
   * Adds DNS and load balancer, if the site has them.
   *
   * @param names gives the masters' records, or none to find them by the lost addresses
   * @param balancing whether the masters that change have API servers
   */
  public void addCloud(RecoverySiteBuilder recovery, Supplier<String[]> names, boolean balancing) {
    OwnInfrastructure own = caller.own();
    own.dns().ifPresent(dns -> recovery.dns(dns, names.get()));
    own.balancer().filter(_ -> balancing).ifPresent(recovery::balancer);
    own.witnesses().forEach(recovery::witness);
    cloud().ifPresent(cloud -> cloud.addTo(recovery, names, balancing));
  }

  /** {@return whether the SDK can correct DNS records} */
  public boolean hasDns() {
    return caller.own().dns().isPresent()
        || caller.own().zone().isPresent()
        || site.top().section("aws").keys().contains("zone");
  }

  /** {@return whether the SDK can correct a load balancer} */
  public boolean hasBalancer() {
    return caller.own().balancer().isPresent()
        || !caller.own().targetGroups().isEmpty()
        || !site.top().section("aws").texts("targetGroups").isEmpty();
  }

  /**
   * {@return the site's section for AWS, if it has one} Without it, AWS's libraries need not be
   * there.
   */
  public Optional<SiteCloud> cloud() {
    if (site.top().section("aws").keys().isEmpty()
        && caller.own().zone().isEmpty()
        && caller.own().targetGroups().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(new SiteCloud(site, caller, resources));
  }

  @Override
  public void close() {
    resources.close();
    access.closeIdle();
  }
}
