package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.DnsRecords;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Master;
import io.clusterrecovery.Printable;
import io.clusterrecovery.Provisioner;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.Witness;
import io.clusterrecovery.aws.AwsClients;
import io.clusterrecovery.aws.DnsUpdaterBuilder;
import io.clusterrecovery.internal.shared.files.EditedText;
import io.clusterrecovery.internal.shared.files.InputLimit;
import io.clusterrecovery.internal.shared.net.AwsNames;
import io.clusterrecovery.internal.shared.net.DnsName;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.internal.shared.text.Quoting;
import io.clusterrecovery.site.internal.cluster.CallerSettings;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.ClusterConnections;
import io.clusterrecovery.site.internal.cluster.HostAccess;
import io.clusterrecovery.site.internal.cluster.OwnInfrastructure;
import io.clusterrecovery.site.internal.cluster.WaitLimits;
import io.clusterrecovery.site.internal.discovery.ClusterDiscovery;
import io.clusterrecovery.site.internal.discovery.ForeignPlatforms;
import io.clusterrecovery.site.internal.discovery.SystemdType;
import io.clusterrecovery.site.internal.platform.KubeadmType;
import io.clusterrecovery.site.internal.platform.OpenShift41Type;
import io.clusterrecovery.site.internal.platform.OpenShift4Type;
import io.clusterrecovery.site.internal.sitefile.InventoryText;
import io.clusterrecovery.site.internal.sitefile.SiteDocument;
import io.clusterrecovery.site.internal.sitefile.SshChoice;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.route53.Route53Client;

/**
 * Makes a {@link ClusterDescription} from a site file, from a host, or from your inventory. The
 * clients that you give it stay yours to close. Not thread-safe.
 */
public final class ClusterReader {
  private final List<PlatformType> own = new ArrayList<>();
  private final Set<SshChoice> choices = EnumSet.noneOf(SshChoice.class);
  private final Set<String> ownHosts = new LinkedHashSet<>();
  private final Set<String> foreignHosts = new LinkedHashSet<>();
  private @Nullable Path config;
  private @Nullable Secret sudo;
  private @Nullable Path snapshot;
  private Function<String, @Nullable RemoteHost> hosts = target -> null;

  private @Nullable Secret keyPassword;
  private @Nullable Secret userPassword;
  private Consumer<DnsUpdaterBuilder> dns = updater -> {};
  private WaitLimits limits = WaitLimits.DEFAULTS;
  private final SetOnce<AwsClients> aws = new SetOnce<>("aws");
  private final SetOnce<Route53Client> route53 = new SetOnce<>("aws");
  private final SetOnce<ElasticLoadBalancingV2Client> loadBalancing = new SetOnce<>("aws");
  private final SetOnce<String> zone = new SetOnce<>("zone");
  private final SetOnce<List<String>> targetGroups = new SetOnce<>("targetGroups");
  private final SetOnce<ApiClient> kubernetes = new SetOnce<>("kubernetes");
  private final SetOnce<DnsRecords> dnsRecords = new SetOnce<>("dnsRecords");
  private final SetOnce<TargetPool> targetPool = new SetOnce<>("targetPool");
  private final List<Witness> witnesses = new ArrayList<>();

  ClusterReader() {}

  /** Sets the SSH configuration, in place of the user's and of the site file's. */
  public ClusterReader sshConfig(Path file) {
    config = SetOnce.value("sshConfig", config, file);
    return this;
  }

  /**
   * Connects with the system's ssh, as {@link io.clusterrecovery.ssh.SshHostBuilder#systemSsh}
   * does.
   */
  public ClusterReader systemSsh() {
    choices.add(SshChoice.SYSTEM_SSH);
    return this;
  }

  /**
   * Reaches etcd and the API through a command on the host, for SSH servers that forbid forwarding.
   */
  public ClusterReader withoutForwarding() {
    choices.add(SshChoice.NO_FORWARDING);
    return this;
  }

  /** Sets the password that sudo wants on the hosts. */
  public ClusterReader sudoPassword(Secret password) {
    sudo = SetOnce.value("sudoPassword", sudo, password);
    return this;
  }

  /** Sets the password of the key with which clients reach etcd, if that key is encrypted. */
  public ClusterReader etcdKeyPassword(Secret password) {
    keyPassword = SetOnce.value("etcdKeyPassword", keyPassword, password);
    return this;
  }

