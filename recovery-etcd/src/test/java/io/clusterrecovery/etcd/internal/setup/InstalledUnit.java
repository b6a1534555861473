package io.clusterrecovery.etcd.internal.setup;

import io.clusterrecovery.etcd.internal.host.EnvironmentText;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Units of etcd as public installers leave them, in short; systemd has taken off the quotes. */
enum InstalledUnit {
  /** kubespray, {@code etcd-host.service.j2} and {@code etcd.env.j2}. */
  KUBESPRAY(
      "/var/lib/etcd",
      List.of("/usr/local/bin/etcd"),
      """
      ETCD_DATA_DIR=/var/lib/etcd
      ETCD_INITIAL_CLUSTER_STATE=existing
      ETCD_NAME=m0
      ETCD_INITIAL_CLUSTER=m0=https://10.0.0.1:2380

      # TLS settings
      ETCD_PEER_CERT_FILE=/etc/etcd/peer.crt
      """),

  /** The package of RHEL and CentOS 7: its flags repeat variables. */
  RHEL(
      "/var/lib/etcd/default.etcd",
      List.of(
          "/bin/bash",
          "-c",
          "GOMAXPROCS=$(nproc) /usr/bin/etcd --name=\"${ETCD_NAME}\""
              + " --data-dir=\"${ETCD_DATA_DIR}\""
              + " --listen-client-urls=\"${ETCD_LISTEN_CLIENT_URLS}\""),
      """
      #[Member]
      #ETCD_WAL_DIR=""
      ETCD_DATA_DIR="/var/lib/etcd/default.etcd"
      ETCD_LISTEN_CLIENT_URLS="https://10.0.0.1:2379"
      ETCD_NAME="m0"
      ETCD_PEER_CERT_FILE="/etc/etcd/peer.crt"
      """),

  /** The same, as guides tell people to extend it. */
  RHEL_WITH_CLUSTER(
      "/var/lib/etcd/default.etcd",
      List.of(
          "/bin/bash",
          "-c",
          "GOMAXPROCS=$(nproc) /usr/bin/etcd --name=\"${ETCD_NAME}\""
              + " --data-dir=\"${ETCD_DATA_DIR}\" --peer-cert-file=\"${ETCD_PEER_CERT_FILE}\""
              + " --initial-cluster=\"${ETCD_INITIAL_CLUSTER}\""
              + " --initial-cluster-state=\"${ETCD_INITIAL_CLUSTER_STATE}\""),
      """
      ETCD_NAME=m0
      ETCD_DATA_DIR="/var/lib/etcd/default.etcd"
      ETCD_INITIAL_CLUSTER="m0=https://10.0.0.1:2380"
      ETCD_INITIAL_CLUSTER_STATE="new"
      ETCD_PEER_CERT_FILE="/etc/etcd/peer.crt"
      """),

  /** Debian's {@code etcd-server}, with variables. */
  DEBIAN(
      "/var/lib/etcd/default",
      List.of("/usr/bin/etcd", "$DAEMON_ARGS"),
      """
      DAEMON_ARGS=
      ETCD_DATA_DIR=/var/lib/etcd/default
      ETCD_NAME=host-1
      ETCD_NAME="m0"
      ETCD_PEER_CERT_FILE=/etc/etcd/peer.crt
      """),

  /** Debian's with flags, in lines that go on. */
  DEBIAN_WITH_FLAGS(
      "/srv/etcd",
      List.of("/usr/bin/etcd", "$DAEMON_ARGS"),
      """
      DAEMON_ARGS="--name m0 --data-dir=/srv/etcd \\
        --peer-cert-file /etc/etcd/peer.crt \\
        --initial-cluster 'm0=https://10.0.0.1:2380'"
      """),

