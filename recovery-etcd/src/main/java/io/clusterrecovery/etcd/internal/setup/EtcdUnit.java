package io.clusterrecovery.etcd.internal.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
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

  /** Copies the list. */
  public EtcdUnit {
    arguments = List.copyOf(arguments);
  }

  /** Looks at a host, without changing anything. */
  public static EtcdUnit of(RemoteHost host, String name) {
    return in(host, HostInventory.read(host, HostInventory.Part.unit(name)), name);
  }

  /** Takes the unit from an inventory that has it, and reads etcd's configuration file. */
  public static EtcdUnit in(RemoteHost host, HostInventory inventory, String name) {
    SystemdUnit unit = inventory.unit(name);
    return of(
        unit,
        ExecStart.of(inventory, unit),
        inventory.script(name),
        path -> host.read(path).map(bytes -> new String(bytes, UTF_8)));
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
    return new EtcdUnit(
        unit,
        arguments,
        command,
        EtcdSettings.of(command.flags(), unit.environment(), files.compose(unit::resolve)));
  }

  public String name() {
    return unit.name();
  }

  public boolean exists() {
    return unit.exists();
  }

  public String memberName() {
    return settings.memberName();
  }

  /** {@return etcd's data directory; empty if it is not known} */
  public Optional<String> dataDirectory() {
    if (!exists() || !isReadable()) {
      return Optional.empty();
    }
    return Optional.of(unit.resolve(settings.dataDirectory())).filter(path -> path.startsWith("/"));
  }

  /** {@return the words of the command line that may be the program etcd; some may be folders} */
  public List<String> programs() {
    return CommandLineTokenizer.bySystemd(arguments, unit.environment()).stream()
        .flatMap(word ->
            CommandLineTokenizer.of(CommandLineTokenizer.byShell(word, unit.environment()))
                .stream())
        .filter(word -> word.equals("etcd") || word.matches("/(.*/)?etcd"))
        .distinct()
        .toList();
  }

  /** {@return the path of etcd's configuration file, if it has one} */
  public Optional<String> configFile() {
    return settings.configFile().map(unit::resolve);
  }

  /** {@return whether the configuration file, if there is one, could be read} */
  public boolean isReadable() {
    return settings.isReadable();
  }

  /** {@return the flags whose values only the shell that starts etcd knows} */
  public List<String> unclear() {
    return Stream.of(EtcdSettings.CONFIG_FILE, "name", "data-dir", "wal-dir")
        .filter(flag ->
            command.flags().getOrDefault(flag, "").chars().anyMatch(c -> c == '$' || c == '`'))
        .toList();
  }

  /** Leaves out flags and variables, which may hold secrets. */
  @Override
  public String toString() {
    return unit.toString();
  }
}
