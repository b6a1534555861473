package io.clusterrecovery.testkit.memory.internal.etcd;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Answers {@code inventory.sh}. A host of the model has etcd, and no units or static pods. */
final class InventoryAnswers {
  private InventoryAnswers() {}

  static void addTo(ModelShell shell) {
    shell.print(
        "inventory.sh",
        call ->
            call.arguments().stream()
                .map(part -> section(call.machine(), part, isSurvey(call)))
                .collect(Collectors.joining("", "", "#section end\nlooked\n")));
  }

  /** The model stops and starts only etcd, so only a diagnosis gets to see the other programs. */
  private static boolean isSurvey(ModelShell.Call call) {
    return call.world() instanceof DirectWorld
        && call.arguments().stream().anyMatch(part -> part.matches("services=.*kubelet.*"));
  }

  private static String processes(List<String> programs) {
    return IntStream.range(0, programs.size())
        .mapToObj(i ->
            "/proc/%1$s/stat:%1$s (%2$s)%3$s\n/proc/%1$s/cmdline:%2$s\n"
                .formatted(i + 1, programs.get(i), " 0".repeat(20)))
        .collect(Collectors.joining());
  }

  private static String section(Machine machine, String part, boolean survey) {
    String kind = part.substring(0, part.indexOf('='));
    String value = part.substring(kind.length() + 1);
    Data data = DataAnswers.dataAt(machine, value).orElse(null);
    String lines =
        switch (kind) {
          case "services", "pods" -> "";
          case "clock" -> "btime 1\n";
          case "unit", "state" -> "LoadState=not-found\nActiveState=inactive\n";
          case "processes" ->
              processes(
                  survey
                      ? List.of("sh", "kubelet", "kube-controller-manager", "kube-scheduler")
                      : List.of("sh"));
          case "open-logs" ->
              (machine.runs
                      ? "log data host etcd " + DataAnswers.logHead(machine.data()) + "\n"
                      : "")
                  + (machine.portTaken ? "port 094C\n" : "");
          case "data" ->
              data == null
                  ? (machine.logMissing ? "member=yes\n" : "")
                  : "member=yes\ndatabase=1\nchanged=0\n";
          case "log" ->
              data == null
                      || (machine.logMissing && value.startsWith(ModelPlatform.DATA + "/member"))
                  ? ""
                  : "folder=yes\nlog=%s/0.wal\nhead=%s\n"
                      .formatted(value, DataAnswers.logHead(data));
          default -> throw new IllegalStateException("the model does not know this part: " + part);
        };
    return "#section %s %s\n%s"
        .formatted(kind, kind.matches("processes|clock") ? "1" : value, lines);
  }
}
