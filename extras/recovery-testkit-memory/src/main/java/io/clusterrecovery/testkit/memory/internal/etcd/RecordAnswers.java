package io.clusterrecovery.testkit.memory.internal.etcd;

import static io.clusterrecovery.testkit.memory.internal.etcd.ModelShell.printed;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.internal.shared.host.HostWrites;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;

/** Answers the scripts that keep the SDK's locks, markers and records on a host. */
final class RecordAnswers {
  private static final String FOLDER = "/var/lib/cluster-recovery/";
  private static final int LOCK_HELD = 10;

  private RecordAnswers() {}

  static void addTo(ModelShell shell) {
    shell.answer("set-lock.sh", RecordAnswers::lock);
    shell.answer(
        "write-file.sh", call -> write(call.machine(), call.argument(1), call.stdin(), true));
    shell.answer(
        "copy-journal.sh",
        call -> write(call.machine(), call.argument(1) + "/journal", call.stdin(), true));
    shell.answer(
        "mark-begun.sh",
        call ->
            write(
                call.machine(), call.argument(1) + "/begun", call.world().now().toString(), false));
    shell.answer(
        "mark-undoing.sh", call -> write(call.machine(), call.argument(1) + "/undoing", "", true));
    shell.answer("mark-undone.sh", call -> undone(call.machine(), call.argument(1)));
    shell.print("list-journals.sh", call -> journals(call.machine()));
    shell.print(
        HostWrites.SCRIPT_NAME, call -> call.machine().full ? "No space left on device" : "");
    shell.print("list-markers.sh", call -> markers(call.machine()));
    shell.print("restored-revisions.sh", call -> contents(call.machine(), "/restore.json"));
    shell.print("restore-records.sh", call -> contents(call.machine(), "/restore.json"));
    shell.print("read-replaced.sh", call -> contents(call.machine(), "/replaced-member"));
    shell.perform(
        "forget-replaced.sh",
        call -> call.machine().files.keySet().removeIf(path -> path.endsWith("/replaced-member")));
    shell.perform(
        "rm",
        call -> {
          call.machine().files.keySet().removeAll(call.arguments());
          call.machine().kept.keySet().removeAll(call.arguments());
        });
  }

  private static CommandResult write(Machine machine, String path, String content, boolean anew) {
    if (machine.full) {
      return new CommandResult(1, "", "No space left on device", Duration.ZERO);
    }
    if (anew) {
      machine.files.put(path, content);
    } else {
      machine.files.putIfAbsent(path, content);
    }
    return printed("");
  }

  private static CommandResult lock(ModelShell.Call call) {
    Machine machine = call.machine();
    String expected = call.argument(1);
    String wanted = call.argument(2);
    String path = call.argument(3);
    String held = machine.files.getOrDefault(path, "");
    if (!held.equals(expected) && !held.equals(wanted)) {
      return new CommandResult(LOCK_HELD, held, "", Duration.ZERO);
    }
    if (wanted.isEmpty()) {
      machine.files.remove(path);
      return printed("");
    }
    call.arguments().stream().skip(3).forEach(record -> write(machine, record, wanted, true));
    return write(machine, path, wanted, true);
  }

  private static CommandResult undone(Machine machine, String folder) {
    machine.files.remove(folder + "/operation.json");
    Optional.ofNullable(machine.files.remove(folder + "/restore.json"))
        .ifPresent(was -> machine.files.put(folder + "/restore-undone.json", was));
    machine.files.remove(folder + "/undoing");
    machine.files.remove(folder + "/superseded-places");
    return write(machine, folder + "/undone", "", true);
  }

  private static String journals(Machine machine) {
    return machine.files.keySet().stream()
        .filter(path -> path.endsWith("/journal"))
        .map(path -> path.substring(FOLDER.length(), path.lastIndexOf('/')) + "\n")
        .collect(Collectors.joining());
  }

  private static String markers(Machine machine) {
    return machine.files.entrySet().stream()
        .filter(file -> file.getKey().endsWith("/begun"))
        .map(file -> {
          String folder = file.getKey().substring(0, file.getKey().length() - 6);
          String how = machine.files.containsKey(folder + "/undoing") ? "BEGUN" : "NOT";
          how = machine.files.containsKey(folder + "/undone") ? "DONE" : how;
          return file.getValue() + " " + how + " " + folder.substring(FOLDER.length()) + "\n";
        })
        .collect(Collectors.joining());
  }

  private static String contents(Machine machine, String end) {
    return machine.files.entrySet().stream()
        .filter(file -> file.getKey().startsWith(FOLDER) && file.getKey().endsWith(end))
        .map(file -> file.getValue().strip() + "\n")
        .collect(Collectors.joining());
  }
}
