package io.clusterrecovery.etcd.internal.components;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Link;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.testkit.FakeHost;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A kubeadm master as the chain's scripts print it; healthy until a test changes it. */
final class PrintedMaster {
  static final long NOW = 1_800_000_000;
  static final String MANIFESTS = "/etc/kubernetes/manifests/";
  private static final int UPTIME = 10_000;

  final FakeHost host = FakeHost.named("m0");
  final Map<String, String> units = new TreeMap<>();
  final Map<String, String> manifests = new TreeMap<>();
  final Map<String, Integer> ages = new TreeMap<>();
  final Map<String, String> runs = new TreeMap<>();
  final Map<String, String> things = new TreeMap<>();
  final Map<Part, Link> proofs = new TreeMap<>();
  final Map<String, String> ports = new TreeMap<>();
  String address = "10.0.0.1";
  String listeners = "";

  PrintedMaster() {
    unit("containerd", "active", "");
    unit("kubelet", "active", "");
    ages.put("kubelet", 3600);
    for (String program : PodManifest.PROGRAMS) {
      pod(program, "--data-dir=/data");
      ages.put(program, 3000);
    }
    Stream.of(Part.ETCD, Part.API_SERVER, Part.CONTROLLER_MANAGER, Part.SCHEDULER, Part.NODE)
        .forEach(part -> proof(part, State.PROVEN));
    host.on("").does(command -> new CommandResult(0, print(command), "", Duration.ZERO));
  }

  void unit(String name, String state, String more) {
    units.put(
        name,
        "LoadState=loaded\nActiveState=%s\nExecStart=%s --pod-manifest-path=/pods\n%s\n"
            .formatted(state, name, more));
  }

  void pod(String program, String flag) {
    manifests.put(
        program,
        """
        {kind: Pod, metadata: {name: %s}, spec: {volumes: [{name: v, hostPath: {path: /srv/pki}}], containers: [
          {name: %<s, image: some-image, command: [%<s, '%s'], volumeMounts: [{name: v, mountPath: /pki}]}]}}
        """
            .formatted(program, flag));
  }

  void proof(Part part, State state) {
    proofs.put(part, Link.of("m0", part, state));
  }

  /** {@return a line of the journal from so many seconds ago} */
  static String journal(String key, int age, String text) {
    return "%s=%s.0 m0 program[1]: %s\n".formatted(key, NOW - age, text);
  }

  /** {@return a run of a container that has written its lines so many seconds ago} */
  static String run(String container, int count, int age, String ending, String... lines) {
    return "#run\ncontainer=%s\ncount=%s\nwritten=%s\nending=%s\n"
            .formatted(container, count, NOW - age, ending)
        + Stream.of(lines)
            .map(line -> "log=%s stderr F %s\n".formatted(Instant.ofEpochSecond(NOW - age), line))
            .collect(Collectors.joining());
  }

  List<Verdict> walk() {
    return new HostWalk(
            "m0", host, HostSurvey.read(host, Optional.empty()), List.copyOf(proofs.values()))
        .walk(true, false);
  }

  private String print(Command command) {
    List<String> arguments = command.arguments().stream().skip(4).toList();
    return switch (HostScripts.nameOf(command)) {
      case "inventory.sh" -> inventory();
      case "recent-runs.sh" -> runs.getOrDefault(arguments.getLast(), "");
      case "named-things.sh" ->
          "addresses="
              + address
              + "\n"
              + listeners
              + IntStream.range(0, arguments.size())
                  .mapToObj(i -> i + "=" + things.getOrDefault(arguments.get(i), "") + "\n")
                  .collect(Collectors.joining());
      case "try-start.sh" -> "looked=yes\n";
      case "peer-ports.sh" ->
          IntStream.range(0, arguments.size() / 2)
                  .mapToObj(i ->
                      i
                          + " "
                          + ports.getOrDefault(
                              arguments.get(2 * i) + ":" + arguments.get(2 * i + 1), "closed")
                          + "\n")
                  .collect(Collectors.joining())
              + "asked\n";
      default -> throw new IllegalStateException(command.toString());
    };
  }

  static String listener(String program, String place) {
    return "listener=LISTEN 0 9 %s *:* users:((\"%s\",pid=%s,fd=3))\n"
        .formatted(place, program, pid(program));
  }

  static int pid(String program) {
    return 100 + program.length() + program.charAt(program.length() - 3);
  }

  private String inventory() {
    StringBuilder text =
        new StringBuilder(
            "#section services\n#section pods\n#section clock %s\nbtime %s\n"
                .formatted(NOW, NOW - UPTIME));
    units.forEach((name, shown) -> text.append("#section unit " + name + "\n" + shown));
    manifests.forEach((name, yaml) ->
        text.append(
            "#section manifest %s%s.yaml\n%s\n"
                .formatted(
                    MANIFESTS, name, Base64.getEncoder().encodeToString(yaml.getBytes(UTF_8)))));
    text.append("#section processes 1\n").append(process(1, "sh", 0));
    ages.forEach((program, age) -> text.append(process(pid(program), program, age)));
    return text + "#section end\nlooked\n";
  }

  private static String process(int pid, String program, int age) {
    return PrintedInventory.process(pid, "", "0::/", program)
        .replace(" 50", " " + (UPTIME - age) * 100);
  }
}