  /** Sets the password of the user that the site file names under {@code etcd}. */
  public ClusterReader etcdPassword(Secret password) {
    userPassword = SetOnce.value("etcdPassword", userPassword, password);
    return this;
  }

  /** Adds settings for the site's zone, such as {@link DnsUpdaterBuilder#acceptAlias}. */
  public ClusterReader dns(Consumer<DnsUpdaterBuilder> settings) {
    dns = dns.andThen(settings);
    return this;
  }

  /** Sets the clients of AWS, in place of those for the site file's profile and region. */
  public ClusterReader aws(AwsClients clients) {
    aws.set(clients);
    return this;
  }

  /**
   * Sets your own clients for the zone and the target groups. EC2 is then asked only if the site
   * file says {@code ec2Witness: true}, so the groups must have addresses, not instances.
   */
  public ClusterReader aws(Route53Client dns, ElasticLoadBalancingV2Client balancing) {
    route53.set(dns);
    loadBalancing.set(balancing);
    return this;
  }

  /** Sets the zone of Route 53 by its id or name, in place of the site file's. */
  public ClusterReader zone(String idOrName) {
    zone.set(AwsNames.isZoneId(idOrName) ? idOrName : DnsName.require(idOrName));
    return this;
  }

  /** Sets the target groups of the API by their ARNs, in place of the site file's. */
  public ClusterReader targetGroups(String... arns) {
    targetGroups.set(Stream.of(arns).map(AwsNames::requireGroupArn).distinct().toList());
    return this;
  }

  /**
   * Sets the login to the Kubernetes API, in place of a kubeconfig. The SDK does not change the
   * client. It sends its own calls through SSH to each master's API server, whose certificate must
   * be valid for the name in the client's address.
   */
  public ClusterReader kubernetes(ApiClient client) {
    kubernetes.set(client);
    return this;
  }

  /**
   * Sets a DNS service other than Route 53. Unless it can {@linkplain DnsRecords#replacing find
   * records by address}, a master's record is its {@code dns}, or else the name in its peer URL.
   */
  public ClusterReader dnsRecords(DnsRecords service) {
    dnsRecords.set(service);
    return this;
  }

  /** Sets a load balancer outside AWS. */
  public ClusterReader targetPool(TargetPool pool) {
    targetPool.set(pool);
    return this;
  }

  /** Adds somebody whom each restore asks whether a lost master's host is on. */
  public ClusterReader witness(Witness witness) {
    witnesses.add(requireNonNull(witness, "witness"));
    return this;
  }

  /** Sets the limit of a wait in this cluster's remedies, more than zero. */
  public ClusterReader limit(WaitLimit wait, Duration limit) {
    limits = limits.with(wait, limit);
    return this;
  }

  /**
   * Gives hosts that the caller has opened and closes. Others are opened by SSH.
   *
   * @param byTarget by a host's {@link ClusterHost#ssh}
   */
  public ClusterReader hosts(Map<String, ? extends RemoteHost> byTarget) {
    hosts = new HashMap<String, RemoteHost>(byTarget)::get;
    return this;
  }

  /**
   * Gives hosts likewise, also those that a {@link Provisioner} makes later.
   *
   * @param byTarget gets a host's {@link ClusterHost#ssh}, or a new master's name or address, until
   *     it has given a host for that. Null leaves the host to SSH
   */
  public ClusterReader hosts(Function<String, ? extends @Nullable RemoteHost> byTarget) {
    requireNonNull(byTarget, "byTarget");
    Map<String, RemoteHost> given = new ConcurrentHashMap<>();
    hosts = target -> given.computeIfAbsent(target, byTarget);
    return this;
  }

  /**
   * Vouches that the host at this IP address is a master of the cluster, although no described
   * master lists it. Remedies may then change that host, and the members that it lists.
   */
  public ClusterReader ownHost(String address) {
    ownHosts.add(requireAddress(address, foreignHosts));
    return this;
  }

  /**
   * Vouches that the host at this IP address belongs to another cluster, such as a copy. That
   * cluster then no longer refuses a restore. The SDK refuses this word for a present member.
   */
  public ClusterReader foreignHost(String address) {
    foreignHosts.add(requireAddress(address, ownHosts));
    return this;
  }

