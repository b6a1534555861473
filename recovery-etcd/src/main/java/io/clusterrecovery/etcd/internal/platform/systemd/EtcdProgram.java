package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.HostProcess;
import io.clusterrecovery.etcd.internal.host.UnitState;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster.Version;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.util.List;
import java.util.Optional;

/**
 * The program that a unit starts as etcd.
 *
 * @param path where it is; empty if that is not known
 * @param version its version, if it tells one
 */
record EtcdProgram(String path, Optional<Version> version) {
  /** Prints the path and the version of the first argument that is a program. */
  private static final String FIND =
      ToolFolders.IN_PATH
          + """
          for word; do
            path=$(command -v -- "$word") && [ -f "$path" ] && [ -x "$path" ] || continue
            echo "$path"
            exec "$path" --version
          done
          """;

  private static final String RUNS = HostScripts.load(EtcdProgram.class, "program-runs.sh");

  /** {@return why the unit could not start its etcd} A running etcd does not show that. */
  static Optional<Refusal> refusal(RemoteHost host, EtcdUnit unit) {
    Optional<String> program =
        unit.arguments().stream().findFirst().filter(unit.programs()::contains);
    return program
        .flatMap(path ->
            Reading.of(() ->
                    HostCommands.ask(host, "trying " + path, HostScripts.sh(RUNS, path).asRoot()))
                .orNote("whether " + path + " can run"))
        .filter(HostCommands::couldNotRun)
        .map(result ->
            new Refusal(
                Code.TOOL_MISSING,
                "On %s, the program %s of the unit %s cannot run: %s."
                    .formatted(labelOf(host), program.orElseThrow(), unit.name(), result.summary()),
                HostCommands.MAKE_IT_RUN))
        .or(() -> repeatedSetting(host, unit));
  }

  /** The package of RHEL 7 repeats variables as flags, which its etcd 3.3 accepts. */
  private static Optional<Refusal> repeatedSetting(RemoteHost host, EtcdUnit unit) {
    Optional<Refusal> repeated =
        EtcdUnitRules.rules(labelOf(host), unit).repeatedRefusals().stream().findFirst();
    return repeated.isPresent()
            && of(host, unit)
                .version()
                .filter(found -> found.major() == 3 && found.minor() >= 4)
                .isPresent()
        ? repeated
        : Optional.empty();
  }

  /** Where a script starts etcd, only the running process shows which one. */
  static EtcdProgram of(RemoteHost host, EtcdUnit unit) {
    EtcdProgram named = first(host, unit.programs());
    if (!named.path.isEmpty()) {
      return named;
    }
    HostInventory now =
        HostInventory.read(
            host, HostInventory.Part.state(unit.name()), HostInventory.Part.PROCESSES);
    String main = UnitState.in(now, unit.name()).mainPid();
    return first(
        host,
        now.processes().stream()
            .filter(process -> main.equals(Long.toString(process.pid())))
            .map(HostProcess::executable)
            .filter(path -> path.endsWith("/etcd"))
            .toList());
  }

  private static EtcdProgram first(RemoteHost host, List<String> words) {
    String found =
        Reading.of(() ->
                ReadOnlyWork.run(() ->
                        HostCommands.ask(
                            host, "etcd --version", HostScripts.sh(FIND, words).asRoot()))
                    .wholeOut())
            .orNote("the version of etcd on " + labelOf(host))
            .orElse("");
    String path = found.lines().findFirst().orElse("");
    return new EtcdProgram(path, Version.in(found.substring(path.length())));
  }
}
