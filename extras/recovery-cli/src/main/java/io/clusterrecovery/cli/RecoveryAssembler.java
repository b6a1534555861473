package io.clusterrecovery.cli;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.aws.AwsClients;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.Ec2Witness;
import io.clusterrecovery.aws.LoadBalancerUpdater;
import io.clusterrecovery.aws.LoadBalancerUpdaterBuilder;
import io.clusterrecovery.aws.LoadBalancerWitness;
import io.clusterrecovery.cli.platform.EtcdCertificate;
import io.clusterrecovery.cli.site.Section;
import io.clusterrecovery.cli.site.SiteFile;
import io.clusterrecovery.cli.site.SiteMaster;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.k8s.ApiTunnel;
import io.clusterrecovery.k8s.KubeAccess;
import io.clusterrecovery.site.RecoverySite;
import io.clusterrecovery.site.RecoverySiteBuilder;
import io.kubernetes.client.openapi.ApiClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds the recovery from a site file and the options of one run.
 *
 * <p>etcd and the API are reached through the survivor: a load balancer may still send to lost
 * masters, and their ports may be closed to this machine.
 */
final class RecoveryAssembler implements AutoCloseable {
  private static final int ETCD_PORT = 2379;
  private static final int API_PORT = 6443;

  private final SiteFile file;
  private final RecoveryOptions options;
  private final SshOptions ssh;
  private final SiteMaster survivor;
  private final Map<Master, RemoteHost> hosts = new HashMap<>();
  private @Nullable AwsClients aws;
  private @Nullable ApiTunnel tunnel;
  private @Nullable RecoverySite site;

  private RecoveryAssembler(SiteFile file, RecoveryOptions options, SshOptions ssh) {
    this.file = file;
    this.options = options;
    this.ssh = ssh;
    this.survivor = options.survivor(file);
  }

  /**
   * {@return the recovery} Connects to the survivor.
   *
   * @throws IllegalArgumentException if options and site file do not fit
   */
  static RecoveryAssembler open(SiteFile file, RecoveryOptions options, SshOptions ssh) {
    RecoveryAssembler recovery = new RecoveryAssembler(file, options, ssh);
    boolean complete = false;
    try {
      recovery.site = recovery.description().build();
      complete = true;
      return recovery;
    } finally {
      if (!complete) {
        recovery.close();
      }
    }
  }

  /** {@return the survivor's host} */
  RemoteHost survivor() {
    return host(survivor.host());
  }

  /** {@return a runbook for the whole recovery} */
  Runbook.Builder runbook() {
    Runbook.Builder book = site().runbook("recover " + survivor.host().name());
    options.apply(book);
    return book;
  }

  /** {@return the same with a journal, which is kept on the survivor too} */
  Runbook.Builder runbook(Path journal) {
    return runbook().journal(journal).journalCopyOn(survivor());
  }

  /** {@return the restore alone, which can be rolled back} */
  QuorumRestorer restorer() {
    return site().restorer();
  }

  private RecoverySite site() {
    if (site == null) {
      throw new IllegalStateException("the recovery is not open");
    }
    return site;
  }

  private RecoverySiteBuilder description() {
    List<Master> fresh = options.fresh(file);
    Optional<Path> snapshot = options.source.file();
    RecoverySiteBuilder description =
        RecoverySite.on(options.platform(file))
            .survivor(survivor.host())
            .lost(options.lost.stream().map(n -> file.master(n).host()).toArray(Master[]::new))
            .remaining(options.remaining(file).toArray(Master[]::new))
            .hosts(this::host)
            .etcd(etcd())
            .kubernetes(kubernetes())
            .restoring(restorer -> options.apply(restorer, file));
    if (options.replaceMachines) {
      description.replacingMachines();
    } else if (fresh.isEmpty()) {
      description.withoutNewMasters();
    } else {
      description.masters(fresh.toArray(Master[]::new));
    }
    snapshot.ifPresent(description::fromSnapshot);
    if (options.requireWitness) {
      description.requireWitness();
    }
    file.backups().ifPresent(description::backupsIn);
    addPeerUrls(description, fresh);
    if (!file.aws().keys().isEmpty()) {
      addCloud(description, options.replaceMachines ? options.lost.size() : fresh.size());
    }
    return description;
  }

  private EtcdCluster etcd() {
    Section settings = file.etcd();
    Optional<EtcdCertificate> usual = file.platform().certificate(survivor());
    int port = settings.port("port", ETCD_PORT);
    return EtcdCluster.at(
            URI.create("https://%s:%s".formatted(SiteMaster.bracketed(survivor.host()), port)))
        .tlsFrom(
            survivor(),
            file(settings, "ca", usual.map(EtcdCertificate::ca)),
            file(settings, "certificate", usual.map(EtcdCertificate::certificate)),
            file(settings, "key", usual.map(EtcdCertificate::key)))
        .through(survivor())
        .build();
  }

