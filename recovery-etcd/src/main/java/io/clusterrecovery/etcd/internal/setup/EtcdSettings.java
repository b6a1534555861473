package io.clusterrecovery.etcd.internal.setup;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings that etcd starts with. A configuration file excludes flags and variables; a flag
 * counts more than its variable (etcd, {@code server/etcdmain/config.go}).
 *
 * @param flags by their names without dashes
 * @param environment the variables of the process
 * @param file the configuration file, if there is one and it could be read
 */
public record EtcdSettings(
    Map<String, String> flags, Map<String, String> environment, Optional<ConfigFile> file) {
  static final String CONFIG_FILE = "config-file";
  private static final Pattern OFF = Pattern.compile("(?i)0|f|false");

  /** Copies the maps. */
  public EtcdSettings {
    flags = Map.copyOf(flags);
    environment = Map.copyOf(environment);
  }

  /** {@return the variable that sets a flag} */
  public static String variable(String flag) {
    return "ETCD_" + flag.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  /** {@return the settings of an etcd in a pod, but for those in a configuration file} */
  public static EtcdSettings ofPod(List<String> command, Map<String, String> environment) {
    return new EtcdSettings(
        StartCommand.of(command, Map.of(), "").flags(), environment, Optional.empty());
  }

  /**
   * {@return the settings, with those of the configuration file that they name}
   *
   * @param files reads a file by etcd's path for it
   */
  static EtcdSettings of(
      Map<String, String> flags,
      Map<String, String> environment,
      Function<String, Optional<String>> files) {
    Optional<String> path = new EtcdSettings(flags, environment, Optional.empty()).configFile();
    return new EtcdSettings(flags, environment, path.flatMap(files).flatMap(ConfigFile::parse));
  }

  boolean isReadable() {
    return configFile().isEmpty() || file.isPresent();
  }

  /** {@return the name of the member; etcd calls one without a name {@code default}} */
  public String memberName() {
    return value("name").orElse("default");
  }

  /** {@return the data directory, by etcd's path for it} */
  String dataDirectory() {
    return value("data-dir").orElse(memberName() + ".etcd");
  }

  /** {@return the path of the configuration file, if etcd has one} */
  public Optional<String> configFile() {
    return given(CONFIG_FILE);
  }

  /**
   * {@return the value that etcd takes; empty if it is not set}
   *
   * @param flag the flag's name without dashes, such as {@code data-dir}
   */
  public Optional<String> value(String flag) {
    return configFile().isEmpty()
        ? given(flag)
        : file.map(ConfigFile::values)
            .map(values -> values.get(flag))
            .filter(value -> !value.isEmpty());
  }

  /** {@return what etcd listens on for peers and for clients, where that is set} */
  public Stream<Optional<String>> listenUrls() {
    return Stream.of(value("listen-peer-urls"), value("listen-client-urls"));
  }

  /** {@return whether a setting that is on or off is on} */
  public boolean isOn(String flag) {
    return value(flag).filter(value -> !OFF.matcher(value).matches()).isPresent();
  }

  /**
   * {@return the flags that are set as a variable too, with which etcd 3.4 and newer do not start}
   */
  public List<String> repeated() {
    return flags.keySet().stream()
        .filter(f -> configFile().isEmpty() && environment.containsKey(variable(f)))
        .sorted()
        .toList();
  }

  /** {@return whether a flag or its variable is set, and not to {@code false}} */
  public boolean isGiven(String flag) {
    return given(flag).filter(value -> !OFF.matcher(value).matches()).isPresent();
  }

  private Optional<String> given(String flag) {
    return Optional.ofNullable(flags.getOrDefault(flag, environment.get(variable(flag))))
        .filter(value -> !value.isEmpty());
  }

  /** Leaves out flags and variables, which may hold secrets. */
  @Override
  public String toString() {
    return "settings of " + memberName();
  }
}
