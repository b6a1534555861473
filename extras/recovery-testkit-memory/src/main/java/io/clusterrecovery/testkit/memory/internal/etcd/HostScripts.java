package io.clusterrecovery.testkit.memory.internal.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.testkit.internal.etcdfiles.WalBytes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What the SDK's own scripts do on a host of the model. Each is known by words that no other has;
 * an unknown one fails, so that a new script is not passed over.
 */
final class HostScripts {
  private static final String FOLDER = "/var/lib/cluster-recovery/";
  private static final String DATABASE = ModelPlatform.DATA + "/member/";
  private static final int LOCK_HELD = 10;

  private final ModelWorld world;
  private final Machine machine;

  HostScripts(ModelWorld world, Machine machine) {
    this.world = world;
    this.machine = machine;
  }

  CommandResult run(Command command) {
    List<String> words = command.arguments();
    String script = words.stream().filter(w -> w.contains(" ")).findFirst().orElse(words.get(0));
    if (script.contains("Lists what etcd's data directory has")) {
      return printed(
          machine.data == null
              ? ""
              : "member=yes\ndatabase=1\nchanged=0\nlog=" + DATABASE + "wal/0.wal\n");
    }
    if (script.contains("stopped-api-servers") || script.contains("missing-program=")) {
      return printed("");
    }
    if (script.contains("run_free")) {
      return printed("member=yes\nlooked=yes\n");
    }
    if (script.contains("flock -w 10 9")) {
      return lock(words.get(4), words.get(5), words.get(6));
    }
    if (script.contains("$1/.begun")) {
      return write(words.get(4) + "/begun", world.now().toString(), false);
    }
    if (script.contains("cat > \"$1.part\"")) {
      String content = new String(Objects.requireNonNull(command.stdin()).reveal(), UTF_8);
      return write(words.get(4), content, true);
    }
    if (script.contains("> \"$1/undone\"")) {
      return undone(words.get(4));
    }
    if (script.contains("> \"$1/undoing\"")) {
      return write(words.get(4) + "/undoing", "", true);
    }
    if (script.contains("cd " + FOLDER.substring(0, FOLDER.length() - 1))) {
      return printed(markers());
    }
    if (script.contains("restored-revision; do")) {
      return printed(contents("/restore.json"));
    }
    if (script.contains("echo nolog")) {
      return printed(machine.data == null ? "none" : "log " + logHead());
    }
    if (script.contains("/proc/1/fd")) {
      return printed((machine.runs ? "log data host etcd " + logHead() + "\n" : "") + "looked\n");
    }
    if (script.equals("true")) {
      return printed("");
    }
    if (script.contains("/restore.json; do")) {
      return printed(contents("/restore.json"));
    }
    if (script.contains("cat " + FOLDER + "*/replaced-member")) {
      return printed(contents("/replaced-member"));
    }
    if (script.contains("rm -f -- " + FOLDER + "*/replaced-member")) {
      machine.files.keySet().removeIf(path -> path.endsWith("/replaced-member"));
      return printed("");
    }
    if (words.get(0).equals("rm")) {
      machine.files.keySet().removeAll(words);
      return printed("");
    }
    if (words.get(0).equals("getent")) {
      return printed(world.at(words.get(2)).map(Machine::address).orElse(""));
    }
    if (words.stream().anyMatch(w -> w.startsWith(DATABASE))) {
      return database(command);
    }
    if (script.contains("quota[-_]backend[-_]bytes") || script.contains("/0/members/")) {
      return printed("");
    }
    if (script.contains("/dev/tcp/")) {
      return printed(openPorts(words.subList(4, words.size())));
    }
    if (script.contains("/etc/machine-id")) {
      return printed(identity(words.subList(4, words.size())));
    }
    throw new IllegalStateException("the model does not know this script: " + words);
  }

  /** The beginning of etcd's log, whose record of type 1 names member and cluster. */
  private String logHead() {
    byte[] ids =
        WalBytes.numbers(
            Long.parseLong(machine.data().member(), 16),
            Long.parseLong(machine.data().cluster(), 16));
    return Base64.getEncoder().encodeToString(WalBytes.file(WalBytes.record(1, ids)));
  }

  /** {@return the log or the database, with its damage} */
  byte[] file(String path) {
    Data data = machine.data;
    if (data == null) {
      throw new RefusedException(
          new Refusal(Code.FILE_UNREADABLE, path + " does not exist.", "Check the path."), null);
    }
    if (!path.endsWith(".wal")) {
      byte[] database = SnapshotFile.database(data);
      if (machine.condition == MemberHealth.Data.DATABASE_DAMAGED) {
        Arrays.fill(database, 2 * 4096, database.length, (byte) 0);
      }
      return database;
    }
    byte[] log =
        WalBytes.checked(
            List.of(
                Map.entry(
                    1,
                    WalBytes.numbers(
                        Long.parseLong(data.member(), 16), Long.parseLong(data.cluster(), 16))),
                Map.entry(3, WalBytes.numbers(data.term(), 1, data.index())),
                Map.entry(2, "entry".getBytes(UTF_8))));
    if (machine.condition == MemberHealth.Data.LOG_DAMAGED) {
      log[new String(log, StandardCharsets.ISO_8859_1).indexOf("entry")]++;
    }
    return log;
  }

