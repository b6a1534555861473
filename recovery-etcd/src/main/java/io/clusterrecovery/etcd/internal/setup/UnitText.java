package io.clusterrecovery.etcd.internal.setup;

import io.clusterrecovery.etcd.internal.host.EnvironmentText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a unit from copies of its files, where there is no systemd to ask (systemd.syntax(7),
 * systemd.exec(5)).
 */
public final class UnitText {
  private final Map<String, List<String>> values = new HashMap<>();

  private UnitText() {}

  /**
   * {@return the unit} Without its unit file, the environment files that packages use are assumed.
   *
   * @param files texts by their paths
   */
  public static StartupDefinition parse(String name, String file, Map<String, String> files) {
    UnitText unit = new UnitText();
    unit.add(
        files.getOrDefault(
            file,
            Stream.of(
                    "/etc/default/" + name,
                    "/etc/sysconfig/" + name,
                    "/etc/%1$s/%1$s.conf".formatted(name))
                .map(usual -> "EnvironmentFile=-" + usual + "\n")
                .collect(Collectors.joining())));
    // Drop-ins apply in the order of their names, and one in /etc hides another of its name.
    Map<String, String> dropIns = new TreeMap<>();
    files.keySet().stream()
        .filter(path -> path.matches(".*/" + Pattern.quote(name) + "\\.service\\.d/[^/]+\\.conf"))
        .sorted()
        .forEach(path -> dropIns.putIfAbsent(path.replaceFirst(".*/", ""), path));
    dropIns.values().forEach(path -> unit.add(files.getOrDefault(path, "")));
    List<String> required =
        unit.all("EnvironmentFile").stream().filter(path -> path.startsWith("/")).toList();
    return new StartupDefinition(
        name,
        file,
        Optional.of(
            new StartupDefinition.Unit(
                unit.start(name, files),
                unit.last("User"),
                false,
                true,
                required,
                List.of(),
                List.of())),
        List.of());
  }

  private Invocation start(String name, Map<String, String> files) {
    Map<String, String> environment = new HashMap<>();
    all("Environment").stream()
        .flatMap(line -> CommandLineTokenizer.of(line).stream())
        .map(word -> word.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> environment.put(parts[0], parts[1]));
    for (String glob : all("EnvironmentFile")) {
      String pattern = Pattern.quote(glob.replaceFirst("^-", "")).replace("*", "\\E[^/]*\\Q");
      files.keySet().stream()
          .filter(path -> path.matches(pattern))
          .sorted()
          .forEach(path -> EnvironmentText.addLines(files.getOrDefault(path, ""), environment));
    }
    List<String> command =
        CommandLineTokenizer.bySystemd(
            CommandLineTokenizer.of(last("ExecStart").replaceFirst("^[-@:+!]+", "")), environment);
    String folder = last("WorkingDirectory").replaceFirst("^-", "");
    return new Invocation(
        Invocation.Origin.UNIT,
        name,
        command,
        command.stream()
            .findFirst()
            .map(files::get)
            .filter(text -> text.startsWith("#!"))
            .orElse(""),
        environment,
        path -> path.startsWith("/") ? path : folder + "/" + path,
        Optional.empty());
  }

  /** An empty value resets a list. */
  private void add(String text) {
    text.replaceAll("(?m)^\\h*[#;].*\\R?", "")
        .replaceAll("\\\\\\R", " ")
        .lines()
        .map(line -> line.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> {
          if (parts[1].isBlank()) {
            values.remove(parts[0].strip());
          } else {
            values
                .computeIfAbsent(parts[0].strip(), key -> new ArrayList<>())
                .add(parts[1].strip());
          }
        });
  }

  private List<String> all(String key) {
    return values.getOrDefault(key, List.of());
  }

  private String last(String key) {
    return all(key).stream().reduce("", (earlier, later) -> later);
  }
}
