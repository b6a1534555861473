package io.clusterrecovery.internal.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.StoredFiles;
import io.clusterrecovery.TestStep;
import io.clusterrecovery.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Journals of the first release are read whole and taken up. */
class StoredJournalTest {
  private static final String RUN = "20261123-000000-";

  @TempDir Path folder = Path.of("");
  private final World world = new World();
  private final List<String> tokens = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(strings = {"killed.journal", "failed.journal"})
  void open_journalOfTheFirstRelease_isReadWholeAndWrittenTheSame(String name) throws IOException {
    Path file = StoredFiles.copy(name, folder);

    List<JournalEntry> entries;
    try (Journal journal = Journal.openExisting(file, Clock.system())) {
      entries = journal.entries();
    }

    assertThat(Files.readString(file)).isEqualTo(StoredFiles.text(name));
    assertThat(entries.stream().map(JournalLines::format).collect(Collectors.joining()))
        .isEqualTo(StoredFiles.text(name));
    assertThat(entries.get(0).at()).isEqualTo(Instant.parse("2026-11-23T00:00:00Z"));
    assertThat(entries.get(0).key()).isEqualTo("test book");
    assertThat(entries.get(0).detail()).startsWith(RUN);
  }

  @Test
  void open_journalWithEveryKindOfLine_knowsThemAll() {
    List<JournalEntry> entries =
        JournalLines.of(StoredFiles.text("failed.journal").getBytes(UTF_8)).entries();

    assertThat(entries)
        .extracting(JournalEntry::kind)
        .containsAll(
            EnumSet.complementOf(
                EnumSet.of(JournalEntry.Kind.NEXT_RUN, JournalEntry.Kind.ROLLBACK)));
    assertThat(entries)
        .contains(
            new JournalEntry(
                Instant.parse("2026-11-23T00:00:07Z"),
                JournalEntry.Kind.FAILED,
                "second/second",
                "broken"));
  }

  @Test
  void resume_runThatTheFirstReleaseBegan_keepsIdAndTokenAndDoesWhatIsLeft() throws IOException {
    world.values.put("x", "x-wanted");
    world.values.put("größe", "half");
    Path journal = StoredFiles.copy("killed.journal", folder);

    Report report = book(journal, world.setting("größe", "b")).resume().orThrow();

    assertThat(report.run()).startsWith(RUN);
    assertThat(tokens).containsExactly("token-0");
    assertThat(world.writes).containsExactly("größe=größe-wanted", "b=b-wanted", "c=c-wanted");
  }

  @Test
  void resume_stepNotBegunWouldDoMoreThanTheOldPlanSays_refusesAsOfAnotherVersion()
      throws IOException {
    Path journal = StoredFiles.copy("killed.journal", folder);
    List<String> lines = Files.readAllLines(journal);
    Files.write(journal, lines.subList(0, 2));

    Report report = book(journal, world.setting("größe", "b", "more")).resume();

    assertThat(report.outcome()).isEqualTo(Outcome.REFUSED);
    assertThat(report.failure())
        .isInstanceOfSatisfying(
            RefusedException.class,
            e -> {
              assertThat(e.code()).isEqualTo(Code.PLAN_OF_OTHER_VERSION);
              assertThat(e.found()).contains("set on more");
            });
    assertThat(world.values).containsOnlyKeys("x");
  }

  @Test
  void open_laterVersionsKindOfLine_isRefusedAsThatAndKept() throws IOException {
    Path file = StoredFiles.copy("killed.journal", folder);
    String later =
        JournalFiles.line(
            "{\"at\":\"2026-11-23T00:00:00Z\",\"kind\":\"PAUSED\",\"key\":\"k\",\"detail\":\"v\"}");
    Files.writeString(file, StoredFiles.text("killed.journal") + later);

    assertThatThrownBy(() -> book(file, world.setting("b")).resume())
        .isInstanceOfSatisfying(
            RefusedException.class,
            e -> {
              assertThat(e.code()).isEqualTo(Code.JOURNAL_UNUSABLE);
              assertThat(e.found()).contains("newer version", "line 10").doesNotContain("damaged");
              assertThat(e.next()).contains("with the newer version");
            });
    assertThat(Files.readString(file)).endsWith(later);
  }

  private Runbook book(Path journal, RecoveryStep<String> second) {
    Runbook.Builder book = Runbook.named("test book").journal(journal);
    book.step(
        "settle a token",
        new TestStep<>(
            "settle",
            run -> {
              tokens.add(run.once("token", () -> "another"));
              return world.setting("x").prepare(run);
            }));
    book.step("set two", second);
    book.step("set from results", Set.of("c"), results -> world.setting("c"));
    return book.build();
  }
}