  /** What reads the database of etcd, by blocks or by pages. */
  private CommandResult database(Command command) {
    if (machine.data == null) {
      return new CommandResult(1, "", "No such file or directory", Duration.ZERO);
    }
    List<String> words = command.arguments();
    byte[] all = file(words.stream().filter(w -> w.startsWith(DATABASE)).findFirst().orElseThrow());
    if (words.get(0).equals("stat")) {
      return printed(all.length + "\n");
    }
    if (words.get(2).startsWith("tail -c")) {
      return printed(bytes(all, Long.parseLong(words.get(5)) - 1, Long.parseLong(words.get(6))));
    }
    if (words.get(2).contains("dd if=")) {
      long size = Long.parseLong(words.get(5));
      String wanted = new String(Objects.requireNonNull(command.stdin()).reveal(), UTF_8);
      ByteArrayOutputStream pages = new ByteArrayOutputStream();
      wanted
          .lines()
          .map(line -> line.split(" ", 2))
          .forEach(
              run ->
                  pages.writeBytes(
                      part(all, Long.parseLong(run[0]) * size, Long.parseLong(run[1]) * size)));
      return printed(Base64.getEncoder().encodeToString(pages.toByteArray()));
    }
    return printed("");
  }

  private static String bytes(byte[] all, long from, long count) {
    return Base64.getEncoder().encodeToString(part(all, from, count));
  }

  private static byte[] part(byte[] all, long from, long count) {
    int begin = (int) Math.min(from, all.length);
    return Arrays.copyOfRange(all, begin, (int) Math.min(from + count, all.length));
  }

  private static CommandResult printed(String out) {
    return new CommandResult(0, out, "", Duration.ZERO);
  }

  private CommandResult write(String path, String content, boolean anew) {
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

  private CommandResult lock(String expected, String wanted, String path) {
    String held = machine.files.getOrDefault(path, "");
    if (!held.equals(expected) && !held.equals(wanted)) {
      return new CommandResult(LOCK_HELD, held, "", Duration.ZERO);
    }
    if (wanted.isEmpty()) {
      machine.files.remove(path);
      return printed("");
    }
    return write(path, wanted, true);
  }

  private CommandResult undone(String folder) {
    Optional.ofNullable(machine.files.remove(folder + "/restore.json"))
        .ifPresent(was -> machine.files.put(folder + "/restore-undone.json", was));
    machine.files.remove(folder + "/undoing");
    return write(folder + "/undone", "", true);
  }

  private String markers() {
    return machine.files.entrySet().stream()
        .filter(file -> file.getKey().endsWith("/begun"))
        .map(
            file -> {
              String folder = file.getKey().substring(0, file.getKey().length() - 6);
              String how = machine.files.containsKey(folder + "/undoing") ? "BEGUN" : "NOT";
              how = machine.files.containsKey(folder + "/undone") ? "DONE" : how;
              return file.getValue() + " " + how + " " + folder.substring(FOLDER.length()) + "\n";
            })
        .collect(Collectors.joining());
  }

  private String contents(String end) {
    return machine.files.entrySet().stream()
        .filter(file -> file.getKey().startsWith(FOLDER) && file.getKey().endsWith(end))
        .map(file -> file.getValue().strip() + "\n")
        .collect(Collectors.joining());
  }

  /** Host and port in turn. */
  private String openPorts(List<String> places) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < places.size() / 2; i++) {
      Optional<Machine> there = world.at(places.get(2 * i));
      if (there.isEmpty()) {
        lines.add(i + " unresolved");
      } else if (there.get().runs
          && world.connected(machine, there.get())
          && (there.get().flaw != Flaw.PEER_PORT || world.lacks(Rule.PEER_PORT))
          && !world.lacks(Rule.SIGNS_OF_LIFE)) {
        lines.add(i + " open");
      }
    }
    lines.add("asked");
    return String.join("\n", lines) + "\n";
  }

  private String identity(List<String> names) {
    return "machine id-%1$s\naddresses %2$s\n".formatted(machine.name(), machine.address())
        + names.stream()
            .map(name -> "name " + name + world.at(name).map(m -> " " + m.address()).orElse(""))
            .collect(Collectors.joining("\n"))
        + "\n";
  }
}
