package io.clusterrecovery.site.internal.sitefile;

import io.clusterrecovery.Printable;
import io.clusterrecovery.etcd.EtcdSetup;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.ClusterHost.Role;
import io.clusterrecovery.site.PlatformType;
import java.io.File;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of a site file, from what one master shows. */
public final class NewSiteFile {
  private static final String HEAD =
      """
      # Describes this site for 'recover'. The manual has all keys: docs/site-file.md
      # Which masters are lost is no part of it: give that as an option of each run.
      platform: %s
      """;

  private static final String TAIL =
      """

      # How hosts are reached. What is missing here comes from your SSH configuration.
      %s
      #  identity: ~/.ssh/id_ed25519

      # Only in AWS: the id or name of the Route 53 zone with the masters' records, and the
      # target groups of the API's load balancers.
      #aws:
      #  zone: Z0123456789
      #  targetGroups: [arn:aws:elasticloadbalancing:...]

      # Where snapshots of the time before and after a restore are kept.
      #snapshotFolder: ~/cluster-recovery

      # The store and the keys of 'recover backup': see docs/backup.md
      #backup:
      #  store: s3://BUCKET/PREFIX
      """;

  private final String user;
  private final PlatformType platform;
  private final List<ClusterHost> hosts;
  private final EtcdSetup etcd;
  private final MasterObservation look;
  private final List<String> lines = new ArrayList<>();

  /**
   * Takes what was found.
   *
   * @param user the user for SSH with an {@code @} at its end; empty if none was given
   * @param settings the lines of the platform's section
   * @param etcd the set-up of a host with etcd
   * @param look at a host with an API server
   */
  public NewSiteFile(
      String user,
      PlatformType platform,
      List<String> settings,
      List<ClusterHost> hosts,
      EtcdSetup etcd,
      MasterObservation look) {
    this.user = user;
    this.platform = platform;
    this.hosts = hosts;
    this.etcd = etcd;
    this.look = look;
    if (!settings.isEmpty()) {
      lines.add(platform.name() + ":");
      lines.addAll(settings);
    }
  }

  public String text(Set<SshChoice> choices) {
    lines.add("");
    lines.add("# Each master with its IP address.");
    if (!isStacked()) {
      lines.add(
          "# etcd has hosts of its own. Add each host of an API server that is missing here:");
      lines.add("#   NAME: {address: ADDRESS, roles: [api]}");
    }
    lines.add("masters:");
    hosts.forEach(this::addMaster);
    addEtcd();
    if (hosts.stream().anyMatch(host -> host.runs(Role.API))) {
      addKubernetes();
    }
    String nl = System.lineSeparator();
    return HEAD.formatted(platform.name())
        + String.join(nl, lines)
        + nl
        + TAIL.formatted(sshSection(choices));
  }

  private String sshSection(Set<SshChoice> choices) {
    return (user.isEmpty() && choices.isEmpty() ? "#ssh:\n" : "ssh:\n")
        + choices.stream()
            .map(choice -> "  " + choice.siteLine() + "\n")
            .collect(Collectors.joining())
        + (user.isEmpty()
            ? "#  user: core"
            : "  user: " + quoted(user.substring(0, user.length() - 1)));
  }

  /** An arbiter does not make etcd external. */
  private boolean isStacked() {
    return hosts.stream()
        .allMatch(host ->
            host.runs(Role.ETCD) && (host.runs(Role.API) || !platform.allowsExternalEtcd()));
  }

  private boolean isPlain() {
    return etcd.clientUrl().filter(url -> "http".equals(url.getScheme())).isPresent();
  }

  private void addMaster(ClusterHost host) {
    String address = host.master().address();
    if (address.isEmpty()) {
      lines.add("  # Its IP address was not found.");
    }
    List<String> more = new ArrayList<>();
    if (!host.member().equals(host.name())) {
      more.add("member: " + plain(host.member()));
    }
    if (host.roles().size() == 1) {
      more.add("roles: " + host.roles().toString().toLowerCase(Locale.ROOT));
    }
    if (!host.ssh().equals(address)) {
      more.add("ssh: " + plain(host.ssh()));
    }
    String usual = "https://%s:2380".formatted(IpAddresses.bracketed(address));
    host.peerUrl()
        .map(URI::toString)
        .filter(url -> isPlain() || !url.equals(usual))
        .ifPresent(url -> more.add("peerUrl: " + quoted(url)));
    lines.add(
        more.isEmpty()
            ? "  %s: %s".formatted(plain(host.name()), quoted(address))
            : "  %s: {address: %s, %s}"
                .formatted(plain(host.name()), quoted(address), String.join(", ", more)));
  }

  /** A host's words stay text. */
  public static String plain(String text) {
    return text.matches("[A-Za-z0-9/][A-Za-z0-9/._-]*") && !text.equalsIgnoreCase("null")
        ? text
        : quoted(text);
  }

  public static String quoted(String text) {
    return "'" + Printable.line(text).replace("'", "''") + "'";
  }

  private void addEtcd() {
    List<String> keys = new ArrayList<>();
    etcd.clientUrl()
        .map(MasterIdentity::portOf)
        .filter(port -> port != 2379)
        .ifPresent(port -> keys.add("  port: " + port));
    lines.add("");
    if (isPlain()) {
      keys.add("  tls: false");
    } else {
      lines.add("# Files on the masters by which a client reaches etcd.");
      if (isStacked() && look.get("etcd-certfile").isPresent()) {
        keys.add("  ca: " + plain(look.get("etcd-cafile").orElse("")));
        keys.add("  certificate: " + plain(look.get("etcd-certfile").orElse("")));
        keys.add("  key: " + plain(look.get("etcd-keyfile").orElse("")));
      } else if (!etcd.tls().isEmpty() || look.hasUsualCertificate()) {
        lines.add("# The usual ones of each master are used.");
      } else {
        lines.add("# They were not found. Fill in the three paths.");
        keys.addAll(List.of("  ca: ''", "  certificate: ''", "  key: ''"));
      }
    }
    if (!keys.isEmpty()) {
      lines.add("etcd:");
      lines.addAll(keys);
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
    Optional<Path> own =
        findOwnKubeconfig(
            System.getenv().getOrDefault("KUBECONFIG", ""),
            Path.of(System.getProperty("user.home")));
    lines.add("  # The master has no kubeconfig. This one has to be for this cluster.");
    lines.add("  kubeconfig: " + plain(own.map(Path::toString).orElse("")));
  }

  /**
   * {@return the first file of {@code KUBECONFIG}, or else the usual one} The masters of OpenShift
   * 4.1 have none.
   */
  public static Optional<Path> findOwnKubeconfig(String variable, Path home) {
    return Stream.concat(
            Stream.of(variable.split(File.pathSeparator, -1)).map(Path::of),
            Stream.of(home.resolve(".kube/config")))
        .filter(Files::isRegularFile)
        .map(Path::toAbsolutePath)
        .findFirst();
  }
}
