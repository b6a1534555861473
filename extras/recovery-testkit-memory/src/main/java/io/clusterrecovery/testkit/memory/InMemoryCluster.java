package io.clusterrecovery.testkit.memory;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Master;
import io.clusterrecovery.Provisioner;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.DnsUpdaterBuilder;
import io.clusterrecovery.aws.LoadBalancerUpdater;
import io.clusterrecovery.aws.LoadBalancerUpdaterBuilder;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterReader;
import io.clusterrecovery.site.Remedy;
import io.clusterrecovery.site.internal.cluster.SimulatedClients;
import io.clusterrecovery.testkit.memory.internal.aws.ModelBalancer;
import io.clusterrecovery.testkit.memory.internal.aws.ModelZone;
import io.clusterrecovery.testkit.memory.internal.etcd.DirectWorld;
import io.clusterrecovery.testkit.memory.internal.kubernetes.ModelApiServer;
import io.clusterrecovery.testkit.memory.internal.kubernetes.ModelNodes;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.route53.Route53Client;

/**
 * A control plane in memory: hosts with etcd, an API server with certificate requests, a DNS zone
 * and a load balancer. The real operations, the diagnosis and its remedies run on it, with their
 * real checks and refusals. It needs no root, opens no socket, and has nothing to close.
 * Thread-safe.
 *
 * <pre>{@code
 * InMemoryCluster cluster = InMemoryCluster.start(folder, "master-0", "master-1", "master-2");
 * Path snapshot = cluster.saveSnapshot();
 * cluster.lose("master-1", "master-2");
 * RestoreResult restored =
 *     cluster.carryOut(
 *         cluster.restorer("master-0").fromSnapshot(snapshot).lost("master-1", "master-2").build());
 * }</pre>
 *
 * <p>The N-th master has the peer URL {@code http://etcd-N.cluster.test:2380}, counted from 0, and
 * hosts resolve that name in the zone. A method that takes the name of a host throws {@link
 * IllegalArgumentException} if there is no such host. {@code docs/testing.md} lists what the model
 * does not imitate.
 */
public final class InMemoryCluster {
  /** The id of the private zone {@code cluster.test}. */
  public static final String ZONE_ID = ModelZone.ID;

  /** The ARN of the target group {@code api}, which has the masters by address, on port 6443. */
  public static final String TARGET_GROUP = ModelBalancer.GROUP;

  /** Elections, health checks and the leases of nodes have noticed a loss after this time. */
  private static final Duration NOTICED = Duration.ofMinutes(2);

  private final Path folder;
  private final List<String> founders;
  private final ClusterClock clock = new ClusterClock();
  private final ModelZone zone = new ModelZone(clock);
  private final DirectWorld world = new DirectWorld(clock, zone::resolve);
  private final ModelNodes nodes = new ModelNodes(clock, world::hasQuorum, world::isOn);
  private final ModelBalancer balancer = new ModelBalancer(clock, nodes::serves);

  private InMemoryCluster(Path folder, List<String> founders) {
    this.founders = founders;
    this.folder = folder;
  }

  /**
   * Starts a healthy cluster.
   *
   * @param folder an existing folder for snapshots, such as JUnit's {@code @TempDir}
   * @param masters the names of the hosts, which are also those of their members and nodes
   * @throws IllegalArgumentException if there is no master, or a name is given twice
   */
  public static InMemoryCluster start(Path folder, String... masters) {
    if (masters.length == 0) {
      throw new IllegalArgumentException("a cluster needs at least one master");
    }
    InMemoryCluster cluster =
        new InMemoryCluster(requireNonNull(folder, "folder"), List.of(masters));
    cluster.found();
    return cluster;
  }

