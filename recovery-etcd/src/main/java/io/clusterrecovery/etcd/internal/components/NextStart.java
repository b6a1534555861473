package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.setup.EtcdSettings;
import io.clusterrecovery.etcd.internal.setup.Invocation;
import io.clusterrecovery.etcd.internal.setup.NamedFiles.NamedFile;
import io.clusterrecovery.etcd.internal.setup.ProgramSetting;
import io.clusterrecovery.etcd.internal.setup.ProgramSettings;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The program and the settings that a start of etcd would use now, by its unit or manifest.
 *
 * @param environmentFiles those of its unit
 */
record NextStart(Installation installed, ProgramSettings settings, List<String> environmentFiles) {
  private static final String SCRIPT =
      MentionedPaths.DESCRIBE_PATH + HostScripts.load(NextStart.class, "try-start.sh");

  /**
   * Values that must not appear in a command line, and the variable that would undo {@code
   * --version}.
   */
  private static final Pattern NOT_TRIED =
      Pattern.compile("ETCD_(VERSION|HELP|H|.*(PASSWORD|SECRET|TOKEN|DISCOVERY).*)");

  /** Tries it with one command. Changes nothing. */
  MentionedPaths tryOn(RemoteHost host) {
    List<String> paths =
        Stream.of(
                new FileRules(installed, settings).paths(),
                definingFiles(),
                program().stream(),
                dataDirectory().stream(),
                workingDirectory().stream(),
                logFiles().flatMap(file -> Stream.of(file, folderOf(file))))
            .flatMap(all -> all)
            .filter(path -> path.startsWith("/"))
            .distinct()
            .toList();
    String pid = installed.process().map(process -> "" + process.pid()).orElse("");
    // Only a running container has the image's program at hand.
    String program =
        program()
            .orElse(installed.pod().isPresent() && installed.runs() ? "/proc/" + pid + "/exe" : "");
    List<String> arguments =
        new ArrayList<>(
            List.of(
                installed.unit().map(Definition.Unit::name).orElse(""),
                pid,
                program,
                installed.user(),
                podGroups("runAsGroup"),
                podGroups("fsGroup", "supplementalGroups")));
    arguments.addAll(paths);
    return new MentionedPaths(
        paths,
        HostAnswers.ask(
            host,
            "trying etcd's settings",
            HostScripts.sh(SCRIPT, arguments).stdin(Secret.of(input()))));
  }

  private String podGroups(String... fields) {
    return installed.pod().stream()
        .flatMap(pod -> Stream.of(fields).map(pod.manifest()::security))
        .flatMap(value -> value.isArray() ? value.valueStream() : Stream.of(value))
        .map(value -> value.asText())
        .collect(Collectors.joining("\n"));
  }

  private String input() {
    List<String> lines = new ArrayList<>();
    flags().forEach(word -> lines.add("flag " + word));
    start()
        .environment()
        .forEach((name, value) -> {
          if (!name.startsWith("ETCD_")) {
            lines.add("environment %s=%s".formatted(name, value));
          } else if (configFile().isEmpty()
              && isLiteral(value)
              && !NOT_TRIED.matcher(name).matches()) {
            lines.add(
                "variable --%s=%s"
                    .formatted(
                        name.substring("ETCD_".length()).toLowerCase(Locale.ROOT).replace('_', '-'),
                        value));
          }
        });
    return lines.stream()
        .filter(line -> !line.contains("\n"))
        .collect(Collectors.joining("\n", "", "\n"));
  }

  /**
   * The script takes one word a line, and no empty one. {@code --version=false} would start etcd.
   */
  private List<String> flags() {
    List<String> words = start().command().stream().skip(1).toList();
    Stream<String> flags =
        installed.startsDirectly() && words.stream().allMatch(word -> word.matches(".+"))
            ? words.stream()
            : EtcdSettings.ofPod(start().command(), Map.of()).flags().entrySet().stream()
                .filter(flag -> isLiteral(flag.getValue()))
                .map(flag -> "--%s=%s".formatted(flag.getKey(), flag.getValue()));
    return flags.filter(word -> !word.matches("--?version\\b.*|--")).toList();
  }

