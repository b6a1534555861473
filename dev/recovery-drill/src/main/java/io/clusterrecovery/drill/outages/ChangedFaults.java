package io.clusterrecovery.drill.outages;

import java.util.stream.Stream;

/**
 * Changes after etcd's last start, which the running process does not notice. Some are harmless.
 */
final class ChangedFaults {
  private static final String FUNCTIONS =
      """
      set -e
      dropin() {
        mkdir -p /etc/systemd/system/etcd.service.d
        printf '%s\\n' '[Service]' "$@" >> /etc/systemd/system/etcd.service.d/site.conf
        systemctl daemon-reload
      }
      flags() { dropin ExecStart= "ExecStart=/usr/local/bin/etcd $*"; }
      variable() { echo "$1" >> /etc/etcd/etcd.env; }
      stranger() { openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=stranger -out "$1" -keyout "$2"; }
      cd /etc/kubernetes/pki/etcd 2> /dev/null || cd /etc/etcd/pki
      """;

  private static final String OWN_USER =
      "systemctl stop etcd; chown -R daemon /var/lib/etcd /etc/etcd/pki; dropin User=daemon";
  private static final String OWN_PROGRAM =
      "mkdir -p /opt/etcd; cp /usr/local/bin/etcd /opt/etcd; dropin ExecStart= ExecStart=/opt/etcd/etcd";
  private static final String HELPER =
      "printf '#!/bin/sh\\n' > /opt/prepare; chmod +x /opt/prepare; dropin ExecStartPre=/opt/prepare";
  private static final String WRAPPER =
      "printf '#!/bin/sh\\nexec /usr/local/bin/etcd\\n' > /opt/start; chmod +x /opt/start; dropin ExecStart= ExecStart=/opt/start";
  private static final String NEEDED_UNIT =
      "printf '[Service]\\nExecStart=/bin/sleep infinity\\n' > /etc/systemd/system/disk.service; dropin '[Unit]' Requires=disk.service After=disk.service";

  private ChangedFaults() {}

  /** The kubelet restarts a pod whose manifest changes, so only its files can change unnoticed. */
  static Stream<LatentFault> of(Outage.Kind kind) {
    return kind.hasPods()
        ? files()
        : Stream.of(files(), programs(), settings(), rights(), unit()).flatMap(some -> some);
  }

  private static Stream<LatentFault> files() {
    return Stream.of(
        fault("authority-replaced", "stranger ca.crt /root/stranger.key"),
        fault(
            "authority-added",
            "stranger /root/stranger.crt /root/stranger.key; cat /root/stranger.crt >> ca.crt"),
        fault("authority-cut", "truncate -s 200 ca.crt"),
        fault("peer-key-replaced", "stranger /root/stranger.crt peer.key"),
        fault("peer-pair-replaced", "stranger peer.crt peer.key"),
        fault(
            "peer-key-encrypted",
            "openssl pkey -in peer.key -aes128 -passout pass:drill -out new; mv new peer.key"),
        fault("peer-key-linked", "mv peer.key /opt; ln -s /opt/peer.key ."),
        fault(
            "peer-certificate-as-der",
            "openssl x509 -in peer.crt -outform der -out new; mv new peer.crt"),
        fault("peer-pair-rewritten", "touch peer.crt peer.key"));
  }

  private static Stream<LatentFault> programs() {
    String replace = "cd /opt/etcd; %s > new; chmod +x new; mv new etcd";
    return Stream.of(
        fault("program-removed", OWN_PROGRAM, "rm /opt/etcd/etcd"),
        fault("program-cut", OWN_PROGRAM, replace.formatted("head -c 4000000 etcd")),
        fault("program-is-etcdctl", OWN_PROGRAM, replace.formatted("cat /usr/local/bin/etcdctl")),
        fault("program-installed-again", OWN_PROGRAM, replace.formatted("cat etcd")),
        fault("wrapper-edited", WRAPPER, "sed -i '1a . /etc/etcd/site.sh' /opt/start"),
        fault("helper-removed", HELPER, "rm /opt/prepare"),
        fault("helper-edited", HELPER, "echo 'mountpoint /srv' >> /opt/prepare"));
  }

