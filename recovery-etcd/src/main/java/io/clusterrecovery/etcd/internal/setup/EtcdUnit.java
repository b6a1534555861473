package io.clusterrecovery.etcd.internal.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.internal.shared.HostScripts;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The systemd unit that runs etcd on a host, and the settings that etcd starts with.
 *
 * @param unit the unit
 * @param arguments the program and its arguments, as the unit has them
 * @param command what they run
 * @param settings what etcd is told
 */
public record EtcdUnit(
    SystemdUnit unit, List<String> arguments, StartCommand command, EtcdSettings settings) {
  /** Prints the beginning of a program that is a script. Argument: its path. */
  private static final String SCRIPT =
      """
      [ "$(head -c 2 -- "$1" 2>/dev/null | tr -d '\\0')" != '#!' ] || head -c 16384 -- "$1"
      """;

  /** Copies the list. */
  public EtcdUnit {
    arguments = List.copyOf(arguments);
  }

  /** Looks at a host, without changing anything. */
  public static EtcdUnit of(RemoteHost host, String name) {
    SystemdUnit unit = SystemdUnit.of(host, name);
    if (!unit.exists()) {
      return of(unit, List.of(), "", path -> Optional.empty());
    }
    List<String> arguments = ExecStart.of(host, unit);
    String script =
        arguments.isEmpty()
            ? ""
            : host.run(HostScripts.sh(SCRIPT, arguments.get(0)).asRoot()).wholeOut();
    return of(
        unit, arguments, script, path -> host.read(path).map(bytes -> new String(bytes, UTF_8)));
  }

  /**
   * {@return the unit with etcd's settings}
   *
   * @param script the beginning of the program's text, if it is a script; empty otherwise
   * @param files reads a file of the host
   */
  public static EtcdUnit of(
      SystemdUnit unit,
      List<String> arguments,
      String script,
      Function<String, Optional<String>> files) {
    StartCommand command = StartCommand.of(arguments, unit.environment(), script);
    EtcdSettings given = new EtcdSettings(command.flags(), unit.environment(), Optional.empty());
    Optional<ConfigFile> file =
        given
            .configFile()
            .flatMap(path -> files.apply(inWorkingDirectory(unit, path)))
            .flatMap(ConfigFile::parse);
    return new EtcdUnit(
        unit, arguments, command, new EtcdSettings(command.flags(), unit.environment(), file));
  }

  public String name() {
    return unit.name();
  }

  public boolean exists() {
    return unit.exists();
  }

  /** {@return the name of the member; etcd calls one without a name {@code default}} */
  public String memberName() {
    return settings.value("name").orElse("default");
  }

  /** {@return etcd's data directory; empty if it is not known} */
  public Optional<String> dataDirectory() {
    if (!exists() || !isReadable()) {
      return Optional.empty();
    }
    String given = settings.value("data-dir").orElse(memberName() + ".etcd");
    return Optional.of(inWorkingDirectory(unit, given)).filter(path -> path.startsWith("/"));
  }

  /** {@return the words of the command line that may be the program etcd; some may be folders} */
  public List<String> programs() {
    return CommandLineTokenizer.bySystemd(arguments, unit.environment()).stream()
        .flatMap(
            word ->
                CommandLineTokenizer.of(CommandLineTokenizer.byShell(word, unit.environment()))
                    .stream())
        .filter(word -> word.equals("etcd") || word.matches("/(.*/)?etcd"))
        .distinct()
        .toList();
  }

  /** {@return the path of etcd's configuration file, if it has one} */
  public Optional<String> configFile() {
    return settings.configFile().map(path -> inWorkingDirectory(unit, path));
  }

  /** {@return whether the configuration file, if there is one, could be read} */
  public boolean isReadable() {
    return settings.configFile().isEmpty() || settings.file().isPresent();
  }

  /** {@return the flags whose values only the shell that starts etcd knows} */
  public List<String> unclear() {
    return Stream.of(EtcdSettings.CONFIG_FILE, "name", "data-dir", "wal-dir")
        .filter(
            flag ->
                command.flags().getOrDefault(flag, "").chars().anyMatch(c -> c == '$' || c == '`'))
        .toList();
  }

  /** systemd shows {@code ~} for the home of the unit's user, which is not known here. */
  private static String inWorkingDirectory(SystemdUnit unit, String path) {
    String folder = unit.workingDirectory().replaceFirst("^!", "");
    return path.startsWith("/") ? path : (folder + "/" + path).replaceAll("/+", "/");
  }
}
