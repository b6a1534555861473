package io.clusterrecovery.etcd.internal.hold;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.host.PortDoor;
import io.clusterrecovery.etcd.internal.setup.ApiServers;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.master.LocalBalancers;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Blocks other hosts' access to the survivor's API server. Their kubelets would end pods that the
 * restored state does not have, and controllers in pods would act on that state too. Kubelets that
 * cannot reach the API leave their pods alone.
 *
 * <p>A systemd service sets the rules, so they survive a reboot.
 *
 * @param client the address from which the SDK connects to the host, which the rules let in
 * @param fronts the addresses at which a balancer on this host leads to the API
 */
record ApiServerFirewall(
    RemoteHost host, String port, Optional<InetAddress> client, List<PortProbe.Place> fronts) {
  private static final String SERVICE = "cluster-recovery-api-door.service";
  private static final String UNIT = "/etc/systemd/system/" + SERVICE;
  private static final String SCRIPT = RunFolder.ROOT + "/api-door.sh";

  /** The services that load a host's own rules begin by deleting all others. */
  private static final String SERVICE_TEXT =
      """
      [Unit]
      Description=Keeps other hosts from the Kubernetes API until controllers are released
      ConditionPathExists=%s
      After=nftables.service iptables.service ip6tables.service netfilter-persistent.service firewalld.service ufw.service
      Before=kubelet.service kube-apiserver.service

      [Service]
      Type=oneshot
      RemainAfterExit=yes
      ExecStart=/bin/sh %s close
      ExecStop=/bin/sh %s open

      [Install]
      WantedBy=multi-user.target
      """;

  /** Arguments: service, script. A service that is active already would not set the rules again. */
  private static final String CLOSE =
      """
      sh "$2" close && systemctl daemon-reload && systemctl enable --now "$1"
      """;

  /** Arguments: service, script, unit file. The script may be that of an earlier release. */
  private static final String OPEN =
      """
      systemctl disable --now "$1" 2>/dev/null
      [ ! -e "$2" ] || sh "$2" open || exit
      rm -f "$3" "$2"
      systemctl reset-failed "$1" 2>/dev/null
      systemctl daemon-reload
      """;

  /** Argument: the script's text. */
  private static final String TRY =
      """
      exec unshare --net sh -c "$1" api-door close
      """;

  /**
   * The result of a trial of the rules.
   *
   * @param failure why they could not be set; empty if they could
   * @param closesIpv6 whether they were set for IPv6 too
   */
  record Trial(Optional<String> failure, boolean closesIpv6) {}

  static ApiServerFirewall of(RemoteHost host, ApiServers server, LocalBalancers balancers) {
    String port =
        server.values("secure-port").stream()
            .filter(value -> value.matches("[1-9][0-9]*"))
            .findFirst()
            .orElse("6443");
    String client =
        runChecked(
                host,
                "reading the address of the SSH client",
                HostScripts.sh("echo \"${SSH_CONNECTION%% *}\""))
            .text();
    return new ApiServerFirewall(
        host,
        port,
        IpAddresses.parseHost(client).filter(address -> !address.isLoopbackAddress()),
        Stream.concat(balancers.listening().stream(), balancers.frontsOf(port).stream())
            .filter(place -> place.port() != Integer.parseInt(port))
            .distinct()
            .toList());
  }

  /**
   * Sets the real rules in a network namespace that ends at once, so the host's rules do not
   * change. Listing rules proves too little: without the kernel's module nft_compat, as in the
   * cloud images of RHEL 10, iptables lists rules and cannot match a port (kubernetes/kops#18724).
   */
  Trial tryRules() {
    CommandResult result =
        HostCommands.ask(
            host, "trying the firewall's rules", HostScripts.sh(TRY, script()).asRoot());
    return new Trial(
        result.succeeded() ? Optional.empty() : Optional.of(lastLine(result)),
        !result.wholeOut().contains("open=ipv6"));
  }

  void close() {
    HostFile.write(host, SCRIPT, Secret.of(script()));
    HostFile.write(
        host, UNIT, Secret.of(SERVICE_TEXT.formatted(HeldControllers.RECORD, SCRIPT, SCRIPT)));
    runScript(host, "closing the API server's firewall", CLOSE, SERVICE, SCRIPT);
  }

  /**
   * {@return whether a host has any part of the firewall} The script comes first, and goes last.
   */
  static boolean isOn(RemoteHost host) {
    return host.read(SCRIPT).isPresent();
  }

  /** Removes whatever {@link #close} has set up on a host, also in part. */
  static void open(RemoteHost host) {
    runScript(host, "opening the API server's firewall", OPEN, SERVICE, SCRIPT, UNIT);
  }

  private String script() {
    return new PortDoor("cluster_recovery", port, client.stream().toList(), fronts).script();
  }

  private static String lastLine(CommandResult result) {
    return result
        .err()
        .strip()
        .lines()
        .reduce((first, last) -> last)
        .orElse("exit status " + result.exitStatus());
  }
}
