package io.clusterrecovery.backup;

import static io.clusterrecovery.backup.TestSite.UID;
import static io.clusterrecovery.backup.TestSite.name;
import static io.clusterrecovery.backup.TestSite.signature;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupPrunerTest extends SiteFixture {

  /**
   * Backups are a day apart, the newest first: good, partial (with a gap), of an emptied etcd,
   * stale, or unsigned. The first good one has been read.
   */
  @ParameterizedTest
  @CsvSource({
    "ggggg, 2, 0, ++---",
    "ggggg, 0, 3, +++--",
    "ggggg, 4, 2, ++++-",
    "ggggg, 1, 4, ++++-",
    "g, 0, 0, +",
    "sssgg, 1, 0, ++++-",
    "gssgs, 2, 0, ++++-",
    "gsg, 1, 0, +--",
    "ugugg, 2, 0, ++++-",
    "gggu, 1, 0, +--+",
    "ppgg, 1, 0, +-+-",
    "gpg, 1, 0, +--",
    "eeegg, 2, 0, ++-+-",
    "geg, 1, 0, +--"
  })
  void decide_table(String kinds, int count, int days, String stay) {
    Instant now = site.clock.now();
    Optional<Refusal> unsigned = Optional.of(new Refusal(Code.BACKUP_UNSIGNED, "none", "sign"));
    List<Backup> own =
        IntStream.range(0, kinds.length())
            .mapToObj(i ->
                new Backup(
                    "b" + i,
                    now.minus(Duration.ofDays(i)),
                    kinds.charAt(i) == 'e' ? 2 : 100 - i,
                    1,
                    kinds.charAt(i) == 's',
                    kinds.charAt(i) == 'p' ? 1 : 0,
                    kinds.charAt(i) == 'u' ? unsigned : Optional.empty()))
            .toList();

    Map<Backup, Optional<String>> reasons =
        new PruneRules(count, Duration.ofDays(days))
            .decide(own, own.get(kinds.replaceAll("[pe]", "g").indexOf('g')), now, Backup::time);

    assertThat(
            reasons.values().stream()
                .map(reason -> reason.isPresent() ? "+" : "-")
                .collect(Collectors.joining()))
        .isEqualTo(stay);
  }

  @Test
  void prune_mixedStore_deletesOnlyThisClustersOldBackups() throws Exception {
    Path newest = site.add(1);
    Path old = site.add(50);
    Path foreign = site.add(site.contents("032af8da-other", 60, false, List.of()), site.signing);
    Path planted =
        site.add(
            site.contents(UID, 70, false, List.of()),
            TestSite.newSigningKey(folder.resolve("stranger.pem")));
    Path notes = Files.writeString(site.store.resolve("notes.txt"), "mine");
    BackupPruner pruner = site.backups().pruner().keep(1).build();

    Plan plan = site.run().plan(pruner);
    assertThat(plan.changes()).hasSize(1);
    assertThat(old).exists();
    assertThat(site.run().carryOut(pruner, plan)).containsExactly(name(old));

    assertThat(site.store.toFile().list())
        .containsExactlyInAnyOrder(
            name(newest),
            name(signature(newest)),
            name(foreign),
            name(signature(foreign)),
            name(planted),
            name(signature(planted)),
            name(notes));
    assertThat(site.run().plan(pruner).satisfied()).isTrue();
  }

  @Test
  void prune_newestIsChanged_keepsTheNewestGoodOneWhateverItsAge() throws IOException {
    Path changed = site.add(100);
    Path good = site.add(200);
    Path older = site.add(300);
    TestSite.flipBit(changed, 5000);

    assertThat(site.run().carryOut(site.backups().pruner().keepWithin(Duration.ofHours(1)).build()))
        .containsExactly(name(older));
    assertThat(good).exists();
  }

  @Test
  void prune_goodBackupIsGoneSinceThePlan_deletesNothing() throws IOException {
    Path good = site.add(1);
    Path old = site.add(50);
    var planned = site.backups().pruner().keep(1).build().prepare(site.run());
    Files.delete(good);

    assertThatThrownBy(() -> planned.act().apply(site.run())).hasMessageContaining("is gone");
    assertThat(old).exists();
  }

  @Test
  void prune_noGoodBackup_isRefusedUntilOneIsTaken() throws IOException {
    TestSite.flipBit(site.add(100), 5000);
    BackupPruner pruner = site.backups().pruner().keep(1).build();

    assertThat(site.run().plan(pruner).refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.BACKUP_MISSING);
    site.add(1);
    assertThat(site.run().carryOut(pruner)).hasSize(1);
  }

  @Test
  void prune_siteWithoutPins_namesThatCause() throws IOException {
    site.add(1);

    assertThat(site.run().plan(site.backups("{store: store}").pruner().keep(1).build()).refusals())
        .singleElement()
        .satisfies(
            why -> assertThat(why.found()).contains("the site pins no signer or no cluster"));
  }

  @Test
  void prune_lockedBackup_staysWithItsSignature() throws IOException {
    site.add(1);
    Path locked = site.add(50);
    BackupStore store = mock(BackupStore.class, delegatesTo(FolderStore.at(site.store)));
    doReturn(Optional.of("locked until next year")).when(store).lock(name(locked));

    Plan plan =
        site.run()
            .plan(ClusterBackups.of(site.backups().cluster(), store).pruner().keep(1).build());

    assertThat(plan.changes()).isEmpty();
    assertThat(plan.details()).contains("locked until");
  }

  @Test
  void prune_leftoversOfKilledRuns_goAfterADay() throws IOException {
    site.add(1);
    Path old = site.add(30);
    Path running = site.add(0);
    Files.delete(old);
    Files.delete(running);
    FolderStore.at(site.store).create(name(old)).stream().write(1);

    site.run().carryOut(site.backups().pruner().keep(5).build());

    assertThat(signature(running)).exists();
    assertThat(site.store.toFile().list()).hasSize(3);
  }

  @Test
  void prune_shownPlan_runs() throws IOException {
    Path old = site.add(50);
    site.add(2);
    site.add(1);
    ClusterBackups backups = site.backups();

    assertThat(
            PlanContract.by(site.clock)
                .assertRuns(
                    "BackupPruner", () -> backups.pruner().keepWithin(Duration.ofDays(1)).build()))
        .containsExactly(TestSite.name(old));
  }

  @Test
  void prune_oneWasPrunedSinceThePlan_deletesTheOther() throws IOException {
    site.add(3);
    Path other = site.add(2);
    site.add(1);
    ClusterBackups backups = site.backups();

    assertThat(
            PlanContract.by(site.clock)
                .assertRunsAfter(
                    backups.pruner().keep(1).build(),
                    () -> site.run().carryOut(backups.pruner().keep(2).build())))
        .singleElement()
        .asString()
        .endsWith(TestSite.name(other));
  }

  @Test
  void prune_backupThatWasToStayIsGone_isDrift() throws IOException {
    site.add(3);
    site.add(2);
    site.add(1);
    ClusterBackups backups = site.backups();

    PlanContract.by(site.clock)
        .assertDriftsAfter(
            backups.pruner().keep(2).build(),
            () -> site.run().carryOut(backups.pruner().keep(1).build()));
  }
}
