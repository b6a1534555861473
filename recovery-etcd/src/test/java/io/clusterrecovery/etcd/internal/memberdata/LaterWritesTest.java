package io.clusterrecovery.etcd.internal.memberdata;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.storage.WalRecords;
import io.clusterrecovery.etcd.internal.storage.WalRequests;
import io.clusterrecovery.testkit.internal.etcdfiles.WalBytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaterWritesTest {
  /** The snapshot has revision 7 and raft index 20. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "put that the snapshot has, 7, 0, 20, 4, ''",
    "member that is behind, 3, 0, 10, 4, ''",
    "put in the database, 8, 0, 21, 4, had reached revision 8",
    "put only in the log, 7, 0, 21, 4, had later writes in its log",
    "deletion, 7, 0, 21, 5, had later writes in its log",
    "transaction, 7, 0, 21, 6, had later writes in its log",
    "compaction, 7, 0, 21, 7, ''",
    "end of a lease, 8, 0, 21, 9, ''",
    "more than the end of a lease, 9, 0, 21, 9, had reached revision 9",
    "change of members, 7, 1, 21, 4, ''"
  })
  void judge_lastEntry_isReportedIfItIsALaterWrite(
      String what, long revision, int type, long index, int request, String expected) {
    ByteArrayOutputStream entry = new ByteArrayOutputStream();
    entry.writeBytes(WalBytes.numbers(type, 2, index));
    entry.writeBytes(new byte[] {4 << 3 | 2, 2, (byte) (request << 3 | 2), 0});
    byte[] log = WalBytes.file(WalBytes.record(WalRecords.ENTRY, entry.toByteArray()));

    assertThat(
            LaterWrites.judge(7, revision, WalRequests.after(20, ByteBuffer.wrap(log))).orElse(""))
        .as(what)
        .isEqualTo(expected);
  }
}
