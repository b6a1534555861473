package io.clusterrecovery.backup;

import static io.clusterrecovery.backup.TestSite.name;
import static io.clusterrecovery.backup.TestSite.signature;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One bad file in a store spoils no other. */
class BadItemsTest extends SiteFixture {
  private static final int CENTURY = 100 * 365 * 24;

  @Test
  void futureDate_hidesNoOtherBackup() throws IOException {
    Path old = site.add(50);
    Path misdated = site.add(-CENTURY);
    Path newest = site.add(1);
    ClusterBackups backups = site.backups();

    assertThat(verify(backups).orThrow().backup().map(Backup::name)).contains(name(newest));
    assertThat(backups.list())
        .extracting(Backup::state)
        .containsExactly("signed", "signed", "dated in the future");
    assertThat(new SiteBackupFinder().newest(backups.cluster()).orElseThrow().words())
        .contains("is " + name(newest), name(misdated) + " is dated in the future");
    assertThat(site.run().carryOut(backups.pruner().keep(1).build())).containsExactly(name(old));
  }

  @Test
  void futureDate_ofTheOnlyBackup_isOfferedAndOpens() throws IOException {
    String misdated = name(site.add(-CENTURY));

    assertThat(new SiteBackupFinder().newest(site.backups().cluster()).orElseThrow().name())
        .isEqualTo(misdated);
    assertThat(site.backups().opener(misdated).key(TestSite.KEY).open())
        .hasToString("the backup " + misdated);
  }

  @Test
  void unreadableSignature_ofAnOldBackup_staysAndStopsNothing() throws IOException {
    site.add(1);
    Path old = site.add(50);
    ClusterBackups backups = failingAt(signature(site.add(90)), Code.CLOUD_REQUEST_INVALID);

    assertThat(backups.list())
        .extracting(Backup::state)
        .containsExactly("signed", "signed", "unreadable");
    assertThat(site.run().carryOut(backups.pruner().keep(1).build())).containsExactly(name(old));
  }

  @ParameterizedTest
  @EnumSource(names = {"CLOUD_BUSY", "CLOUD_ACCESS_DENIED", "FILE_UNREADABLE"})
  void unreadableSignature_ofTheNewest_isUndecidedAndToldByTheNextBackup(Code code)
      throws IOException {
    site.add(2);
    ClusterBackups backups = failingAt(signature(site.add(1)), code);
    List<String> warnings = new ArrayList<>();

    backups.taker().previous(backups.cluster(), site.clock.now(), stored -> false, warnings::add);

    assertThat(warnings).singleElement().asString().contains("is not compared", "No answer.");
    assertThat(verify(backups).toString()).startsWith("UNDECIDED");
    assertThat(verify(backups).toMetrics())
        .containsPattern("undecided.* 1\n")
        .containsPattern("verified.* 0\n");
  }

  @Test
  void unreadableBackup_keepsTheNextGoodOne() throws IOException {
    ClusterBackups backups = failingAt(site.add(1), Code.FILE_UNREADABLE);
    site.add(50);
    Path old = site.add(90);

    assertThat(site.run().carryOut(backups.pruner().keep(1).build())).containsExactly(name(old));
  }

  private BackupVerdict verify(ClusterBackups backups) {
    return backups.verifier().build().verify(site.run());
  }

  private ClusterBackups failingAt(Path file, Code code) throws IOException {
    BackupStore store = mock(BackupStore.class, delegatesTo(FolderStore.at(site.store)));
    doThrow(new RefusedException(new Refusal(code, "No answer.", "Try again."), null))
        .when(store)
        .read(name(file));
    return ClusterBackups.of(site.backups().cluster(), store);
  }
}