  private static Stream<LatentFault> settings() {
    return Stream.of(
        fault("flag-unknown", "flags --experimental-initial-corrupt-check=true"),
        fault("flag-value", "flags --quota-backend-bytes=8GB"),
        fault("flag-stray-word", "flags --enable-pprof true"),
        fault("flag-repeats-variable", "flags --data-dir=/var/lib/etcd"),
        fault("flag-feature-gate", "flags --feature-gates=NoSuchGate=true"),
        fault("flag-added", "flags --metrics=extensive"),
        fault("config-file-missing", "variable ETCD_CONFIG_FILE=/etc/etcd/etcd.yaml"),
        fault("variable-value", "variable ETCD_HEARTBEAT_INTERVAL=100ms"),
        fault("variable-unknown", "variable ETCD_ENABLE_V1=true"),
        fault("election-too-short", "variable ETCD_ELECTION_TIMEOUT=120"),
        fault("cipher-unknown", "variable ETCD_CIPHER_SUITES=ECDHE-RSA-AES128-GCM-SHA256"),
        fault("compaction-mode", "variable ETCD_AUTO_COMPACTION_MODE=hourly"),
        fault("metrics-port-taken", "variable ETCD_LISTEN_METRICS_URLS=http://0.0.0.0:22"),
        fault("peer-name-required", "variable ETCD_PEER_CERT_ALLOWED_CN=nobody"),
        fault("client-urls-removed", "sed -i /ETCD_ADVERTISE_CLIENT_URLS/d /etc/etcd/etcd.env"),
        fault("cluster-state-misspelt", "variable ETCD_INITIAL_CLUSTER_STATE=exists"),
        fault("go-memory-limit", "variable GOMEMLIMIT=2G"),
        fault("comment-added", "variable '# Managed by the site.'"));
  }

  private static Stream<LatentFault> rights() {
    return Stream.of(
        fault("key-of-root", OWN_USER, "chown root peer.key; chmod 600 peer.key"),
        fault("authority-of-root", OWN_USER, "chown root ca.crt; chmod 600 ca.crt"),
        fault("key-of-group", OWN_USER, "chown root:daemon peer.key; chmod 640 peer.key"),
        fault("folder-closed", OWN_USER, "chmod 700 /etc/etcd"),
        fault("data-of-root", OWN_USER, "chown root /var/lib/etcd; chmod 755 /var/lib/etcd"),
        fault("program-of-root", OWN_USER + "; " + OWN_PROGRAM, "chmod 700 /opt/etcd/etcd"),
        fault("user-deleted", OWN_USER, "sed -i /^daemon:/d /etc/passwd"),
        fault("user-added", "dropin User=daemon"),
        fault("group-unknown", "dropin SupplementaryGroups=certificates"));
  }

  private static Stream<LatentFault> unit() {
    return Stream.of(
        fault("read-only-system", "dropin ProtectSystem=strict"),
        fault("few-open-files", "dropin LimitNOFILE=12"),
        fault("many-open-files", "dropin LimitNOFILE=4096"),
        fault("condition-added", "dropin '[Unit]' ConditionPathIsMountPoint=/srv"),
        fault(
            "condition-unmet",
            "touch /etc/etcd/enabled; dropin '[Unit]' ConditionPathExists=/etc/etcd/enabled",
            "rm /etc/etcd/enabled"),
        fault(
            "sandbox-folder-removed",
            "mkdir /opt/spool; dropin ReadWritePaths=/opt/spool",
            "mv /opt/spool /opt/spool.old"),
        fault(
            "needed-unit-removed",
            NEEDED_UNIT,
            "rm /etc/systemd/system/disk.service; systemctl daemon-reload"),
        fault(
            "working-folder-removed",
            "mkdir /opt/work; dropin WorkingDirectory=/opt/work",
            "rmdir /opt/work"),
        fault(
            "log-folder-removed",
            "mkdir /var/log/etcd; variable ETCD_LOG_OUTPUTS=stderr,/var/log/etcd/log",
            "rm -r /var/log/etcd"));
  }

  private static LatentFault fault(String name, String inject) {
    return LatentFault.onSurvivor("changed:" + name, FUNCTIONS + inject);
  }

  private static LatentFault fault(String name, String setUp, String inject) {
    return fault(name, inject).after(FUNCTIONS + setUp + "; systemctl restart etcd");
  }
}
