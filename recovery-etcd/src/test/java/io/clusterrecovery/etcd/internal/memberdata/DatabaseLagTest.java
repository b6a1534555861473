package io.clusterrecovery.etcd.internal.memberdata;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.etcdfiles.WalBytes;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseLagTest {
  private static final Map<String, Integer> REQUESTS =
      Map.of("put", 4, "txn", 6, "compaction", 7, "grant", 8, "revoke", 9, "alarm", 10, "new", 15);

  /** The database has the index 20. An entry is its index and its kind. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "all applied,                        20, 20 put,               NONE",
    "commit index that was not synced,   18, 20 put,               NONE",
    "proposal without quorum,            20, 21 put,               NONE",
    "killed before the database's write, 21, 21 put,               BEHIND",
    "transaction,                        21, 21 txn,               BEHIND",
    "lease,                              21, 21 grant,             BEHIND",
    "end of a lease,                     21, 21 revoke,            BEHIND",
    "request of a later etcd,            21, 21 new,               BEHIND",
    "new leader,                         21, 21 empty,             NONE",
    "change of members,                  21, 21 members,           NONE",
    "no client's data,                   22, 21 alarm/22 compaction, NONE",
    "write behind an empty entry,        22, 21 empty/22 put,      BEHIND",
    "write that a new leader replaced,   21, 21 put/22 put/21 empty, NONE",
    "entry that a write replaced,        21, 21 empty/21 put,      BEHIND",
    "entries in an older file,           23, 23 empty,             BEHIND"
  })
  void judge_entriesBeyondTheDatabase_countIfCommittedWrites(
      String what, long commit, String entries, DatabaseLag.Kind expected) {
    assertThat(DatabaseLag.judge(20, log(commit, entries.split("/"))).kind())
        .as(what)
        .isEqualTo(expected);
  }

  @Test
  void judge_damagedLog_provesNothing() {
    byte[] log = log(20, "20 put");
    log[16]++;

    assertThat(DatabaseLag.judge(20, log).kind()).isEqualTo(DatabaseLag.Kind.DAMAGED);
  }

  private static byte[] log(long commit, String... entries) {
    List<Map.Entry<Integer, byte[]>> records = new ArrayList<>();
    for (String entry : entries) {
      String[] words = entry.split(" ", 2);
      records.add(Map.entry(2, entry(Long.parseLong(words[0]), words[1])));
    }
    records.add(Map.entry(3, WalBytes.numbers(2, 1, commit)));
    return WalBytes.checked(records);
  }

  private static byte[] entry(long index, String kind) {
    ByteArrayOutputStream entry = new ByteArrayOutputStream();
    entry.writeBytes(WalBytes.numbers(kind.equals("members") ? 1 : 0, 2, index));
    if (!kind.equals("empty")) {
      int field = REQUESTS.getOrDefault(kind, 4);
      entry.writeBytes(new byte[] {4 << 3 | 2, 2, (byte) (field << 3 | 2), 0});
    }
    return entry.toByteArray();
  }
}
