package io.clusterrecovery.testkit.memory.internal.etcd;

import java.time.Instant;
import java.util.stream.Collectors;

/** Answers the scripts by which the diagnosis and the preflight check a host. */
final class HealthAnswers {
  static final String PREFLIGHT = "preflight.sh";

  private static final long FREE_KIB = 100L << 20;

  private HealthAnswers() {}

  static void addTo(ModelShell shell) {
    shell.print("host-load.sh", call -> "processors=2\nprocs_running=1\n");
    shell.print("host-state.sh", HealthAnswers::state);
    shell.print("certificates.sh", call -> "now=" + call.world().now().getEpochSecond() + "\n");
    shell.print(PREFLIGHT, HealthAnswers::preflight);
  }

  /** The diagnosis compares this time with the system's clock. */
  private static String state(ModelShell.Call call) {
    return "now=%s\nfree=%s\nmount=/\n"
            .formatted(Instant.now().getEpochSecond(), free(call.machine()))
        + (call.machine().portTaken ? "listener=" + call.argument(2) + " 4242 nc\n" : "");
  }

  private static String preflight(ModelShell.Call call) {
    String rooms =
        call.arguments().stream()
            .skip(4)
            .limit(call.number(4))
            .map(path -> "room=%s rw %s\n".formatted(free(call.machine()), path))
            .collect(Collectors.joining());
    return "@preflight@\n%sclock=%s\nclock_end=%<s\n"
        .formatted(rooms, call.world().now().getEpochSecond());
  }

  private static long free(Machine machine) {
    return machine.full ? 0 : FREE_KIB;
  }
}
