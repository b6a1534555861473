package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Secret;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.internal.components.ComponentWatch;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.host.SystemdStop;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.etcd.internal.host.UnitState;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.etcd.internal.setup.ExecStart;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An etcd beside the host's own, which makes a copy of the data a cluster of one. So the host's own
 * unit never has {@code --force-new-cluster}, wherever it has its settings.
 *
 * <p>Its unit is below {@code /run}, which a reboot empties. It has no network: while it reads the
 * log, it would call the old members, and any user of the host could read the cluster's secrets.
 */
record ForcedEtcd(RemoteHost host) {
  static final String UNIT = "cluster-recovery-own-data";
  private static final String FILE = "/run/systemd/system/" + UNIT + ".service";
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final Duration PACE = Duration.ofMillis(300);

  /** If nobody comes back to it, it ends by itself. */
  private static final String TEXT =
      """
      [Unit]
      Description=Makes a copy of the data of etcd a cluster of one
      [Service]
      Type=notify
      PrivateNetwork=yes
      RuntimeDirectory=%1$s
      RuntimeDirectoryMode=0700
      WorkingDirectory=/run/%1$s
      TimeoutStartSec=15min
      RuntimeMaxSec=15min
      %2$sExecStart=%3$s
      """;

  /** Arguments: file, unit. */
  private static final String REMOVE =
      """
      rm -f -- "$1" || exit 1
      systemctl reset-failed "$2" 2>/dev/null
      exec systemctl daemon-reload
      """;

  /**
   * The unit's text. What the member is called and where it is reached is written into the data, so
   * it is what the host's own etcd will say.
   *
   * @param program the path of etcd
   * @param data the directory that has the copy
   * @param quota that of the host's etcd: with a smaller one, a write in the log would raise the
   *     alarm NOSPACE, which stays in the data
   */
  static String text(String program, String data, URI peerUrl, EtcdUnit own, DatabaseQuota quota) {
    String name = own.memberName();
    String clients = own.settings().value("advertise-client-urls").orElse("http://localhost:2379");
    List<String> command =
        List.of(
            program,
            "--force-new-cluster",
            "--name=" + name,
            "--data-dir=" + data,
            quota.flag(),
            "--listen-client-urls=unix://client:1",
            "--listen-peer-urls=unix://peer:1",
            "--advertise-client-urls=" + clients,
            "--initial-advertise-peer-urls=" + peerUrl,
            "--initial-cluster=" + name + "=" + peerUrl);
    List<String> escaped = command.stream().map(word -> word.replace("$", "$$")).toList();
    return TEXT.formatted(UNIT, architecture(own), ExecStart.written(escaped));
  }

  /** On some processors etcd starts only with this variable (etcd, {@code etcdmain/etcd.go}). */
  private static String architecture(EtcdUnit own) {
    String name = "ETCD_UNSUPPORTED_ARCH";
    String value = own.unit().environment().getOrDefault(name, "");
    return value.matches("\\w+") ? "Environment=%s=%s\n".formatted(name, value) : "";
  }

  /** Returns when the copy is a cluster of one, and nothing uses it. */
  void run(String text, RunContext run) {
    HostFile.write(host, FILE, Secret.of(text));
    runChecked(host, "reloading systemd", Command.of("systemctl", "daemon-reload").asRoot());
    runChecked(host, "starting " + UNIT, SystemdUnit.start(UNIT));
    ComponentWatch.ofEtcd(host, Optional.of(UNIT))
        .onlyExplaining()
        .await(
            run,
            Wait.named("a cluster of one on " + labelOf(host), LIMIT).every(PACE),
            this::ready);
    end(run);
  }

  /**
   * etcd calls itself ready when it has written its own name by its log, and so has applied all
   * that the log had before (etcd, {@code startEtcd} in {@code server/etcdmain/etcd.go}).
   */
  private Poll<Boolean> ready() {
    String state = UnitState.of(host, UNIT).activeState();
    return switch (state) {
      case "active" -> Poll.done(true);
      case "activating" -> Poll.notYet("etcd reads the copy of its data");
      default ->
          Poll.never(
              Code.COMMAND_FAILED,
              "etcd cannot make the copy of its data on %s a cluster of one: %s."
                  .formatted(labelOf(host), UnitFailure.of(host, UNIT).orElse("it is " + state)),
              "Read its log there with 'journalctl --unit=%s'. If the data is damaged, roll back and restore from a snapshot."
                  .formatted(UNIT));
    };
  }

  /** Stops it, if it runs, and removes its unit. */
  void end(RunContext run) {
    if (host.read(FILE).isEmpty()) {
      return;
    }
    SystemdStop.andAwait(UNIT, host, run);
    runScript(host, "removing " + UNIT, REMOVE, FILE, UNIT);
  }
}
