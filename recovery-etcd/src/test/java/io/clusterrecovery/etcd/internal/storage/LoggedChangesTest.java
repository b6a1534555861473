package io.clusterrecovery.etcd.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.voters.ConfState;
import io.clusterrecovery.etcd.internal.voters.LoggedChanges;
import io.clusterrecovery.etcd.internal.voters.RaftSnapshot;
import io.clusterrecovery.etcd.internal.voters.StoredMembers;
import io.clusterrecovery.testkit.internal.etcdfiles.ProtobufBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.WalBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members 1, 2 and 3 vote at raft index 3; changes come from index 4 on. */
class LoggedChangesTest {
  private static final RaftSnapshot AT_3 =
      new RaftSnapshot(3, new ConfState(Set.of("1", "2", "3"), Set.of()));

  /** "+" adds a voter, "~" a learner, "-" removes, "." is another entry. */
  @ParameterizedTest
  @CsvSource({
    "+4,       4, 1 2 3,   '',  1 2 3 4",
    "~4,       4, 1 2 3,   '',  1 2 3",
    "~4 +4,    5, 1 2 3,   '',  1 2 3 4",
    "-3,       4, 1 2 3,   '',  1 2",
    "-3,       3, 1 2 3,   '',  1 2 3", // never committed, as without quorum
    "-3,       3, 1 2,     3,   1 2", // the database shows that it was
    "+4,       3, 1 2 3 4, '',  1 2 3 4",
    "+4 . -4,  3, 1 2 3 4, '',  1 2 3 4",
    "-2 -3,    4, 1 2 3,   '',  1 3",
  })
  void since_changesAfterASnapshot_countIfCommitted(
      String entries, long commit, String named, String removed, String voters) throws Exception {
    LoggedChanges changes = new LoggedChanges();
    changes.read(ByteBuffer.wrap(log(commit, entries.split(" "))), true);

    assertThat(voters(changes.since(AT_3, 3, stored(named, removed)))).isEqualTo(voters);
  }

  /** As a new leader does with what the one before had not committed. */
  @Test
  void read_entryWrittenAnewForAnIndex_replacesAllFromThereOn() throws Exception {
    LoggedChanges changes = new LoggedChanges();
    changes.read(ByteBuffer.wrap(log(3, "-2", "-3")), false);
    changes.read(ByteBuffer.wrap(log(9, ".")), true);

    assertThat(voters(changes.since(AT_3, 3, stored("1 2 3", "")))).isEqualTo("1 2 3");
  }

  @Test
  void read_damagedAtItsEnd_failsUnlessItIsTheLast() throws Exception {
    byte[] whole = log(4, "-3");
    byte[] torn = Arrays.copyOf(whole, whole.length + 16);
    torn[whole.length + 1] = 99;
    LoggedChanges changes = new LoggedChanges();

    assertThatThrownBy(() -> changes.read(ByteBuffer.wrap(torn), false))
        .isInstanceOf(IOException.class);
    changes.read(ByteBuffer.wrap(torn), true);
    assertThat(voters(changes.since(AT_3, 3, stored("1 2 3", "")))).isEqualTo("1 2");
  }

  private static byte[] log(long commit, String... entries) {
    byte[][] records = new byte[entries.length + 1][];
    for (int i = 0; i < entries.length; i++) {
      records[i] = WalBytes.record(WalRecords.ENTRY, entry(4 + i, entries[i]));
    }
    records[entries.length] = WalBytes.record(WalRecords.STATE, WalBytes.numbers(1, 1, commit));
    return WalBytes.file(records);
  }

  private static byte[] entry(long index, String what) {
    boolean change = !what.equals(".");
    ProtobufBytes entry = new ProtobufBytes().number(1, change ? 1 : 0).number(2, 1);
    entry.number(3, index);
    if (change) {
      entry.message(
          4,
          new ProtobufBytes()
              .number(1, index)
              .number(2, "+-?~".indexOf(what.charAt(0)))
              .number(3, Long.parseLong(what.substring(1))));
    }
    return entry.done();
  }

  private static StoredMembers stored(String named, String removed) {
    List<EtcdMember> members =
        Arrays.stream(named.split(" ")).map(id -> FakeEtcd.member(id, id, Role.VOTER)).toList();
    Set<String> gone = removed.isEmpty() ? Set.of() : Set.of(removed);
    return new StoredMembers(members, gone, Optional.empty(), Optional.empty(), "");
  }

  private static String voters(ConfState membership) {
    return String.join(" ", new TreeSet<>(membership.voters()));
  }
}