  private static String requireAddress(String address, Set<String> opposite) {
    if (!Master.isIpAddress(address) || IpAddresses.isOfEveryHost(address)) {
      throw new IllegalArgumentException(
          "an own or foreign host needs its IP address, not '%s'"
              .formatted(Printable.line(address)));
    }
    if (MasterIdentity.ofHost(opposite).hasAddress(address)) {
      throw new IllegalArgumentException(address + " cannot be both an own and a foreign host");
    }
    return address;
  }

  /**
   * Sets a snapshot whose members are tried, if the host's own data does not list them. The
   * snapshot must have the host's member, by name and peer URL. Its other members are hints: the
   * cluster may live on there.
   */
  public ClusterReader snapshot(Path file) {
    snapshot = SetOnce.value("snapshot", snapshot, file);
    return this;
  }

  /** Adds a platform, which comes before the built-in ones. */
  public ClusterReader platform(PlatformType type) {
    own.add(requireNonNull(type, "type"));
    return this;
  }

  /** {@return all platforms, in the order in which a host is tried for them} */
  public List<PlatformType> platforms() {
    List<PlatformType> all = new ArrayList<>(own);
    ServiceLoader.load(PlatformType.class).forEach(all::add);
    all.addAll(
        List.of(
            new KubeadmType(),
            new OpenShift4Type(),
            new OpenShift41Type(OpenShift41Platform::new),
            new SystemdType()));
    return List.copyOf(all);
  }

  /**
   * {@return the platform of a master} Changes nothing.
   *
   * @throws RefusedException if the host does not answer, or runs a platform such as k3s
   * @throws IllegalArgumentException if it is no master
   */
  public PlatformType platformOf(RemoteHost master) {
    return platforms().stream()
        .filter(type -> type.runsOn(master))
        .findFirst()
        .orElseThrow(() -> ForeignPlatforms.failure(master, platforms()));
  }

  /**
   * {@return the cluster in a site file} Connects to nothing. Logs its {@linkplain
   * ClusterDescription#warnings warnings}.
   *
   * @throws InvalidSiteException if the file cannot be read, or has something that it must not have
   */
  public ClusterDescription read(Path file) {
    return read(readText(file), file);
  }

  /**
   * {@return the cluster in your inventory} As {@link #read(Path)}, without a file.
   *
   * <pre>{@code
   * reader.read("prod-eu", Map.of("platform", "kubeadm",
   *     "masters", Map.of("master-0", "10.0.0.10", "master-1", "10.0.0.11", "master-2", "10.0.0.12")));
   * }</pre>
   *
   * @param name stands for the site file in messages and printed commands
   * @param keys those of a site file. A value is a map, a collection, or counts by its text.
   *     Relative paths are seen from the working directory
   * @throws InvalidSiteException if a key is unknown or missing, or has a wrong value
   */
  public ClusterDescription read(String name, Map<String, ?> keys) {
    return read(InventoryText.of(keys), Path.of(name));
  }

  private ClusterDescription read(String text, Path file) {
    ClusterDescription cluster =
        described(
            SiteDocument.parse(text, file, file, platforms(), Master::isIpAddress),
            file.toString(),
            access(),
            Map.of());
    cluster
        .warnings()
        .forEach(warning -> LoggerFactory.getLogger(ClusterReader.class).warn(warning));
    return cluster;
  }

  /**
   * {@return the cluster in a run's copy of a site file} Its addresses are not checked again: a run
   * that an earlier release has begun with a wrong one can still be rolled back.
   *
   * @param origin the original, from where relative paths are seen
   * @throws InvalidSiteException as {@link #read}
   */
  public ClusterDescription readCopy(Path copy, Path origin) {
    return described(
            SiteDocument.parse(readText(copy), copy, origin, platforms(), address -> true),
            origin.toString(),
            access(),
            Map.of())
        .unwrap()
        .ofBegunRun()
        .description();
  }

  /**
   * {@return the cluster that a host belongs to} Changes nothing. etcd need not run, and the host's
   * data may be damaged. The host may also have only an API server.
   *
   * @param host as SSH calls it, such as {@code core@master-0}
   * @throws RefusedException if the host does not answer, or runs a platform such as k3s
   * @throws IllegalArgumentException if it is no master, or the address of a member is not found
   */
  public ClusterDescription discover(String host) {
    return discover(host, access());
  }

