package io.clusterrecovery.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.ScratchFile;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotContents;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A backup with saved changes, through the calls that users make. */
@Tag("rest")
class ChainTest extends SiteFixture {
  private TestChain chain;
  private String name;

  @BeforeEach
  void followThreePeriods() throws IOException {
    chain =
        new TestChain(site, site.addExact(3))
            .add("/t/a=1", "/t/b=1")
            .add("/t/a=2", "-/t/b")
            .add("/t/c=3", "-/t/a");
    name = TestSite.name(chain.backup);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, ''",
    "4, 0, ''",
    "5, 1, a=1 b=1",
    "9, 1, a=1 b=1",
    "10, 2, a=2",
    "15, 3, c=3",
    "60, 3, c=3"
  })
  void open_atATime_hasTheLastPointBeforeIt(int seconds, int periods, String keys)
      throws IOException {
    Restored restored = restore(opener().at(chain.after(0).plusSeconds(seconds)));

    assertThat(restored.keys()).isEqualTo(keys);
    assertThat(restored.point().time()).isEqualTo(chain.after(periods));
    assertThat(restored.snapshot().revision()).isEqualTo(chain.base.revision() + 2L * periods);
  }

  @Test
  void open_withoutATime_hasTheNewestPointInTheSameBytesEachTime() throws IOException {
    Restored restored = restore(opener());

    assertThat(restored.plan().facts().toString()).contains("the moment " + chain.after(3));
    assertThat(restored.plan().warnings()).isEmpty();
    assertThat(restored.snapshot().compactedRevision()).isEqualTo(restored.point().revision());
    assertThat(restored.snapshot().consistentIndex()).isEqualTo(10 * restored.point().revision());
    assertThat(restore(opener().at(restored.point().time())).sha256()).isEqualTo(restored.sha256());
  }

  @Test
  void open_timeOutsideTheBackup_namesTheOneThatHasIt() throws IOException {
    String older = TestSite.name(site.addExact(5));
    String newer = TestSite.name(site.addExact(2));

    assertThatThrownBy(opener().at(chain.after(-1))::open).hasMessageContaining(older);
    assertThat(restore(opener().at(site.clock.now())).plan().warnings())
        .singleElement()
        .asString()
        .contains(newer + " is nearer");
  }

  @ParameterizedTest
  @CsvSource({
    "missing, is missing",
    "header, is damaged",
    "content, is damaged",
    "cut, is damaged",
    "empty, is damaged",
    "swapped, does not fit its name"
  })
  void gap_inTheMiddle_endsTheChainAndSaysWhatThatCosts(String harm, String words)
      throws IOException {
    Path second = chain.files.get(1);
    switch (harm) {
      case "missing" -> Files.delete(second);
      case "header" -> TestSite.flipBit(second, 140);
      case "content" -> TestSite.flipBit(second, (int) Files.size(second) - 1);
      case "cut" -> Files.write(second, Arrays.copyOf(Files.readAllBytes(second), 600));
      case "empty" -> Files.write(second, new byte[0]);
      default -> Files.copy(chain.files.get(2), second, StandardCopyOption.REPLACE_EXISTING);
    }

    Restored restored = restore(opener());

    assertThat(restored.keys()).isEqualTo("a=1 b=1");
    assertThat(restored.plan().warnings())
        .singleElement()
        .asString()
        .contains("end at " + chain.after(1), words, "up to " + chain.after(3));
    assertThat(restore(opener().at(chain.after(1))).plan().warnings()).isEmpty();
    BackupVerdict verdict = site.backups().verifier().build().verify(site.run());
    assertThat(verdict.problem()).isEqualTo(restored.point().gap());
    assertThat(verdict.isUndecided()).isFalse();
  }

  @Test
  void open_strangersSegment_isNoPoint() throws Exception {
    chain.add(TestSite.newSigningKey(folder.resolve("stranger.pem")), true, "/t/forged=1");

    Restored restored = restore(opener());

    assertThat(restored.keys()).isEqualTo("c=3");
    assertThat(restored.point().gap().orElseThrow().found())
        .contains("is not signed by the backup's signer");
    assertThat(new SiteBackupFinder().newest(site.backups().cluster()).orElseThrow().time())
        .isEqualTo(chain.after(3));
  }

  @Test
  void open_changesOfAnotherHistory_areLeftOut() throws IOException {
    TestChain other =
        new TestChain(site, site.addExact(2))
            .overlapping()
            .add("/t/not-in-the-snapshot=1", "/t/a=1");

    Restored restored =
        restore(site.backups().opener(TestSite.name(other.backup)).key(TestSite.KEY));

    assertThat(restored.keys()).isEmpty();
    assertThat(restored.point().gap().orElseThrow().found()).contains("another history");
  }

  @Test
  void open_twoFollowersAndOneHasAGap_takesTheOther() throws IOException {
    chain.branch().add("/t/d=4", "/t/e=5");
    chain.add("/t/d=4").add("/t/e=5");
    TestSite.flipBit(chain.files.get(3), (int) Files.size(chain.files.get(3)) - 1);

    assertThat(restore(opener()).keys()).isEqualTo("c=3 d=4 e=5");
  }

  @Test
  void open_periodIsNotWhole_isNoPointAndNoGap() throws IOException {
    chain.add(site.signing, false, "/t/d=4");
    assertThat(restore(opener()).point())
        .isEqualTo(
            new RestorePoint(name, chain.after(3), chain.base.revision() + 6, Optional.empty()));

    chain.add("/t/e=5");
    assertThat(restore(opener()).keys()).isEqualTo("c=3 d=4 e=5");
  }

  @Test
  void open_storeDoesNotGiveASegment_refusesWithAWayRound() throws IOException {
    BackupStore changes =
        mock(BackupStore.class, delegatesTo(FolderStore.at(site.store).changes()));
    BackupStore store = mock(BackupStore.class, delegatesTo(FolderStore.at(site.store)));
    doReturn(changes).when(store).changes();
    doThrow(Refusals.refused(Code.CLOUD_ACCESS_DENIED, "Denied.", "Allow it."))
        .when(changes)
        .read(TestSite.name(chain.files.get(1)));
    ClusterBackups backups = ClusterBackups.of(site.backups().cluster(), store);
    Instant before = chain.after(2).minusSeconds(1);

    assertThatThrownBy(backups.opener(name).key(TestSite.KEY)::open)
        .hasMessageContaining("at(" + before + ")");
    assertThat(restore(backups.opener(name).key(TestSite.KEY).at(before)).keys())
        .isEqualTo("a=1 b=1");
  }

  @Test
  void listing_manyBackups_readsEachSignatureOnceAndNoSegment() throws IOException {
    site.addExact(2);
    BackupStore changes =
        mock(BackupStore.class, delegatesTo(FolderStore.at(site.store).changes()));
    BackupStore store = mock(BackupStore.class, delegatesTo(FolderStore.at(site.store)));
    doReturn(changes).when(store).changes();

    BackupListing listing = ClusterBackups.of(site.backups().cluster(), store).listing();

    assertThat(listing.newestPoints()).containsOnlyKeys(name);
    assertThat(requireNonNull(listing.newestPoints().get(name)).time()).isEqualTo(chain.after(3));
    verify(store).list();
    verify(store, times(2)).read(any());
    verify(changes).listFrom("");
    verify(changes, never()).read(any());
  }

  @Test
  void newestPoint_isOnAnOlderBackup_isVerifiedAdvisedAndKept() throws Exception {
    site.clock.pause(Duration.ofSeconds(7));
    site.addExact(3);

    BackupVerdict verdict =
        site.backups().verifier().key(TestSite.KEY).withoutScratchEtcd().build().verify(site.run());

    assertThat(verdict.orThrow().point().orElseThrow().time()).isEqualTo(chain.after(3));
    assertThat(new SiteBackupFinder().newest(site.backups().cluster()).orElseThrow().name())
        .isEqualTo(name);
    assertThat(site.run().carryOut(site.backups().pruner().keep(1).build())).isEmpty();
  }

  @Test
  void prune_oldChainsAndOrphans_goAndTheKeptOneIsWhole() throws IOException {
    new TestChain(site, site.addExact(40)).add("/t/old=1").add("/t/old=2");
    Files.delete(new TestChain(site, site.addExact(50)).add("/t/orphan=1").backup);

    site.run().carryOut(site.backups().pruner().keep(1).build());

    try (Stream<Path> left = Files.list(site.store.resolve("changes"))) {
      assertThat(left).containsExactlyInAnyOrderElementsOf(chain.files);
    }
  }

  @Test
  void changes_storeIsNotMounted_areNotWrittenBelowTheMountPoint() {
    BackupStore changes = FolderStore.at(folder.resolve("share/backups")).changes();

    assertThatThrownBy(() -> changes.create("segment")).isInstanceOf(RefusedException.class);
    assertThat(folder.resolve("share")).doesNotExist();
  }

  @Test
  void backupFile_withoutASite_findsTheChangesBesideIt() {
    PrivateFolder scratch = ScratchFile.folder();
    try {
      BackupFile.Read read =
          BackupFile.of(chain.backup, TestSite.KEY).at(chain.after(2)).read(scratch, "");
      assertThat(keysOf(Snapshot.inspect(read.unpacked().snapshot()))).isEqualTo("a=2");
    } finally {
      ScratchFile.remove(scratch);
    }
  }

  /** Values of all sizes make leaves with overflow, and the many keys two levels of branches. */
  @Test
  void open_manyRandomChanges_hasEachKeysLastValue() throws IOException {
    Random random = new Random(1);
    Map<String, String> expected = new TreeMap<>(Map.of("c", "3"));
    for (int period = 0; period < 8; period++) {
      String[] changes = new String[300];
      for (int i = 0; i < changes.length; i++) {
        String key = "k" + random.nextInt(900);
        if (random.nextInt(5) == 0 && expected.remove(key) != null) {
          changes[i] = "-/t/" + key;
        } else {
          expected.put(key, (period + "." + i).repeat(random.nextInt(4000)));
          changes[i] = "/t/" + key + "=" + expected.get(key);
        }
      }
      chain.add(changes);
    }

    assertThat(restore(opener()).keys().equals(join(expected))).isTrue();
  }

  private record Restored(
      RestorePoint point, Plan plan, SnapshotContents snapshot, String sha256, String keys) {}

  private BackupOpener opener() throws IOException {
    return site.backups().opener(name).key(TestSite.KEY);
  }

  private Restored restore(BackupOpener opener) {
    try (OpenedBackup opened = opener.open(site.run())) {
      List<Restored> seen = new ArrayList<>();
      site.run()
          .plan(
              new RecoveryStep<Void>() {
                @Override
                public String operation() {
                  return "look";
                }

                @Override
                public Prepared<Void> prepare(RunContext run) {
                  Plan.Builder plan = Plan.of("look", "here");
                  Snapshot snapshot = Snapshot.inspect(opened.open(run, plan));
                  seen.add(
                      new Restored(
                          opened.point(),
                          plan.build(),
                          snapshot.contents(),
                          snapshot.sha256(),
                          keysOf(snapshot)));
                  return new Prepared<>(plan.build(), _ -> null);
                }
              })
          .refusals()
          .forEach(why -> {
            throw new RefusedException(why, null);
          });
      return seen.getFirst();
    }
  }

  private static String keysOf(Snapshot snapshot) {
    Map<String, String> keys = new TreeMap<>();
    snapshot.forEachEntry(entry -> {
      if (entry.key().startsWith("/t/")) {
        keys.put(entry.key().substring(3), new String(entry.value(), UTF_8));
      }
    });
    return join(keys);
  }

  private static String join(Map<String, String> keys) {
    return keys.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
  }
}
