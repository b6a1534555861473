package io.clusterrecovery.etcd.internal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.ObjectChange;
import io.clusterrecovery.etcd.ObjectChange.What;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.storage.BoltBucket;
import io.clusterrecovery.etcd.internal.storage.BoltFile;
import io.clusterrecovery.etcd.internal.storage.BoltPages;
import io.clusterrecovery.etcd.internal.storage.LocalBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecentChangesTest {
  @TempDir Path folder;

  /** The end of a database tells what a comparison of all of it tells, but for old deletions. */
  @Test
  void objects_ofAnyHistory_areThoseOfTheWholeComparison() throws Exception {
    for (int seed = 0; seed < 150; seed++) {
      Random random = new Random(seed);
      EtcdHistory history = EtcdHistory.any(random);
      long since = random.nextLong(2, EtcdHistory.LATEST);
      long compactedThen = random.nextLong(since);
      long compacted = random.nextLong(compactedThen, EtcdHistory.LATEST);
      Snapshot before = snapshot(history.database(since, compactedThen));
      Path now = write(history.database(EtcdHistory.LATEST, compacted));

      RecentChanges changes = changes(now, since, compacted);

      List<ObjectChange> whole = Snapshot.diff(before, Snapshot.inspect(now)).objects();
      assertThat(changes.follow(before)).as("seed %d", seed).isTrue();
      assertThat(changes.whole()).isTrue();
      if (changes.tellsDeletions()) {
        assertThat(changes.objects("/r")).as("%d", seed).containsExactlyInAnyOrderElementsOf(whole);
      } else {
        assertThat(names(changes.objects("/r"), false)).isEqualTo(names(whole, false));
        assertThat(names(whole, true)).containsAll(names(changes.objects("/r"), true));
      }
    }
  }

  @Test
  void objects_afterARestoreOfThatSnapshotWithRaisedRevisions_areThoseWrittenSince()
      throws Exception {
    Snapshot before = snapshot(some().put(3, "/r/pods/a/p", "1"));
    Path now = write(some().put(3, "/r/pods/a/p", "1").bump(1003).put(1004, "/r/pods/a/new", "1"));

    RecentChanges changes = changes(now, 3, 1003);

    assertThat(changes.follow(before)).isTrue();
    assertThat(changes.objects("/r"))
        .containsExactly(new ObjectChange("pods", "a/new", What.CREATED));
  }

  @Test
  void follow_anotherHistory_isFalse() throws Exception {
    Snapshot before = snapshot(some().put(3, "/r/pods/a/p", "1"));

    Path sameNumbers = write(some().put(3, "/r/pods/a/other", "1").put(4, "/r/pods/a/q", "1"));
    Path olderAndRaised = write(some().bump(1002).put(1003, "/r/pods/a/q", "1"));
    Path nothingInCommon = write(new EtcdBytes().put(4, "/r/pods/a/q", "1"));

    assertThat(changes(sameNumbers, 3, 0).follow(before)).isFalse();
    assertThat(changes(olderAndRaised, 3, 1002).follow(before)).isFalse();
    assertThat(changes(nothingInCommon, 3, 0).follow(before)).isFalse();
  }

  @Test
  void follow_emptySnapshot_isTrue() throws Exception {
    assertThat(changes(write(some()), 0, 0).follow(snapshot(new EtcdBytes()))).isTrue();
  }

  /** However the pages are cut: the facts of a plan stay the same. */
  @Test
  void whole_moreThanTheLimit_isFalseAndTheFirstCount() throws Exception {
    EtcdBytes many = new EtcdBytes();
    byte[] value = new byte[100_000];
    for (int i = 1; i <= 40; i++) {
      many.put(i, "/r/pods/a/" + i, value);
    }

    RecentChanges changes = changes(write(many), 3, 0);

    assertThat(changes.whole()).isFalse();
    assertThat(changes.objects("/r"))
        .hasSize(11)
        .contains(new ObjectChange("pods", "a/4", What.CREATED))
        .doesNotContain(new ObjectChange("pods", "a/40", What.CREATED));
  }

  private static EtcdBytes some() {
    return new EtcdBytes().put(1, "/r/pods/a/one", "1").put(2, "/r/pods/a/two", "2");
  }

  private static List<String> names(List<ObjectChange> objects, boolean deleted) {
    return objects.stream()
        .filter(object -> deleted == (object.what() == What.DELETED))
        .map(ObjectChange::name)
        .sorted()
        .toList();
  }

  private static RecentChanges changes(Path database, long since, long compacted) throws Exception {
    try (FileChannel channel = FileChannel.open(database)) {
      BoltFile file = BoltFile.open(new LocalBytes(channel), channel.size());
      RecentChanges changes = new RecentChanges(since, compacted);
      BoltBucket.named("key", BoltBucket.all(file, new BoltPages(file)))
          .orElseThrow()
          .walk(new BoltPages(file), changes);
      return changes;
    }
  }

  private Snapshot snapshot(EtcdBytes etcd) throws Exception {
    return Snapshot.inspect(write(etcd));
  }

  private Path write(EtcdBytes etcd) throws Exception {
    return Files.write(Files.createTempFile(folder, "etcd", ".db"), etcd.done());
  }
}
