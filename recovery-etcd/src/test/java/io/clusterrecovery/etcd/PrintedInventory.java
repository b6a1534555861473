package io.clusterrecovery.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.internal.shared.host.HostAnswers;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The output of {@code inventory.sh} for a fake host. {@code HostInventoryIT} tests the script.
 *
 * @param taught gives the output of a command that the script runs
 */
public record PrintedInventory(UnaryOperator<String> taught, Map<String, String> files) {
  /** The words by which a {@link RecordingHost} is taught its {@link #process processes}. */
  public static final String PROCESSES = "/proc/[0-9]*/cmdline";

  private static final String END = "#section end\nlooked\n";

  /** {@return the lines of a process} Its command has a blank between the words. */
  public static String process(long pid, String pod, String group, String command) {
    List<String> words = List.of(command.split(" ", -1));
    return Stream.concat(
            Stream.of(
                "stat:%s (a) b)%s".formatted(pid, " 50".repeat(30)),
                "exe:" + words.get(0),
                "cgroup:" + group,
                "mountinfo:" + pod),
            words.stream().map(word -> "cmdline:" + word))
        .map(line -> "/proc/" + pid + "/" + line + "\n")
        .collect(Collectors.joining());
  }

  public static String process(String command) {
    return process(77, "", "0::/user.slice", command);
  }

  /** {@return the whole output for these parts, where each command prints the same text} */
  public static String of(String text, String... parts) {
    return new PrintedInventory(any -> text, Map.of()).print(List.of(parts));
  }

  public String print(List<String> parts) {
    return parts.stream()
        .map(part -> part.split("=", 2))
        .map(part -> part(part[0], part[1]))
        .collect(Collectors.joining("", "", END));
  }

  private String part(String kind, String value) {
    return switch (kind) {
      case "unit" -> unit(value);
      case "state", "unit-files" -> section(kind, "", taught.apply("systemctl show " + value));
      case "services" ->
          section(kind, "", taught.apply("--type=service")) + unit("etcd") + unit("kube-apiserver");
      case "clock" -> section(kind, "0", "btime 0");
      case "processes" ->
          section(kind, "1", process(1, "", "0::/", "sh") + taught.apply(PROCESSES));
      case "pods" ->
          section(kind, "", "")
              + files("kubelet", "/var/lib/kubelet/config.yaml")
              + files("manifest", value + "/[^./][^/]*")
              + files("aside", "/var/lib/cluster-recovery/.*/manifests/.*");
      default -> section(kind, "", taught.apply(kind + "=" + value));
    };
  }

  private String unit(String name) {
    String shown = taught.apply("systemctl show " + name);
    return section("unit", name, shown)
        + new HostAnswers(shown)
            .all("EnvironmentFiles").stream()
                .map(file -> files("environment:" + name, file.replaceFirst(" .*", "")))
                .collect(Collectors.joining());
  }

  private String files(String kind, String pattern) {
    return files.entrySet().stream()
        .filter(file -> file.getKey().matches(pattern))
        .map(file ->
            section(
                kind,
                file.getKey(),
                Base64.getEncoder().encodeToString(file.getValue().getBytes(UTF_8))))
        .collect(Collectors.joining());
  }

  private static String section(String kind, String name, String text) {
    return "#section %s %s\n%s\n".formatted(kind, name, text);
  }
}
