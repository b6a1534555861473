package io.clusterrecovery.k8s.internal.ovn;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.DetachedCommand;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** OVN's databases on one host. They are moved aside; OVN-Kubernetes makes new ones. */
record OvnHost(RemoteHost host, OvnFacts facts) {
  private static final Duration PACE = Duration.ofSeconds(1);
  private static final Set<Code> AWAY = Set.of(Code.HOST_UNREACHABLE, Code.CONNECTION_LOST);

  /** Arguments: the databases' folder, the folder for the old ones, whether to restart. */
  private static final String RENEW =
      """
      set -eu
      umask 077
      if ls "$1"/*.db > /dev/null 2>&1; then
        mkdir -p "$2"
        mv -n "$1"/*.db "$2"/
      fi
      if ls "$1"/*.db > /dev/null 2>&1; then
        echo "$2 already has databases of the same names" >&2
        exit 1
      fi
      if [ "$3" = restart ]; then
        systemctl restart ovs-vswitchd ovsdb-server
      fi
      """;

  /** It runs without the connection, which may go through Open vSwitch. */
  void renew(Duration limit, RunContext run) {
    String aside = "/var/lib/cluster-recovery/" + run.runId() + "/ovn";
    List<String> arguments = List.of(facts.databases(), aside, facts.everyNode() ? "restart" : "");
    Command command = HostScripts.command("bash", "renew-ovn", RENEW, arguments).asRoot();
    CommandResult result =
        run.await(
            Wait.named("OVN's databases are renewed on " + labelOf(host), limit).every(PACE),
            () -> look("renew-ovn-" + run.runId(), command));
    if (!result.succeeded()) {
      throw run.failure(
          Code.COMMAND_FAILED,
          "OVN's databases on %s could not be renewed: %s."
              .formatted(labelOf(host), PrintableText.text(result.out())),
          "Correct the problem on the host, then run the step again.",
          null);
    }
    run.line("OVN's old databases of " + labelOf(host) + " are in " + aside + ".");
  }

  /** A command of that name is started once only. */
  private Poll<CommandResult> look(String name, Command command) {
    try {
      return ended(host.start(name, command));
    } catch (RecoveryException e) {
      if (!AWAY.contains(e.code())) {
        throw e;
      }
      return Poll.notYet(e.found());
    }
  }

  private static Poll<CommandResult> ended(DetachedCommand job) {
    Optional<CommandResult> result = job.result();
    result.ifPresent(ended -> job.remove());
    return result.map(Poll::done).orElseGet(() -> Poll.notYet("the command still runs"));
  }
}
