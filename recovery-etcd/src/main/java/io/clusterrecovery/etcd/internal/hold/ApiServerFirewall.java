package io.clusterrecovery.etcd.internal.hold;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.setup.ApiServerFlags;
import io.clusterrecovery.internal.shared.HostScripts;

/**
 * Blocks other hosts' access to the survivor's API server. Their kubelets would end pods that the
 * restored state does not have, and controllers in pods would act on that state too. Kubelets that
 * cannot reach the API leave their pods alone.
 *
 * <p>A systemd service sets the iptables rules, so they survive a reboot. The rules allow the
 * address from which the SDK connects to the host.
 */
final class ApiServerFirewall {
  private static final String SERVICE = "cluster-recovery-api-door.service";
  private static final String UNIT = "/etc/systemd/system/" + SERVICE;
  private static final String SCRIPT = "/var/lib/cluster-recovery/api-door.sh";

  /**
   * Arguments: close or open. An API server is reached through a chain of its own, so that opening
   * leaves nothing behind. Local programs come in by the interface lo, whatever address they use.
   */
  private static final String RULES =
      """
      port=%s client='%s'
      for tables in iptables ip6tables; do
        command -v $tables > /dev/null || continue
        while $tables -w -D INPUT -p tcp --dport $port -j CLUSTER-RECOVERY 2> /dev/null; do :; done
        $tables -w -F CLUSTER-RECOVERY 2> /dev/null
        [ "$1" = close ] || { $tables -w -X CLUSTER-RECOVERY 2> /dev/null; continue; }
        $tables -w -N CLUSTER-RECOVERY 2> /dev/null
        $tables -w -A CLUSTER-RECOVERY -i lo -j RETURN || { [ $tables = ip6tables ] && continue; exit 1; }
        case $tables:$client in
          iptables:*.* | ip6tables:*:*)
            $tables -w -A CLUSTER-RECOVERY -s "$client" -j RETURN 2> /dev/null ;;
        esac
        $tables -w -A CLUSTER-RECOVERY -p tcp -j REJECT --reject-with tcp-reset 2> /dev/null ||
          $tables -w -A CLUSTER-RECOVERY -j DROP || exit 1
        $tables -w -I INPUT -p tcp --dport $port -j CLUSTER-RECOVERY || exit 1
      done
      exit 0
      """;

  private static final String SERVICE_TEXT =
      """
      [Unit]
      Description=Keeps other hosts from the Kubernetes API until controllers are released
      ConditionPathExists=%s
      Before=kubelet.service

      [Service]
      Type=oneshot
      RemainAfterExit=yes
      ExecStart=/bin/sh %s close
      ExecStop=/bin/sh %s open

      [Install]
      WantedBy=multi-user.target
      """;

  private static final String OPEN =
      """
      systemctl disable --now %1$s 2>/dev/null
      [ ! -e %3$s ] || sh %3$s open
      rm -f %2$s %3$s
      systemctl daemon-reload
      """
          .formatted(SERVICE, UNIT, SCRIPT);

  private final RemoteHost host;

  ApiServerFirewall(RemoteHost host) {
    this.host = host;
  }

  /** {@return whether the host has what this takes} */
  boolean canClose() {
    return host.run(HostScripts.sh("command -v iptables && iptables -w -S INPUT").asRoot())
        .succeeded();
  }

  void close(ApiServerFlags server) {
    String port =
        server.values("secure-port").stream()
            .filter(value -> value.matches("[1-9][0-9]*"))
            .findFirst()
            .orElse("6443");
    String client = host.run(HostScripts.sh("echo \"${SSH_CONNECTION%% *}\"")).text();
    HostFile.write(host, SCRIPT, Secret.of(RULES.formatted(port, client)));
    String unit = SERVICE_TEXT.formatted(HeldControllers.RECORD, SCRIPT, SCRIPT);
    HostFile.write(host, UNIT, Secret.of(unit));
    runScript(
        host,
        "closing the API server's firewall",
        "systemctl daemon-reload && systemctl enable --now " + SERVICE);
  }

  void open() {
    runScript(host, "opening the API server's firewall", OPEN);
  }
}
