package io.clusterrecovery.cli;

import io.clusterrecovery.cli.platform.CliPlatform;
import io.clusterrecovery.cli.platform.EtcdCertificate;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.ssh.SshHost;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The text of a site file, from what one master shows. */
final class NewSiteFile {
  private static final String HEAD =
      """
      # Describes this site for 'recover'. The manual has all keys: docs/recover.md
      # Which masters are lost is no part of it: give that as an option of each run.
      platform: %s
      """;

  private static final String TAIL =
      """

      # How hosts are reached. What is missing here comes from your SSH configuration.
      %s
      #  identity: ~/.ssh/id_ed25519

      # Only in AWS: the Route 53 zone with the masters' records, and the target groups of the
      # API's load balancers.
      #aws:
      #  zone: Z0123456789
      #  targetGroups: [arn:aws:elasticloadbalancing:...]

      # Where snapshots of the time before and after a restore are kept.
      #backups: ~/cluster-recovery
      """;

  private final String target;
  private final Optional<String> user;
  private final SshHost host;
  private final SshOptions ssh;
  private final CliPlatform platform;
  private final List<EtcdMember> members;
  private final MasterLook look;
  private final List<String> lines = new ArrayList<>();

  NewSiteFile(
      String target,
      SshHost host,
      SshOptions ssh,
      CliPlatform platform,
      List<EtcdMember> members,
      MasterLook look) {
    int at = target.lastIndexOf('@');
    this.target = target.substring(at + 1);
    this.user = Optional.of(target).filter(given -> at > 0).map(given -> given.substring(0, at));
    this.host = host;
    this.ssh = ssh;
    this.platform = platform;
    this.members = members;
    this.look = look;
  }

  String text() {
    List<String> own = platform.describe(host);
    if (!own.isEmpty()) {
      lines.add(platform.name() + ":");
      lines.addAll(own);
    }
    lines.add("");
    lines.add("# Each master with its IP address.");
    lines.add("masters:");
    members.stream().sorted(Comparator.comparing(EtcdMember::name)).forEach(this::addMaster);
    addEtcd();
    addKubernetes();
    String nl = System.lineSeparator();
    return HEAD.formatted(platform.name())
        + String.join(nl, lines)
        + nl
        + TAIL.formatted(sshUser());
  }

  private String sshUser() {
    return user.map(name -> "ssh:\n  user: '%s'".formatted(name.replace("'", "''")))
        .orElse("#ssh:\n#  user: core");
  }

  private void addMaster(EtcdMember member) {
    if (!member.started()) {
      lines.add("  # The name of this master was not found: " + member);
      return;
    }
    String name = platform.masterName(member.name());
    Optional<String> address =
        Stream.concat(member.clientUrls().stream(), member.peerUrls().stream())
            .map(URI::getHost)
            .filter(NewSiteFile::isAddress)
            .map(host -> host.replaceAll("[\\[\\]]", ""))
            .findFirst();
    if (address.isEmpty()) {
      lines.add("  # Its IP address was not found: %s".formatted(member));
      lines.add("  %s: ''".formatted(name));
      return;
    }
    List<String> more = new ArrayList<>();
    sshName(name, address.get()).ifPresent(ssh -> more.add("ssh: " + ssh));
    member.peerUrls().stream()
        .filter(url -> !isAddress(url.getHost()))
        .findFirst()
        .ifPresent(url -> more.add("peerUrl: '%s'".formatted(url)));
    lines.add(
        more.isEmpty()
            ? "  %s: '%s'".formatted(name, address.get())
            : "  %s: {address: '%s', %s}".formatted(name, address.get(), String.join(", ", more)));
  }

  /** The name by which the SSH configuration knows a master, if it does. */
  private Optional<String> sshName(String name, String address) {
    if (host.name().equals(address)) {
      return Optional.of(target).filter(given -> !given.equals(address));
    }
    try (SshHost known = ssh.host(name)) {
      return Optional.of(name).filter(configured -> !known.name().equals(configured));
    }
  }

  private static boolean isAddress(String host) {
    return host != null && host.matches("[0-9.]+|\\[.*]");
  }

  private void addEtcd() {
    Optional<EtcdCertificate> usual = platform.certificate(host);
    lines.add("");
    lines.add("# Files on the masters by which a client reaches etcd.");
    if (look.get("etcd-certfile").isEmpty()) {
      lines.add(
          usual.isPresent()
              ? "# The usual ones of this platform are used."
              : "# They were not found. Fill in the three paths.");
    }
    if (look.get("etcd-certfile").isPresent() || usual.isEmpty()) {
      lines.add("etcd:");
      lines.add("  ca: " + look.get("etcd-cafile").orElse("''"));
      lines.add("  certificate: " + look.get("etcd-certfile").orElse("''"));
      lines.add("  key: " + look.get("etcd-keyfile").orElse("''"));
    }
  }

  private void addKubernetes() {
    lines.add("");
    lines.add("kubernetes:");
    look.get("secure-port").ifPresent(port -> lines.add("  port: " + port));
    if (look.get("kubeconfig").filter(platform.kubeconfig()::equals).isPresent()) {
      lines.add("  # The usual kubeconfig on the masters is used.");
      return;
    }
    if (look.get("kubeconfig").isPresent()) {
      lines.add("  # A kubeconfig of an administrator on the masters.");
      lines.add("  kubeconfigOnMaster: " + look.get("kubeconfig").get());
      return;
    }
    Path own = Path.of(System.getProperty("user.home"), ".kube", "config");
    lines.add("  # The master has no kubeconfig. This one has to be for this cluster.");
    lines.add("  kubeconfig: " + (Files.exists(own) ? own : "''"));
  }
}
