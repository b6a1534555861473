package io.clusterrecovery.etcd.internal.setup;

import io.clusterrecovery.etcd.internal.host.HostPath;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings that a drop-in changes so that etcd joins a cluster, in the place where the unit has
 * its settings: a pure function of the unit. Where etcd has a flag, its variable must not be set
 * besides, since etcd 3.4 and newer do not start then (etcd, {@code pkg/flags/flag.go}).
 *
 * @param variables the variables to set
 * @param execStart the command line to start instead, as a unit file has it; empty if the unit's
 *     own is right
 * @param configFile the text of the configuration file to read instead; empty if there is none
 */
public record JoinSettings(
    Map<String, String> variables, Optional<String> execStart, Optional<String> configFile) {

  /** Copies the variables. */
  public JoinSettings {
    variables = Map.copyOf(variables);
  }

  /**
   * {@return what to change}
   *
   * @param initialCluster the members, as {@code NAME=URL} with commas between them
   * @param copy where the changed configuration file will be, if there is one
   */
  public static JoinSettings of(EtcdUnit unit, String initialCluster, String copy) {
    Map<String, String> joining = new TreeMap<>();
    joining.put("initial-cluster", initialCluster);
    joining.put("initial-cluster-state", "existing");
    Optional<String> text = unit.settings().file().map(file -> file.with(joining));
    Map<String, String> wanted =
        text.isPresent() ? Map.of(EtcdSettings.CONFIG_FILE, copy) : joining;
    Map<String, String> variables = new TreeMap<>();
    Map<String, String> flags = new LinkedHashMap<>();
    wanted.forEach(
        (flag, value) -> (obeys(unit, flag, value) ? variables : flags).put(flag, value));
    Map<String, String> named = new TreeMap<>();
    variables.forEach((flag, value) -> named.put(EtcdSettings.variable(flag), value));
    return new JoinSettings(
        named, flags.isEmpty() ? Optional.empty() : Optional.of(extended(unit, flags)), text);
  }

  /** {@return whether the unit can be told to join} */
  public static boolean isPossible(EtcdUnit unit) {
    return unit.command().extendable() || of(unit, "a=b", "/c").execStart().isEmpty();
  }

  /** Whether etcd takes a value from the variable: it has no such flag, or one that repeats it. */
  private static boolean obeys(EtcdUnit unit, String flag, String value) {
    Map<String, String> environment = new LinkedHashMap<>(unit.unit().environment());
    environment.put(EtcdSettings.variable(flag), value);
    return StartCommand.of(unit.arguments(), environment, "")
        .flags()
        .getOrDefault(flag, value)
        .equals(value);
  }

  /** Of a flag that is given twice, the last one counts. */
  private static String extended(EtcdUnit unit, Map<String, String> flags) {
    List<String> arguments = new ArrayList<>(unit.arguments());
    flags.forEach((flag, value) -> {
      String word = "--" + flag + "=" + value.replace("$", "$$");
      if (unit.command().shell()) {
        int last = arguments.size() - 1;
        arguments.set(last, arguments.get(last) + " " + HostPath.quoted(word));
      } else {
        arguments.add(word);
      }
    });
    return ExecStart.written(arguments);
  }
}
