package io.clusterrecovery.drill.faults;

import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.Ran;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The files by which a component is set up on a host.
 *
 * @param definition the path of its manifest or unit
 * @param files the text of the definition and of each file that a setting names, by path
 */
record Installation(
    Component component, String definition, Map<String, String> files, List<Setting> settings) {
  /** containerd reads this file without being told; see containerd-config.toml(5). */
  private static final String RUNTIME_CONFIGURATION = "/etc/containerd/config.toml";

  /**
   * {@return the components that a host has}
   *
   * @param disk gives the text of a path, if that is a regular file
   */
  static List<Installation> readAll(Function<String, Optional<String>> disk) {
    List<Installation> all = new ArrayList<>();
    for (Component component : Component.values()) {
      String unit = "/systemd/system/" + component.program() + ".service";
      Stream.of(component.manifest(), "/etc" + unit, "/lib" + unit)
          .filter(path -> disk.apply(path).isPresent())
          .findFirst()
          .ifPresent(path -> all.add(read(component, path, disk)));
    }
    return all;
  }

  static List<Installation> readFrom(LabHost host) {
    return readAll(path -> Optional.of(host.run("cat", path)).filter(Ran::ok).map(Ran::out));
  }

  private static Installation read(
      Component component, String definition, Function<String, Optional<String>> disk) {
    Installation found =
        new Installation(component, definition, new LinkedHashMap<>(), new ArrayList<>());
    found.follow(definition, disk);
    if (component == Component.RUNTIME) {
      found.follow(RUNTIME_CONFIGURATION, disk);
    }
    return found;
  }

  private void follow(String path, Function<String, Optional<String>> disk) {
    Optional<String> text = files.containsKey(path) ? Optional.empty() : disk.apply(path);
    if (text.isEmpty()) {
      return;
    }
    files.put(path, text.get());
    if (text.get().startsWith("-----BEGIN")) {
      return;
    }
    for (Setting setting : Setting.parse(path, text.get())) {
      settings.add(setting);
      // Programs are in other folders, which all hosts share.
      if (setting.value().matches("/(etc|var)/.*")) {
        follow(setting.value(), disk);
      }
    }
  }

  boolean isPod() {
    return definition.equals(component.manifest());
  }

  /** Leaves the files out, among which are keys. */
  @Override
  public String toString() {
    return definition;
  }
}
