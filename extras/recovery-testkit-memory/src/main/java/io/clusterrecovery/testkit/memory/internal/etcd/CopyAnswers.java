package io.clusterrecovery.testkit.memory.internal.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.storage.ProtobufFields;
import io.clusterrecovery.etcd.internal.storage.WalRecords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;

/**
 * Answers the scripts that work on a copy of etcd's data: its log is written, and etcd reads it.
 */
final class CopyAnswers {
  // Types of raftpb.ConfChange.
  private static final int ADD_VOTER = 0;
  private static final int REMOVE = 1;
  private static final int ADD_LEARNER = 3;

  private static final URI NOWHERE = URI.create("http://127.0.0.1:1");

  private CopyAnswers() {}

  static void addTo(ModelShell shell) {
    shell.answer("copy-data.sh", CopyAnswers::copy);
    shell.answer("write-log.sh", CopyAnswers::writeLog);
    shell.answer("isolated-etcd.sh", CopyAnswers::runEtcd);
  }

  private static CommandResult copy(ModelShell.Call call) {
    Machine at = call.machine();
    if (at.data == null || at.full) {
      return MoveAnswers.failed(at.full ? "No space left on device" : "No such file or directory");
    }
    at.kept.put(call.argument(2), at.data);
    return ModelShell.printed("");
  }

  /** The records change the log alone. The database follows when an etcd runs. */
  private static CommandResult writeLog(ModelShell.Call call) {
    String folder = call.argument(1).replaceFirst("/member/.*", "");
    Data data = requireNonNull(call.machine().kept.get(folder), "a copy of the data");
    WalRecords records = new WalRecords(ByteBuffer.wrap(Base64.getDecoder().decode(call.stdin())));
    try {
      while (records.next()) {
        data = withRecord(data, records);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    call.machine().kept.put(folder, data);
    return ModelShell.printed("");
  }

  private static Data withRecord(Data data, WalRecords record) throws IOException {
    long[] fields = record.numbers(3);
    Data.Lag stored = data.stored();
    if (record.type() == 1) {
      String cluster = Long.toHexString(fields[1]);
      return new Data(
          cluster, data.life(), data.member(), data.term(), data.index(), data.agreed());
    }
    if (record.type() == 3) {
      return data.with(new Data.Lag(fields[2], stored.applied(), stored.database()));
    }
    if (fields[2] <= data.index()) {
      return data;
    }
    if (fields[2] != data.index() + 1) {
      throw new IllegalStateException("the log has a gap before entry " + fields[2]);
    }
    return data.append(fields[1], change(data.agreed(), requireNonNull(record.data())))
        .with(stored);
  }

  /** etcd passes over a change of a removed member, and over the removal of an unknown one. */
  private static Agreed change(Agreed before, ProtobufFields entry) {
    long type = 0;
    String id = "";
    while (entry.next()) {
      ProtobufFields change = entry.isBytes(4) ? entry.message() : null;
      while (change != null && change.next()) {
        type = change.isNumber(2) ? change.number() : type;
        id = change.isNumber(3) ? Long.toHexString(change.number()) : id;
      }
    }
    if (before.removed().contains(id) || before.member(id).isPresent() != (type == REMOVE)) {
      return before;
    }
    return switch ((int) type) {
      case ADD_VOTER -> before.add(id, NOWHERE, EtcdMember.Role.VOTER);
      case ADD_LEARNER -> before.add(id, NOWHERE, EtcdMember.Role.LEARNER);
      default -> before.remove(id);
    };
  }

  /** It applies what is committed, and serves only as the one voter. */
  private static CommandResult runEtcd(ModelShell.Call call) {
    Data data = requireNonNull(call.machine().kept.get(call.argument(1)), "a copy of the data");
    if (data.stored().commit() < data.index()) {
      return ModelShell.printed("");
    }
    call.machine().kept.put(call.argument(1), data.of(data.member()));
    boolean alone =
        data.agreed().voters().stream().map(EtcdMember::id).toList().equals(List.of(data.member()));
    return ModelShell.printed(alone ? "published to cluster " + data.cluster() : "");
  }
}