  private static String file(Section settings, String key, Optional<String> usual) {
    return settings.optional(key).or(() -> usual).orElseGet(() -> settings.text(key));
  }

  private ApiClient kubernetes() {
    Section settings = file.kubernetes();
    KubeAccess access =
        settings
            .path("kubeconfig")
            .map(KubeAccess::kubeconfig)
            .orElseGet(
                () ->
                    KubeAccess.onHost(
                        survivor(),
                        settings
                            .optional("kubeconfigOnMaster")
                            .orElseGet(file.platform()::kubeconfig)));
    ApiClient client = settings.optional("context").map(access::context).orElse(access).client();
    tunnel =
        ApiTunnel.open(
            survivor(), client, survivor.host().address(), settings.port("port", API_PORT));
    return client;
  }

  /** Where the file names peer URLs, a new master takes the name of a lost one, not its address. */
  private void addPeerUrls(RecoverySiteBuilder description, List<Master> fresh) {
    List<SiteMaster> places = places(fresh.size());
    if (places.stream().allMatch(place -> place.peerUrl().isEmpty())) {
      return;
    }
    List<URI> urls = new ArrayList<>();
    for (int i = 0; i < places.size(); i++) {
      Master now = i == 0 ? survivor.host() : fresh.get(i - 1);
      urls.add(places.get(i).peerUrlAt(now));
    }
    description.peerUrls(urls.toArray(URI[]::new));
  }

  private void addCloud(RecoverySiteBuilder description, int fresh) {
    Section settings = file.aws();
    AwsClients.Builder clients = AwsClients.fromEnvironment();
    settings.optional("profile").ifPresent(clients::profile);
    settings.optional("region").ifPresent(clients::region);
    settings.url("endpoint").ifPresent(clients::endpoint);
    AwsClients made = clients.build();
    aws = made;
    settings
        .optional("zone")
        .ifPresent(
            zone ->
                description.dns(DnsUpdater.on(made.route53()).zone(zone).asPort(), names(fresh)));
    List<String> groups = settings.texts("targetGroups");
    if (!groups.isEmpty()) {
      Ec2Witness ec2 = Ec2Witness.from(made);
      LoadBalancerUpdaterBuilder balancer =
          LoadBalancerUpdater.on(made.loadBalancing()).instancesFrom(ec2);
      LoadBalancerWitness witness = LoadBalancerWitness.of(made.loadBalancing()).instancesFrom(ec2);
      for (String arn : groups) {
        balancer.targetGroup(arn);
        witness = witness.targetGroup(arn);
      }
      description.balancer(balancer.asPort()).witness(witness);
    }
  }

  /** If the file names no record, the records are found by the lost masters' addresses. */
  private String[] names(int fresh) {
    if (file.masters().stream().allMatch(master -> master.dns().isEmpty())) {
      return new String[0];
    }
    return places(fresh).stream()
        .map(place -> place.dns().orElseThrow(() -> withoutRecord(place)))
        .toArray(String[]::new);
  }

  private static IllegalArgumentException withoutRecord(SiteMaster place) {
    return new IllegalArgumentException(
        "the site file has a zone, but no 'dns' for master "
            + place.host().name()
            + ". Give it for all masters, or for none");
  }

  /**
   * {@return the survivor, then for each new master the lost one that it replaces}
   *
   * @param fresh how many new masters there will be
   */
  private List<SiteMaster> places(int fresh) {
    if (fresh > options.lost.size()) {
      throw new IllegalArgumentException(
          "there are %s new masters, but only %s lost ones".formatted(fresh, options.lost.size()));
    }
    List<SiteMaster> places = new ArrayList<>(List.of(survivor));
    options.lost.stream().limit(fresh).map(file::master).forEach(places::add);
    return places;
  }

  private synchronized RemoteHost host(Master master) {
    return hosts.computeIfAbsent(
        master,
        key ->
            isLost(master)
                ? ssh.lostHost(target(master), file.ssh())
                : ssh.host(target(master), file.ssh()));
  }

  /** A new master may have the name and the address of a lost one. */
  private boolean isLost(Master master) {
    return options.lost.stream().anyMatch(name -> file.master(name).host().equals(master))
        && !options.fresh(file).contains(master);
  }

  /** A new master may have the name of a lost one, and another address. */
  private String target(Master master) {
    return file.masters().stream()
        .filter(known -> known.host().equals(master))
        .map(SiteMaster::ssh)
        .findFirst()
        .orElseGet(() -> ssh.knows(master.name(), file.ssh()) ? master.name() : master.address());
  }

  @Override
  public void close() {
    if (tunnel != null) {
      tunnel.close();
    }
    hosts.values().forEach(RemoteHost::close);
    if (aws != null) {
      aws.close();
    }
  }
}
