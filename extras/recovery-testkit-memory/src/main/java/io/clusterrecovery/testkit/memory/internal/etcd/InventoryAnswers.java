package io.clusterrecovery.testkit.memory.internal.etcd;

import java.util.stream.Collectors;

/** Answers {@code inventory.sh}. A host of the model has etcd, and no units or static pods. */
final class InventoryAnswers {
  private InventoryAnswers() {}

  static void addTo(ModelShell shell) {
    shell.print(
        "inventory.sh",
        call ->
            call.arguments().stream()
                .map(part -> section(call.machine(), part))
                .collect(Collectors.joining("", "", "#section end\nlooked\n")));
  }

  private static String section(Machine machine, String part) {
    String kind = part.substring(0, part.indexOf('='));
    String value = part.substring(kind.length() + 1);
    Data data = DataAnswers.dataAt(machine, value).orElse(null);
    String lines =
        switch (kind) {
          case "services", "pods" -> "";
          case "clock" -> "btime 1\n";
          case "unit", "state" -> "LoadState=not-found\nActiveState=inactive\n";
          case "processes" -> "/proc/1/stat:1 (sh)" + " 0".repeat(20) + "\n/proc/1/cmdline:sh\n";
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
