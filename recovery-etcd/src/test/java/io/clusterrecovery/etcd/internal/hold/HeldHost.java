package io.clusterrecovery.etcd.internal.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdLab;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.LabHost;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

/**
 * Two lab hosts. On the first, a listener stands for the API server, and a unit for a controller:
 * the hold treats both by their names only. {@link ControllerHoldIT} has the real ones.
 */
final class HeldHost implements AutoCloseable {
  /** The cloud images of RHEL 10 lack the module nft_compat (kubernetes/kops#18724). */
  static final String IPTABLES_WITHOUT_MATCHES =
      """
      for name in iptables ip6tables; do
        printf '#!/bin/sh\\ncase "$*" in *--dport* | *REJECT*) echo "RULE_APPEND failed" >&2; exit 4 ;; esac\\nexec %s "$@"\\n' \\
          /usr/sbin/$name > /usr/local/sbin/$name
        chmod 755 /usr/local/sbin/$name
      done
      """;

  private static final String UNITS =
      """
      unit() {
        printf '[Service]\\nExecStart=%s\\n[Install]\\nWantedBy=multi-user.target\\n' "$2" > /etc/systemd/system/$1.service
        systemctl daemon-reload && systemctl enable --now $1
      }
      unit kube-apiserver '/usr/bin/socat TCP6-LISTEN:6443,fork,reuseaddr EXEC:/usr/bin/id'
      unit kube-scheduler '/usr/bin/sleep infinity'
      """;
  private static final String BALANCER =
      """
      set -e
      mkdir -p /etc/kubernetes
      echo '    server: https://192.0.2.1:8443' > /etc/kubernetes/admin.conf
      printf '%s\\n' 'frontend api' 'bind :::8443 v4v6' 'default_backend masters' \\
        'backend masters' 'server own 127.0.0.1:6443' 'listen shop' 'bind :9443' 'server web 127.0.0.1:80' > /run/front.cfg
      systemd-run --unit=front --service-type=forking haproxy -D -f /run/front.cfg
      """;

  private static final String IPV6 = "ip address replace fd00::%s/64 nodad dev eth0";
  private static final String RULES =
      "/usr/sbin/iptables -S; /usr/sbin/ip6tables -S; [ ! -e /usr/sbin/nft ] || /usr/sbin/nft list ruleset; ls /etc/systemd/system";

  final LabHost host;
  final LabHost other;
  final SshHost ssh;
  private final EtcdLab lab;

  HeldHost(LabBuilder builder) {
    lab = EtcdLab.in(builder.hosts("master", "worker").start());
    host = lab.lab.host("master");
    other = lab.lab.host("worker");
    ssh = lab.ssh(host);
    host.script(UNITS).orThrow();
    other.script(IPV6.formatted(2)).orThrow();
    awaitApiServer();
  }

  SshHost sshThrough(SshHost jump) {
    return SshHost.at(host.address())
        .user("core")
        .identity(lab.lab.sshKey())
        .knownHosts(lab.lab.knownHosts())
        .via(jump)
        .build();
  }

  SshHost sshOfOther() {
    return lab.ssh(other);
  }

  static Plan plan(RemoteHost on) {
    Plan.Builder plan = Plan.of("hold", on.name());
    ControllerHold.of(
            on,
            HostInventory.readPrograms(on),
            RunContext.standalone(),
            new ControllerHold.Reason(true, List.of(), false),
            List::of)
        .describe(plan);
    return plan.build();
  }

  RunContext hold(boolean wanted) {
    RunContext run = RunContext.standalone();
    ControllerHold.of(
            ssh,
            HostInventory.readPrograms(ssh),
            run,
            new ControllerHold.Reason(wanted, List.of(), false),
            List::of)
        .carryOut(run);
    return run;
  }

  void release() {
    HeldControllers.on(ssh)
        .ifPresent(held -> ControllerRelease.undoHold(ssh, new RunId(held.run())));
  }

  void reboot() {
    host.script("sync").orThrow();
    host.powerOff();
    host.boot();
    host.script("systemctl is-system-running --wait; true").orThrow();
    awaitApiServer();
  }

  void assertClosed() throws IOException {
    assertThat(reaches(other, host.address())).as("another host").isFalse();
    assertThat(reaches(other, "fd00::1")).as("another host, over IPv6").isFalse();
    assertThat(reaches(host, host.address())).as("the host itself").isTrue();
    try (Socket socket = new Socket(host.address(), 6443)) {
      assertThat(socket.getInputStream().read()).as("the SDK's machine").isPositive();
    }
    assertThat(controllerRuns()).isFalse();
  }

  void assertOpen() {
    assertThat(reaches(other, host.address())).isTrue();
    assertThat(reaches(other, "fd00::1")).isTrue();
    assertThat(rules()).doesNotContainIgnoringCase("recovery");
  }

  String rules() {
    return host.script(RULES).orThrow();
  }

  boolean controllerRuns() {
    return host.script("systemctl is-active kube-scheduler").ok();
  }

  /**
   * A real HAProxy serves the endpoint, which is an address in front of the host. Its frontend at
   * 9443 is an application's.
   */
  void assertHoldsBehindABalancer() {
    host.script(BALANCER).orThrow();
    try {
      assertThat(plan(ssh).warnings()).isEmpty();
      hold(true);
      assertThat(reaches(other, host.address(), 8443)).as("the endpoint").isFalse();
      assertThat(reaches(other, "fd00::1", 8443)).as("another address").isFalse();
      assertThat(reaches(other, host.address(), 9443)).as("an application").isTrue();
      assertThat(reaches(host, host.address(), 8443)).as("keepalived's check").isTrue();
      release();
      assertThat(reaches(other, host.address(), 8443)).isTrue();
    } finally {
      host.script("systemctl stop front; rm /etc/kubernetes/admin.conf").orThrow();
    }
  }

  private static boolean reaches(LabHost from, String address) {
    return reaches(from, address, 6443);
  }

  private static boolean reaches(LabHost from, String address, int port) {
    return from.run("nc", "-z", "-w", "2", address, "" + port).ok();
  }

  private void awaitApiServer() {
    host.script(IPV6.formatted(1)).orThrow();
    RunContext.standalone()
        .await(
            Wait.named("the listener", Duration.ofSeconds(30)),
            () -> reaches(host, "127.0.0.1") ? Poll.done(true) : Poll.notYet("it is silent"));
  }

  @Override
  public void close() {
    ssh.close();
    lab.close();
  }
}