  /** Debian's with a configuration file, which takes the place of the package's variables. */
  DEBIAN_WITH_FILE(
      "/srv/etcd",
      List.of("/usr/bin/etcd", "$DAEMON_ARGS"),
      """
      ETCD_NAME=host-1
      ETCD_DATA_DIR=/var/lib/etcd/default
      DAEMON_ARGS="--config-file=/etc/etcd/etcd.yaml"
      """,
      """
      # This is the configuration file for the etcd server.
      name: m0
      data-dir: /srv/etcd
      wal-dir:
      initial-cluster: m0=https://10.0.0.1:2380
      initial-cluster-state: 'new'
      client-cert-auth: yes
      peer-transport-security:
        cert-file: /etc/etcd/peer.crt
        key-file: /etc/etcd/peer.key
      """),

  /** A configuration file as generators write it, named by a variable. */
  JSON_FILE(
      "/srv/etcd",
      List.of("/usr/local/bin/etcd"),
      "ETCD_CONFIG_FILE=/etc/etcd/etcd.json\n",
      """
      {"name": "m0", "data-dir": "/srv/etcd", "initial-cluster": "m0=https://10.0.0.1:2380",
       "peer-transport-security": {"cert-file": "/etc/etcd/peer.crt"}}
      """),

  /** kubernetes-the-hard-way and what was made after it. */
  HARD_WAY(
      "/var/lib/etcd",
      List.of(
          "/usr/local/bin/etcd",
          "--name",
          "m0",
          "--peer-cert-file=/etc/etcd/peer.crt",
          "--peer-client-cert-auth",
          "--client-cert-auth",
          "--initial-advertise-peer-urls",
          "https://10.0.0.1:2380",
          "--initial-cluster-token",
          "etcd-cluster-0",
          "--initial-cluster",
          "m0=https://10.0.0.1:2380",
          "--initial-cluster-state",
          "new",
          "--data-dir=/var/lib/etcd"),
      ""),

  /** No data directory: etcd takes one named like the member, where it was started. */
  DEFAULTS(
      "/opt/m0.etcd",
      List.of("/usr/bin/nice", "-n", "-5", "/opt/etcd/etcd", "-name", "m0"),
      "ETCD_PEER_CERT_FILE=/etc/etcd/peer.crt\n",
      "/opt/",
      Optional.empty());

  private final String dataDirectory;

  @SuppressWarnings("ImmutableEnumChecker") // Each of them comes from List.of.
  private final List<String> arguments;

  private final String environment;
  private final String workingDirectory;
  private final Optional<String> file;

  InstalledUnit(String dataDirectory, List<String> arguments, String environment) {
    this(dataDirectory, arguments, environment, "", Optional.empty());
  }

  InstalledUnit(String dataDirectory, List<String> arguments, String environment, String file) {
    this(dataDirectory, arguments, environment, "", Optional.of(file));
  }

  InstalledUnit(
      String dataDirectory,
      List<String> arguments,
      String environment,
      String workingDirectory,
      Optional<String> file) {
    this.dataDirectory = dataDirectory;
    this.arguments = arguments;
    this.environment = environment;
    this.workingDirectory = workingDirectory;
    this.file = file;
  }

  String dataDirectory() {
    return dataDirectory;
  }

  EtcdUnit unit() {
    return unit(arguments, environment, workingDirectory, "", file);
  }

  /** The unit as systemd has it with the drop-in. */
  EtcdUnit with(JoinSettings settings) {
    List<String> started =
        settings
            .execStart()
            .map(text -> CommandLineTokenizer.of(text.replace("%%", "%")))
            .orElse(arguments);
    StringBuilder variables = new StringBuilder(environment);
    settings.variables().forEach((name, value) -> variables.append(name + "=" + value + "\n"));
    return unit(
        started, variables.toString(), workingDirectory, "", settings.configFile().or(() -> file));
  }

  static EtcdUnit unit(
      List<String> arguments,
      String environment,
      String workingDirectory,
      String script,
      Optional<String> file) {
    Map<String, String> variables = new LinkedHashMap<>();
    EnvironmentText.addLines(environment, variables);
    SystemdUnit unit =
        new SystemdUnit("etcd", "loaded", "active", "", variables, List.of(), workingDirectory);
    return EtcdUnit.of(unit, new ArrayList<>(arguments), script, path -> file);
  }
}
