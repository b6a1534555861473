package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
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
    return HostInventory.read(host, HostInventory.Part.unit(name)).unit(name);
  }

  /** Reads the output of {@code systemctl show}. */
  static SystemdUnit parse(String name, String printed, List<FileContent> environmentFiles) {
    HostAnswers shown = new HostAnswers(printed);
    Map<String, String> environment = new LinkedHashMap<>();
    shown.all("Environment").forEach(words -> EnvironmentText.addWords(words, environment));
    environmentFiles.forEach(file -> EnvironmentText.addLines(file.text(), environment));
    return new SystemdUnit(
        name,
        shown.text("LoadState"),
        shown.text("ActiveState"),
        shown.text("ExecStart"),
        environment,
        Stream.of("BindPaths", "BindReadOnlyPaths")
            .flatMap(property -> shown.all(property).stream())
            .flatMap(paths -> Stream.of(paths.split(" ", -1)))
            .filter(bind -> !bind.isEmpty())
            .toList(),
        shown.text("WorkingDirectory"));
  }

  /** The command that starts a unit, also one that has failed too often to be started. */
  public static Command start(String unit) {
    String script =
        "systemctl reset-failed \"$1\" 2>/dev/null; exec systemctl start --no-block \"$1\"";
    return HostScripts.sh(script, unit).asRoot();
  }

  /**
   * {@return the environment files without which systemd does not start a unit with these
   * properties}
   */
  public static List<String> requiredFiles(HostAnswers properties) {
    String required = " (ignore_errors=no)";
    return properties.all("EnvironmentFiles").stream()
        .filter(file -> file.endsWith(required))
        .map(file -> file.replace(required, ""))
        .toList();
  }

  public boolean exists() {
    return loadState.equals("loaded");
  }

  /** Whether it runs or may run: only a unit that systemd calls stopped counts as stopped. */
  public boolean running() {
    return UnitState.isRunning(activeState);
  }

  /** {@return the words in {@code { path=… ; argv[]=WORDS ; ignore_errors=no ; … }}} */
  public List<String> shownCommand() {
    String text = execStart.replaceFirst("^.*?argv\\[\\]=", "").replaceFirst(" ; .*$", "");
    return Stream.of(text.split(" ", text.contains(" -c ") ? 3 : -1))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  /**
   * {@return a path as seen from its working directory} systemd shows {@code ~} for the home of the
   * unit's user, which is not known here.
   */
  public String resolve(String path) {
    String folder = workingDirectory.replaceFirst("^!", "");
    return path.startsWith("/") ? path : (folder + "/" + path).replaceAll("/+", "/");
  }

  /** Leaves out flags and variables, which may hold secrets. */
  @Override
  public String toString() {
    return "unit " + name;
  }
}
