package io.clusterrecovery.testkit.memory.internal.etcd;

import static io.clusterrecovery.testkit.memory.internal.etcd.ModelShell.printed;

import io.clusterrecovery.Code;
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
import java.util.Optional;
import java.util.function.Function;

/** Answers the scripts that read etcd's data directory. */
final class DataAnswers {

  private DataAnswers() {}

  static void addTo(ModelShell shell) {

    shell.print("received-bytes.sh", call -> "");
    shell.print("published-members.sh", call -> "");
    shell.print("log-files.sh", call -> "");
    shell.answer("copy-database.sh", call -> read(call, 1, all -> ""));
    shell.answer("find-namespace.sh", call -> read(call, 1, all -> ""));
    shell.answer("stat", call -> read(call, call.arguments().size(), all -> all.length + "\n"));
    shell.answer(
        "read-bytes.sh",
        call -> read(call, 1, all -> bytes(all, call.number(2) - 1, call.number(3))));
    shell.answer(
        "read-pages.sh", call -> read(call, 1, all -> pages(all, call.number(2), call.stdin())));
  }

  /** The beginning of etcd's log, whose record of type 1 names member and cluster. */
  static String logHead(Data data) {
    byte[] ids =
        WalBytes.numbers(Long.parseLong(data.member(), 16), Long.parseLong(data.cluster(), 16));
    return Base64.getEncoder().encodeToString(WalBytes.file(WalBytes.record(1, ids)));
  }

  /** {@return the data that a file belongs to: in use, or moved aside} */
  static Optional<Data> dataAt(Machine machine, String path) {
    String folder = path.replaceFirst("/member/.*", "");
    return Optional.ofNullable(machine.kept.getOrDefault(folder, machine.data));
  }

  /** {@return the log or the database, with its damage} */
  static byte[] file(Machine machine, String path) {
    Data data = dataAt(machine, path).orElse(null);
    if (data == null) {
      throw new RefusedException(
          new Refusal(Code.FILE_UNREADABLE, path + " does not exist.", "Check the path."), null);
    }
    String folder = path.replaceFirst("/member/.*", "");
    MemberHealth.Data condition =
        machine.kept.containsKey(folder)
            ? MemberHealth.Data.valueOf(machine.files.getOrDefault(folder + "/manifest", "SOUND"))
            : machine.condition;

    if (!path.endsWith(".wal")) {
      byte[] database = SnapshotFile.database(data);
      if (condition == MemberHealth.Data.DATABASE_DAMAGED) {
        Arrays.fill(database, 2 * 4096, database.length, (byte) 0);
      }
      return database;
    }
    List<Map.Entry<Integer, byte[]>> records = new ArrayList<>();
    records.add(
        Map.entry(
            1,
            WalBytes.numbers(
                Long.parseLong(data.member(), 16), Long.parseLong(data.cluster(), 16))));
    records.add(Map.entry(3, WalBytes.numbers(data.term(), 1, data.stored().commit())));
    for (long index = data.stored().applied(); index <= data.index(); index++) {
      records.add(
          Map.entry(
              2, WalBytes.entry(data.term(), index, "entry", index > data.stored().applied())));
    }
    byte[] log = WalBytes.checked(records);

    if (condition == MemberHealth.Data.LOG_DAMAGED) {
      log[new String(log, StandardCharsets.ISO_8859_1).indexOf("entry")]++;
    }
    return log;
  }

  /** Prints a part of the file that the argument at this position names. */
  private static CommandResult read(
      ModelShell.Call call, int position, Function<byte[], String> part) {
    return dataAt(call.machine(), call.argument(position)).isEmpty()
        ? new CommandResult(1, "", "No such file or directory", Duration.ZERO)
        : printed(part.apply(file(call.machine(), call.argument(position))));
  }

  private static String pages(byte[] all, long size, String wanted) {
    ByteArrayOutputStream pages = new ByteArrayOutputStream();
    for (String line : wanted.lines().toList()) {
      String[] run = line.split(" ", 2);
      pages.writeBytes(part(all, Long.parseLong(run[0]) * size, Long.parseLong(run[1]) * size));
    }
    return Base64.getEncoder().encodeToString(pages.toByteArray());
  }

  private static String bytes(byte[] all, long from, long count) {
    return Base64.getEncoder().encodeToString(part(all, from, count));
  }

  private static byte[] part(byte[] all, long from, long count) {
    int begin = (int) Math.min(from, all.length);
    return Arrays.copyOfRange(all, begin, (int) Math.min(from + count, all.length));
  }
}