  /** A manifest's variable has the value "?" if it comes from elsewhere. */
  static boolean isLiteral(String value) {
    return value.matches("[^$`]+") && !value.equals("?");
  }

  Invocation start() {
    return settings.invocation();
  }

  /** {@return the path of a unit's etcd} Behind a script, only the running process shows it. */
  Optional<String> program() {
    return installed
        .unit()
        .flatMap(any ->
            installed.startsDirectly()
                ? start().command().stream()
                    .findFirst()
                    .filter(path -> path.startsWith("/"))
                    .or(this::runningProgram)
                : start().command().stream()
                    .flatMap(word -> Stream.of(word.split("[\\s\"']+", -1)))
                    .filter(word -> start().script().isEmpty() && word.matches("/(.*/)?s?bin/etcd"))
                    .findFirst()
                    .or(this::runningProgram));
  }

  private Optional<String> runningProgram() {
    return installed
        .process()
        .filter(process -> process.container().isEmpty())
        .map(process -> process.executable().replace(" (deleted)", ""));
  }

  Optional<String> configFile() {
    return settings.find("config-file").map(ProgramSetting::value);
  }

  /** {@return the settings that count: a configuration file excludes flags and variables} */
  ProgramSettings effective() {
    return configFile().map(settings::in).orElse(settings);
  }

  /**
   * {@return the files whose content a running process does not show} A folder changes with a
   * removed drop-in.
   */
  Stream<String> definingFiles() {
    Stream<String> own =
        installed
            .unit()
            .map(unit ->
                Stream.concat(
                    Stream.of(
                        unit.properties().text("FragmentPath"),
                        "/etc/systemd/system/%s.service.d".formatted(unit.name())),
                    Stream.of(unit.properties().text("DropInPaths").split(" (?=/)", -1))))
            .orElseGet(() -> Stream.of(installed.definition().place()));
    Stream<String> ofWrapper =
        installed.startsDirectly()
            ? Stream.empty()
            : Stream.concat(
                environmentFiles.stream(),
                start().command().stream().limit(start().script().isEmpty() ? 0 : 1));
    return Stream.concat(own, ofWrapper).filter(path -> !path.contains("-cluster-recovery"));
  }

  Optional<String> dataDirectory() {
    return effective()
        .find("data-dir")
        .map(ProgramSetting::value)
        .filter(NextStart::isLiteral)
        .map(start().onHost());
  }

  /** systemd shows one that may be missing with "!" before it. */
  Optional<String> workingDirectory() {
    return installed
        .unit()
        .map(unit -> unit.properties().text("WorkingDirectory"))
        .filter(path -> path.startsWith("/"));
  }

  Stream<String> logFiles() {
    return effective().find("log-outputs").stream()
        .flatMap(setting -> setting.values().stream())
        .filter(path -> path.matches("/(?!dev/|proc/)[^$`]+"))
        .flatMap(path ->
            installed
                .pod()
                .map(pod -> pod.manifest().fileOnHost(path))
                .orElse(Optional.of(path))
                .stream());
  }

  static String folderOf(String file) {
    return file.replaceFirst("[^/]*$", "");
  }

  /**
   * {@return whether etcd ends without that file} It loads certificates only for a listener with
   * TLS (server/embed/etcd.go).
   */
  boolean isVital(NamedFile file) {
    return file.setting().is("EnvironmentFile", "ExecStart", "config-file")
        || Stream.of("", "peer-")
            .anyMatch(side ->
                effective()
                        .find(side.isEmpty() ? "listen-client-urls" : "listen-peer-urls")
                        .filter(urls -> urls.value().contains("https:"))
                        .isPresent()
                    && effective().all().stream()
                        .anyMatch(one ->
                            one.is(side + "cert-file", side + "key-file", side + "trusted-ca-file")
                                && one.value().equals(file.setting().value())));
  }
}
