package io.clusterrecovery.etcd.internal.host;

import static io.clusterrecovery.internal.shared.HostCommands.runChecked;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.HostScripts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A systemd unit as the host has it.
 *
 * @param loadState {@code loaded}, {@code not-found}, {@code masked}, …
 * @param activeState {@code active}, {@code inactive}, {@code failed}, …
 * @param execStart its command line, as systemd shows it
 * @param environment the variables that its process is given, files included
 * @param binds the folders that only its process sees, as {@code SOURCE:DESTINATION:OPTION}
 * @param workingDirectory where its process starts; empty for the root directory
 */
public record SystemdUnit(
    String name,
    String loadState,
    String activeState,
    String execStart,
    Map<String, String> environment,
    List<String> binds,
    String workingDirectory) {

  public static SystemdUnit of(RemoteHost host, String name) {
    String shown =
        runChecked(
                host,
                "reading the unit " + name,
                Command.of(
                    "systemctl",
                    "show",
                    name,
                    "--property=LoadState,ActiveState,ExecStart,Environment,EnvironmentFiles"
                        + ",BindPaths,BindReadOnlyPaths,WorkingDirectory"))
            .out();
    Map<String, String> environment = new LinkedHashMap<>();
    values(shown, "Environment").forEach(v -> EnvironmentText.addWords(v, environment));
    for (String file : values(shown, "EnvironmentFiles")) {
      host.read(file.replaceFirst(" \\(ignore_errors=.*", ""))
          .ifPresent(text -> EnvironmentText.addLines(new String(text, UTF_8), environment));
    }
    return new SystemdUnit(
        name,
        value(shown, "LoadState"),
        value(shown, "ActiveState"),
        value(shown, "ExecStart"),
        environment,
        Stream.of("BindPaths", "BindReadOnlyPaths")
            .flatMap(property -> values(shown, property).stream())
            .flatMap(paths -> Stream.of(paths.split(" ", -1)))
            .toList(),
        value(shown, "WorkingDirectory"));
  }

  /** The command that starts a unit, also one that has failed too often to be started. */
  public static Command start(String unit) {
    String script =
        "systemctl reset-failed \"$1\" 2>/dev/null; exec systemctl start --no-block \"$1\"";
    return HostScripts.sh(script, unit).asRoot();
  }

  public boolean exists() {
    return loadState.equals("loaded");
  }

  /** Whether it runs or may run: only a unit that systemd calls stopped counts as stopped. */
  public boolean running() {
    return !activeState.equals("inactive") && !activeState.equals("failed");
  }

  private static String value(String shown, String property) {
    return values(shown, property).stream().findFirst().orElse("");
  }

  private static List<String> values(String shown, String property) {
    String start = property + "=";
    return shown
        .lines()
        .filter(l -> l.startsWith(start))
        .map(l -> l.substring(start.length()))
        .filter(l -> !l.isEmpty())
        .toList();
  }
}
