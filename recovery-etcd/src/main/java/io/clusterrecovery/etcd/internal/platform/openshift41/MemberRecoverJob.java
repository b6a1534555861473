package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.DetachedCommand;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.platform.RestoreCommand;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * {@code etcd-member-recover.sh} as it runs on a host by itself, found again by the member's name.
 *
 * @param host the host
 * @param member the member's name
 */
public record MemberRecoverJob(RemoteHost host, String member) {
  /** Arguments: a file with the proxy's variables, if there is one; address; the member's name. */
  private static final String RUN =
      """
      set -eu
      if [ -e "$1" ]; then . "$1"; rm -f -- "$1"; fi
      exec /usr/local/bin/etcd-member-recover.sh "$2" "$3"
      """;

  /**
   * The result of one run of the script.
   *
   * @param result its exit status, which tells little
   * @param output how far it has come
   */
  record Ended(CommandResult result, MemberRecoverOutput output) {
    boolean hasStartedEtcd() {
      return result.succeeded() && output.stage() == MemberRecoverOutput.Stage.STARTED;
    }
  }

  boolean exists() {
    return host.find(name()).isPresent();
  }

  public boolean runs() {
    return host.find(name()).filter(job -> job.result().isEmpty()).isPresent();
  }

  /** Starts it anew, unless it runs; what is secret of the proxy is in no argument. */
  void start(MemberRecoverOrder order, String runFolder, RunContext run) {
    if (runs()) {
      return;
    }
    host.find(name()).ifPresent(DetachedCommand::remove);
    String variables = variables(runFolder);
    if (order.proxy().reveal().length > 0) {
      HostFile.write(host, variables, order.proxy());
    }
    Command command =
        HostScripts.sh(RUN, variables, order.address(), member).in(OpenShift41Facts.HOME).asRoot();
    for (Map.Entry<String, String> variable : order.images(run).entrySet()) {
      command = command.env(variable.getKey(), variable.getValue());
    }
    host.start(name(), command);
  }

  /** Follows it from its beginning to its end; empty if there is none. */
  Optional<Ended> follow(Duration limit, Consumer<String> lines) {
    Optional<DetachedCommand> job = host.find(name());
    if (job.isEmpty()) {
      return Optional.empty();
    }
    MemberRecoverOutput[] output = {MemberRecoverOutput.NOTHING};
    CommandResult result =
        job.get()
            .follow(
                0,
                limit,
                line -> {
                  output[0] = output[0].after(line.text());
                  lines.accept(line.text());
                });
    return Optional.of(new Ended(result, output[0]));
  }

  /** Ends it, whatever it does; that it ran is still known. */
  void end() {
    host.find(name()).ifPresent(DetachedCommand::stop);
  }

  /** Ends it, whatever it does, and forgets it, with what it may not have come to read. */
  void stop(String runFolder) {
    RestoreCommand.end(host, name());
    runChecked(
        host,
        "removing the recovery script's variables",
        Command.of("rm", "-f", "--", variables(runFolder)).asRoot());
  }

  private String variables(String runFolder) {
    return runFolder + "/" + name() + "-proxy";
  }

  private String name() {
    return "etcd-member-recover-" + member.replaceAll("[^a-zA-Z0-9._-]", "_");
  }
}