  /**
   * {@return the cluster that a host belongs to} As {@link #discover(String)}.
   *
   * @param host the caller closes it
   */
  public ClusterDescription discover(RemoteHost host) {
    Function<String, @Nullable RemoteHost> others = hosts;
    return discover(
        host.name(), access(target -> target.equals(host.name()) ? host : others.apply(target)));
  }

  /**
   * {@return the text of a site file for the cluster of a host} As {@link #discover(String)}, but a
   * value that is not found is left empty, with a comment.
   */
  public String siteFile(String host) {
    HostAccess access = access();
    try (RemoteHost seed = access.open(host, false)) {
      return corrected(
          new ClusterDiscovery(host, seed, access, platforms(), Optional.ofNullable(snapshot))
              .text(/* lasting= */ true),
          host,
          seed);
    } finally {
      access.closeIdle();
    }
  }

  /** A host that has left its cluster still has the old list. The other hosts have today's. */
  private String corrected(String text, String target, RemoteHost seed) {
    String alias = target.substring(target.lastIndexOf('@') + 1);
    Function<String, @Nullable RemoteHost> others = hosts;
    Path name = Path.of("site.yaml");
    try (ClusterDescription cluster =
        described(
            SiteDocument.parse(text, name, name, platforms(), Master::isIpAddress),
            target,
            access(each -> each.equals(alias) ? seed : others.apply(each)),
            Map.of())) {
      return cluster.withPresentMasters().text();
    } catch (InvalidSiteException incomplete) {
      // Its comments say what a person has to fill in.
      return text;
    }
  }

  private ClusterDescription discover(String target, HostAccess access) {
    RemoteHost seed = access.open(target, false);
    try {
      String text =
          new ClusterDiscovery(target, seed, access, platforms(), Optional.ofNullable(snapshot))
              .text(/* lasting= */ false);
      return described(
          parse(text, target, access),
          target,
          access,
          Map.of(target.substring(target.lastIndexOf('@') + 1), seed));
    } catch (RuntimeException e) {
      if (!seed.equals(access.own().apply(target))) {
        seed.close();
      }
      access.closeIdle();
      throw e;
    }
  }

  private SiteDocument parse(String text, String target, HostAccess access) {
    Path name = Path.of("site.yaml");
    try {
      return SiteDocument.parse(text, name, name, platforms(), Master::isIpAddress);
    } catch (InvalidSiteException e) {
      throw new IllegalArgumentException(
          "%s does not show the address of each member. Write a site file with 'recover init %s -o site.yaml', and fill in what it lacks."
              .formatted(
                  target,
                  Stream.concat(Stream.of(target), access.options().stream())
                      .map(Quoting::ifNeeded)
                      .collect(Collectors.joining(" "))),
          e);
    }
  }

  private HostAccess access() {
    return access(hosts);
  }

  private HostAccess access(Function<String, @Nullable RemoteHost> given) {
    return HostAccess.of(Optional.ofNullable(config), Optional.ofNullable(sudo), choices, given);
  }

  private ClusterDescription described(
      SiteDocument site, String source, HostAccess access, Map<String, RemoteHost> open) {

    return new Cluster(
            site,
            source,
            new ClusterConnections(
                site,
                access,
                new CallerSettings(
                    Optional.ofNullable(keyPassword),
                    Optional.ofNullable(userPassword),
                    dns,
                    limits,
                    List.copyOf(ownHosts),
                    List.copyOf(foreignHosts),
                    Optional.ofNullable(snapshot),
                    new OwnInfrastructure(
                        aws.optional(),
                        route53.optional(),
                        loadBalancing.optional(),
                        zone.optional(),
                        targetGroups.or(List.of()),
                        kubernetes.optional(),
                        dnsRecords.optional(),
                        targetPool.optional(),
                        List.copyOf(witnesses))),
                open),
            ClusterDescription::new)
        .description();
  }

  @Override
  public String toString() {
    return "reader of a cluster's description";
  }

  private static String readText(Path file) {
    try {
      return EditedText.decodeYaml(InputLimit.SITE_FILE.read(file));
    } catch (IOException e) {
      throw new InvalidSiteException(
          "%s cannot be read: %s.".formatted(file, FailureText.of(e, file)));
    } catch (RefusedException e) {
      throw new InvalidSiteException(e.found());
    }
  }
}
