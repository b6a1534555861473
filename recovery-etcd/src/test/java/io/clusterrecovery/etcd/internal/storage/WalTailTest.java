package io.clusterrecovery.etcd.internal.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.testkit.internal.etcdfiles.WalBytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The end of a log: where it is, what a database lacks of it, and what is written after it. */
class WalTailTest {
  private static final String FIRST = "0000000000000000-0000000000000000.wal";
  private static final Map<String, Integer> REQUESTS =
      Map.of("put", 4, "txn", 6, "compaction", 7, "grant", 8, "revoke", 9, "alarm", 10, "new", 15);

  /** A record is its kind, its term, and its index; that of a state is the commit index. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "tail above the commit index,     put 2 20/state 2 19/put 2 21,                      2, 21, 2",
    "tail that a leader replaced,     put 2 20/put 2 21/put 2 22/empty 3 21/state 3 20,  3, 21, 3",
    "elections after the last entry,  put 2 20/state 9 20,                               2, 20, 9",
    "state that was torn off,         state 2 19/put 3 20,                               3, 20, 3",
    "own snapshot,                    put 2 20/put 2 21/state 2 20/snapshot 2 20,        2, 21, 2",
    "snapshot from a leader,          put 2 20/snapshot 3 90/state 3 90,                 3, 90, 3",
    "that snapshot before its commit, put 2 20/state 3 20/snapshot 3 90,                 2, 20, 3",
    "snapshot below a stale tail,     put 2 30/snapshot 3 25/state 3 25,                 3, 25, 3",
    "entries after a snapshot,        snapshot 3 90/state 3 90/put 3 91,                 3, 91, 3"
  })
  void end_table(String what, String records, long term, long index, long current)
      throws IOException {
    WalEnd end = WalEnd.of(FIRST, log(records));

    assertThat(end.last()).as(what).isEqualTo(new LogPosition(term, index));
    assertThat(end.term()).isEqualTo(current);
  }

  @Test
  void end_fileWithoutAnEntry_isInItsName() throws IOException {
    WalEnd end = WalEnd.of("/wal/0000000000000003-0000000000000100.wal", log("state 4 250"));

    assertThat(end.last()).isEqualTo(new LogPosition(4, 255));
  }

  @Test
  void end_damagedLog_isUnknown() {
    byte[] log = log("put 2 20/put 2 21");
    log[11]++;

    assertThatThrownBy(() -> WalEnd.of(FIRST, log)).hasMessageContaining("damaged");
    assertThat(WalBacklog.after(20, log)).isEqualTo(new WalBacklog(1, false));
  }

  @Test
  void commit_lastRecordTornAnywhere_takesItsPlaceAndCommitsTheWholeOnes() throws IOException {
    int whole = WalCheck.of(log("state 2 19/put 2 20/put 2 21")).length();
    byte[] log = log("state 2 19/put 2 20/put 2 21/put 2 22");

    for (int cut = whole; cut < WalCheck.of(log).length(); cut++) {
      byte[] torn = Arrays.copyOf(log, cut);
      byte[] patched = apply(torn, WalWriter.after(WalEnd.of(FIRST, torn)).commit());

      assertThat(WalCheck.of(patched).length()).isEqualTo(patched.length);
      assertThat(WalCommit.of(ByteBuffer.wrap(patched))).as("cut at %s", cut).isEqualTo(21);
    }
  }

  @Test
  void forCluster_idsAboveTheLargestLong_areWrittenUnsigned() throws IOException {
    byte[] log = log("owner 10 11/empty 1 1/state 1 1");

    WalWriter.Patch patch =
        WalWriter.forCluster("ffffffffffffff01", log)
            .inTerm(77)
            .markRemoved("ffffffffffffff02")
            .commit();

    byte[] patched = apply(log, patch);
    assertThat(WalHead.of(patched)).isEqualTo(new WalHead("a", "ffffffffffffff01"));
    assertThat(WalEnd.of(FIRST, patched).last()).isEqualTo(new LogPosition(77, 3));
    assertThat(new String(patched, UTF_8)).contains("\"id\":18446744073709551362");
  }

  /** The database has the index 20. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "all applied,                      put 2 20/state 2 20,                           0, true",
    "write above the commit index,     put 2 21/state 2 20,                           1, true",
    "transaction and leases,           txn 2 21/grant 2 22/revoke 2 23,               3, true",
    "request of a later etcd,          new 2 21,                                      1, true",
    "no client's data,                 empty 2 21/members 2 22/alarm 2 23/compaction 2 24, 0, true",
    "write that a new leader replaced, put 2 21/put 2 22/empty 3 21,                  0, true",
    "entry that a write replaced,      empty 2 21/put 3 21,                           1, true",
    "entries in an older file,         put 2 23/state 2 23,                           1, false"
  })
  void backlog_table(String what, String records, long writes, boolean whole) {
    assertThat(WalBacklog.after(20, log(records)))
        .as(what)
        .isEqualTo(new WalBacklog(writes, whole));
  }

  private static byte[] apply(byte[] file, WalWriter.Patch patch) {
    return ByteBuffer.allocate(patch.offset() + patch.bytes().length)
        .put(file, 0, patch.offset())
        .put(patch.bytes())
        .array();
  }

  private static byte[] log(String records) {
    return WalBytes.checked(Stream.of(records.split("/", -1)).map(WalTailTest::record).toList());
  }

  private static Map.Entry<Integer, byte[]> record(String text) {
    String[] words = text.split(" ", -1);
    long term = Long.parseLong(words[1]);
    long index = Long.parseLong(words[2]);
    return switch (words[0]) {
      case "owner" -> Map.entry(1, WalBytes.numbers(term, index));
      case "state" -> Map.entry(3, WalBytes.numbers(term, 1, index));
      case "snapshot" -> Map.entry(5, WalBytes.numbers(index, term));
      default -> {
        ByteArrayOutputStream entry = new ByteArrayOutputStream();
        entry.writeBytes(WalBytes.numbers(words[0].equals("members") ? 1 : 0, term, index));
        if (!words[0].equals("empty")) {
          int field = REQUESTS.getOrDefault(words[0], 4);
          entry.writeBytes(new byte[] {4 << 3 | 2, 2, (byte) (field << 3 | 2), 0});
        }
        yield Map.entry(2, entry.toByteArray());
      }
    };
  }
}