  /**
   * {@return a cluster to practise on, which has lost master-1 and master-2} {@code master-0} is
   * left. Its files are deleted when the program ends.
   *
   * <pre>{@code
   * var memory = practice();
   * var cluster = ClusterOperations.of(memory.description());
   * }</pre>
   *
   * @throws UncheckedIOException if no temporary folder can be made
   */
  public static InMemoryCluster practice() {
    try {
      Path folder = Files.createTempDirectory("cluster-in-memory-");
      Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder), "practice folder"));
      InMemoryCluster cluster = start(folder, "master-0", "master-1", "master-2");
      cluster.lose("master-1", "master-2");
      return cluster;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void delete(Path folder) {
    try (Stream<Path> all = Files.walk(folder)) {
      all.sorted(Comparator.reverseOrder()).forEach(path -> path.toFile().delete());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void found() {
    Map<String, URI> peerUrls = new LinkedHashMap<>();
    for (String name : founders) {
      String record = "etcd-" + peerUrls.size();
      world.create(name);
      peerUrls.put(name, peerUrl(record));
      zone.point(record, address(name));
      nodes.addJoined(name, address(name));
      balancer.add(address(name));
    }
    world.found(peerUrls);
    clock.skip(NOTICED);
    world.write("/registry/namespaces/default");
  }

  // ---- What happens to the cluster --------------------------------------------------------------

  /**
   * Writes a key to etcd. The model keeps no values.
   *
   * @throws IllegalStateException if etcd has no quorum
   */
  public void write(String key) {
    world.write(requireNonNull(key, "key"));
  }

  /**
   * Saves a snapshot of etcd, in etcd's own format. Only this cluster can restore it.
   *
   * @return a new file in the cluster's folder
   * @throws IllegalStateException if etcd has no quorum
   * @throws UncheckedIOException if the file cannot be written
   */
  public Path saveSnapshot() {
    byte[] snapshot = world.snapshot();
    try {
      return Files.write(Files.createTempFile(folder, "snapshot-", ".db"), snapshot);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Switches hosts off for good. Two minutes pass on the {@link #clock()}, so all parts notice. */
  public void lose(String... hosts) {
    change(hosts, world::lose);
  }

  /** Stops etcd on hosts that stay on. Two minutes pass. */
  public void stopEtcd(String... hosts) {
    change(hosts, world::stopEtcd);
  }

  /** Starts etcd again, unless it is fenced or has no sound data. Two minutes pass. */
  public void startEtcd(String... hosts) {
    change(hosts, world::startEtcd);
  }

  /** Ends a run's fence, as an operator would by hand. etcd stays stopped. Two minutes pass. */
  public void liftFence(String... hosts) {
    change(hosts, world::liftFence);
  }

  /**
   * Overwrites pages of etcd's database, so that etcd crashes at each start. Two minutes pass.
   *
   * @throws IllegalStateException if a host has no data
   */
  public void damageDatabase(String... hosts) {
    change(hosts, host -> world.damage(host, MemberHealth.Data.DATABASE_DAMAGED));
  }

  /**
   * Breaks a checksum in etcd's log, so that etcd crashes at each start. A damaged database stays
   * damaged. Two minutes pass.
   *
   * @throws IllegalStateException if a host has no data
   */
  public void damageLog(String... hosts) {
    change(hosts, host -> world.damage(host, MemberHealth.Data.LOG_DAMAGED));
  }

  /** Cuts each of these hosts off from all others. The SDK still reaches it. Two minutes pass. */
  public void cutOff(String... hosts) {
    change(hosts, world::cutOff);
  }

  /** Ends {@link #cutOff}. Two minutes pass. */
  public void reconnect(String... hosts) {
    change(hosts, world::reconnect);
  }

  /** Raises etcd's alarm NOSPACE, as if old revisions had filled these masters' databases. */
  public void fillDatabase(String... hosts) {
    change(hosts, world::fillDatabase);
  }

  private void change(String[] hosts, Consumer<String> change) {
    nodes.catchUp();
    List.of(hosts).forEach(change);
    clock.skip(NOTICED);
  }

  /**
   * Creates empty hosts. As soon as the API answers, the kubelet of each requests its client
   * certificate. When that is issued, it registers its node and requests its serving certificate.
   *
   * @throws IllegalArgumentException if a name is taken, also by a lost host
   */
  public void create(String... hosts) {
    for (String name : hosts) {
      world.create(name);
      nodes.addNew(name, address(name));
    }
  }

  /** {@return a provisioner that {@linkplain #create creates} hosts} */
  public Provisioner provisioner() {
    return new Provisioner() {
      @Override
      public Optional<Master> find(String name) {
        return Optional.of(name)
            .filter(host -> world.has(host) && world.isOn(host))
            .map(InMemoryCluster.this::master);
      }

      @Override
      public Master make(String name) {
        create(name);
        return master(name);
      }

      @Override
      public String toString() {
        return "provisioner of the cluster in memory";
      }
    };
  }

  /** {@return that host's name and address} */
  public Master master(String name) {
    return new Master(name, address(name));
  }

  // ---- The five operations, with their connections made -----------------------------------------

  /** {@return a restore on that host, with its member and etcd} Add the source and what is lost. */
  public QuorumRestorerBuilder restorer(String survivor) {
    return QuorumRestorer.on(host(survivor))
        .etcd(etcd(survivor))
        .member(survivor, world.peerUrl(survivor))
        .method(restoreMethod())
        .safetySnapshotsIn(folder);
  }

  /** {@return an approval at the cluster's API} Add the expected nodes and the start time. */
  public CsrApprover.Builder approver() {
    return CsrApprover.on(api());
  }

  /** {@return an update of the cluster's zone} Add the records. */
  public DnsUpdaterBuilder dnsUpdater() {
    return DnsUpdater.on(route53()).zone(ZONE_ID);
  }

  /** {@return an update of the cluster's target group} Add the targets. */
  public LoadBalancerUpdaterBuilder loadBalancerUpdater() {
    return LoadBalancerUpdater.on(loadBalancing()).targetGroup(TARGET_GROUP);
  }

  /** {@return a growth of the etcd that runs on that host} Add the new members. */
  public MemberExpander.Builder expander(String member) {
    return MemberExpander.on(etcd(member)).starter(memberStarter()).hostOf(member, host(member));
  }

  /** Carries an operation out by the cluster's {@link #clock()}, so that no wait takes time. */
  public <R> R carryOut(RecoveryStep<R> operation) {
    return RunContext.builder().clock(clock).build().carryOut(operation);
  }

  // ---- Diagnosis and remedies -------------------------------------------------------------------

  /**
   * {@return a description with the API, the zone and the target group} Diagnosis, remedies and
   * {@code ClusterOperations} work with it, by the cluster's {@link #clock()}.
   *
   * @param masters the hosts to describe; without any, those that the cluster was started with
   * @throws UncheckedIOException if the site file cannot be written to the cluster's folder
   */
  public ClusterDescription description(String... masters) {
    return description(
        ClusterDescription.reader()
            .aws(route53(), loadBalancing())
            .zone(ZONE_ID)
            .targetGroups(TARGET_GROUP),
        masters);
  }

  /**
   * {@return a description with the API, and with the DNS service, load balancer and witnesses of
   * your reader}
   */
  public ClusterDescription description(ClusterReader reader, String... masters) {
    return world.describe(
        masters.length == 0 ? founders : List.of(masters),
        folder,
        new SimulatedClients(this::api, clock),
        reader);
  }

  /** Runs a remedy by the cluster's {@link #clock()}. The report has a refusal or a failure. */
  public Report run(Remedy remedy) {
    return remedy.runbook().clock(clock).build().run();
  }

  // ---- The parts, for code that makes its own builders ------------------------------------------

  /**
   * {@return the cluster's clock, which skips every pause} A single operation takes it by itself.
   * Give it to a {@code Runbook}, which otherwise really waits.
   */
  public Clock clock() {
    return clock;
  }

  /** {@return that host} It runs only the SDK's own commands for etcd. */
  public RemoteHost host(String name) {
    return world.host(name);
  }

  /** {@return the IP address of that host} */
  public String address(String host) {
    return world.address(host);
  }

  /**
   * {@return the peer URL with the name of a DNS record}
   *
   * @param record such as {@code etcd-1}; it need not exist yet
   */
  public URI peerUrl(String record) {
    return URI.create("http://%s.%s:2380".formatted(record, ModelZone.NAME));
  }

  /** {@return the endpoint of etcd on that host} */
  public EtcdCluster etcd(String host) {
    return world.endpoints(List.of(host));
  }

  /** {@return how etcd is restored on the cluster's hosts} */
  public RestoreMethod restoreMethod() {
    return world.restoreMethod();
  }

  /** {@return how a new member is started on the cluster's hosts} */
  public MemberStarter memberStarter() {
    return world.memberStarter();
  }

  /** {@return a client of the API, which answers while etcd has quorum} */
  public ApiClient api() {
    return new ModelApiServer(clock, nodes).client();
  }

  /** {@return a client of Route 53, which has the zone {@link #ZONE_ID}} */
  public Route53Client route53() {
    return zone;
  }

  /** {@return a client of Elastic Load Balancing, which has the group {@link #TARGET_GROUP}} */
  public ElasticLoadBalancingV2Client loadBalancing() {
    return balancer;
  }

  // ---- The state, read without the SDK ----------------------------------------------------------

  /** {@return whether etcd takes writes} */
  public boolean hasQuorum() {
    return world.hasQuorum();
  }

  /**
   * {@return the names of etcd's voters, in order}
   *
   * @throws IllegalStateException if etcd has no quorum
   */
  public List<String> voters() {
    return world.voters();
  }

  /**
   * {@return etcd's keys, in order}
   *
   * @throws IllegalStateException if etcd has no quorum
   */
  public Set<String> keys() {
    return world.keys();
  }

  /** {@return the hosts whose kubelets wait for the approval of a certificate request, in order} */
  public List<String> awaitingApproval() {
    return nodes.awaitingApproval();
  }

  /** {@return the address of each A record, by its name in the zone, such as {@code etcd-1}} */
  public Map<String, String> records() {
    return zone.addresses();
  }

  /** {@return the addresses in the target group, without those that drain, in order} */
  public List<String> targets() {
    return balancer.registered();
  }

  @Override
  public String toString() {
    return "cluster in memory, %s quorum; etcd runs on %s"
        .formatted(hasQuorum() ? "with" : "without", world.running());
  }
}
