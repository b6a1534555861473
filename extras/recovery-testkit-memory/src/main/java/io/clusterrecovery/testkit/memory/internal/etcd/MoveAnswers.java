package io.clusterrecovery.testkit.memory.internal.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.testkit.memory.internal.etcd.ModelShell.Call;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Answers the scripts that restore and move etcd's data. Each fails where its script does. */
final class MoveAnswers {
  private static final long ROOM = 100L << 30;
  private static final CommandResult DONE = ModelShell.printed("");

  private MoveAnswers() {}

  static void addTo(ModelShell shell) {
    shell.print("host-facts.sh", MoveAnswers::facts);
    shell.print("mount-tables.sh", call -> "");
    shell.print("follow-links.sh", call -> "end 0 " + call.argument(1) + "\n");
    shell.answer("run-restore.sh", MoveAnswers::restore);
    shell.answer(
        "own-data.sh",
        call ->
            call.machine().kept.containsKey(call.argument(2))
                ? DONE
                : failed("nothing was restored"));
    shell.answer("move-aside.sh", MoveAnswers::moveAside);
    shell.answer("move-in.sh", MoveAnswers::moveIn);
    shell.answer("move-back.sh", MoveAnswers::moveBack);
    shell.perform(
        "drop-aside.sh",
        call ->
            call.machine()
                .kept
                .keySet()
                .removeAll(List.of(call.argument(2), call.argument(2) + "-replay")));
  }

  private static String facts(Call call) {
    Machine at = call.machine();
    RestorePaths paths = RestorePaths.of(call.argument(1), call.argument(3), true);
    long free = at.full ? 0 : ROOM;
    return String.join(
        "\n",
        "data=yes",
        "owner=etcd:etcd",
        at.data == null ? "" : "member=yes",
        at.kept.containsKey(paths.restored()) ? "aside=yes" : "",
        at.kept.containsKey(paths.oldData() + "-1") ? "moved=yes" : "",
        "free=" + free,
        "run_free=" + free,
        "addresses=" + at.address(),
        "resolved=" + call.world().at(call.argument(2)).map(Machine::address).orElse(""),
        "tool=/usr/local/bin/etcdutl",
        "bump=yes",
        "isolates=yes",
        "looked=yes\n");
  }

  private static CommandResult restore(Call call) {
    Machine at = call.machine();
    if (at.full) {
      return failed("No space left on device");
    }
    String source = after("restore", call);
    Optional<Agreed> read =
        source.endsWith("/member/snap/db")
            ? DataAnswers.dataAt(at, source).map(data -> data.stored().database())
            : Optional.of(call.world().snapshot(requireNonNull(at.files.get(source))));
    if (read.isEmpty()) {
      return failed("No such file or directory");
    }
    long bump = Long.parseLong(after("--bump-revision", call));
    at.kept.put(after("--data-dir", call), call.world().etcd().restored(read.get(), at, bump));
    return DONE;
  }

  private static String after(String word, Call call) {
    return call.arguments().get(call.arguments().indexOf(word) + 1);
  }

  private static CommandResult moveAside(Call call) {
    Machine at = call.machine();
    String successor =
        call.arguments().size() < 4 ? "" : call.argument(4).replaceFirst("/member$", "");
    if (!successor.isEmpty() && !at.kept.containsKey(successor)) {
      return failed("there is nothing to move in");
    }
    if (at.runs) {
      throw new IllegalStateException("the SDK moves the data of a running etcd on " + at);
    }
    if (at.data != null) {
      int number = 1;
      while (at.kept.containsKey(call.argument(2) + "-" + number)) {
        number++;
      }
      String folder = call.argument(2) + "-" + number;
      at.kept.put(folder, at.data);
      at.files.put(folder + "/manifest", at.condition.name());
      at.replace(null);
    }
    return DONE;
  }

  private static CommandResult moveIn(Call call) {
    Machine at = call.machine();
    if (at.data != null) {
      return failed("other data came in between");
    }
    at.kept.putIfAbsent(call.argument(3) + "-1", null);
    at.replace(requireNonNull(at.kept.remove(call.argument(2)), "restored data"));
    call.world().restored(at.data().agreed());
    return DONE;
  }

  /** Damaged data comes back with its damage. */
  private static CommandResult moveBack(Call call) {
    Machine at = call.machine();
    if (at.data != null) {
      return failed("other data came in between");
    }
    String folder = call.argument(3) + "-1";
    at.replace(at.kept.remove(folder));
    String condition = at.files.remove(folder + "/manifest");
    if (condition != null) {
      at.condition = MemberHealth.Data.valueOf(condition);
    }
    return DONE;
  }

  static CommandResult failed(String why) {
    return new CommandResult(1, "", why, Duration.ZERO);
  }
}
