package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.internal.shared.host.LockEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A consent that a release has stored covers the same data today, and no more. The releases wrote
 * the journals and locks in these stories, and they are never made anew:
 *
 * <ul>
 *   <li>killed: {@code 3: write; stop abc; off c; own a lost=bc by=alice @1 kill}
 *   <li>returned: {@code 3: off bc; own a lost=bc by=alice @2 on bc}
 *   <li>abandoned and revoked, by 40aba07f: the host's record after {@code abandon} has followed
 *       "killed", and the journal after a resume has found that record
 *   <li>ordered, by 40aba07f: {@code 3: off bc; own a lost=bc new=fg by=alice @1 kill}
 * </ul>
 */
class ReleasedConsentTest {
  private static final Path STORED =
      Path.of("src/test/resources/io/clusterrecovery/testkit/memory");
  private static final String SIXTH = "5c7044ad";
  private static final String SEVENTH = "40aba07f";
  private static final String OWN_DATA = "own a lost=bc by=alice";

  @TempDir Path folder = Path.of("");
  private final World world = new World(new Random(0), 100, Set.of());

  @ParameterizedTest
  @ValueSource(strings = {SIXTH, SEVENTH})
  void resume_noWriteSince_asksNothingAndFreesTheLocks(String release) throws IOException {
    Runbook book = runbookAfter("3: write; stop abc; off c", journal(release, "killed"));
    lock(release, "killed", "a", "b");

    assertFinishes(book::resume);
  }

  /** The accepted plan and the attempt's own record each tell how far the data had come. */
  @ParameterizedTest
  @CsvSource({
    "5c7044ad, accepted-plan",
    "5c7044ad, restore quorum/old-data-1",
    "40aba07f, accepted-plan",
    "40aba07f, permissions"
  })
  void resume_laterWriteAndOnlyOneRecord_needsANewAcceptance(String release, String leftOut)
      throws IOException {
    List<String> lines =
        journal(release, "killed").stream().filter(line -> !line.contains(leftOut)).toList();
    Runbook book = runbookAfter("3: write; write; stop abc; off c", lines);
    lock(release, "killed", "a", "b");

    assertAsks(book, "now at revision 5");
    assertFinishes(() -> book.resume(book.planResume()));
  }

  /** Only the journal tells of that majority. */
  @ParameterizedTest
  @ValueSource(strings = {SIXTH, SEVENTH})
  void resume_oldMajorityHadReturned_needsANewAcceptance(String release) throws IOException {
    Runbook book = runbookAfter("3: off bc; stop a", journal(release, "returned"));
    lock(release, "returned", "a");

    assertAsks(book, "b, c: ran again as a majority");
  }

  @ParameterizedTest
  @CsvSource({
    "5c7044ad, 5d3bca0c-d85f-45c1-a2cf-6d7c7b31680a",
    "40aba07f, c9d4e102-1ba4-4a6e-ad5b-5008aa8bf26a"
  })
  void of_releasedLock_hasItsTokenAndPurpose(String release, String token) throws IOException {
    LockEntry lock = LockEntry.of(read(release, "killed.lock"));

    assertThat(lock.token()).isEqualTo(token);
    assertThat(lock.runbook()).isEqualTo("recover a");
    assertThat(lock.purpose()).contains("a restore of the member's own data on a");
  }

  @Test
  void resume_hostHasRecordedAnAbandonment_needsANewAcceptance() throws IOException {
    Runbook book = runbookAfter("3: write; stop abc; off c", journal(SEVENTH, "killed"));
    String run = LockEntry.of(read(SEVENTH, "killed.lock")).run();
    world.machine("a").files.put(LockEntry.abandonmentFile(run), read(SEVENTH, "abandoned"));

    assertAsks(book, "was abandoned by carol");
  }

  @Test
  void resume_onlyTheJournalHasTheAbandonment_needsANewAcceptance() throws IOException {
    Runbook book = runbookAfter("3: write; stop abc; off c", journal(SEVENTH, "revoked"));

    assertAsks(book, "was abandoned by carol");
  }

  /** That release corrects all records in one step. */
  @Test
  void resume_journalNamesItsSteps_keepsThemAndTheirOrder() throws IOException {
    Runbook book =
        runbookAfter("3: off bc", "own a lost=bc new=fg by=alice", journal(SEVENTH, "ordered"));
    lock(SEVENTH, "ordered", "a");

    assertThat(world.scheduler().runAtOnce(book::resume).orThrow().steps())
        .extracting(Report.Step::name)
        .containsExactly(
            "restore quorum",
            "correct DNS",
            "release the controllers",
            "wait for DNS",
            "grow etcd by the new hosts",
            "take a fresh backup");
    assertThat(world.zone.addresses())
        .containsValues(world.machine("f").address(), world.machine("g").address());
    assertThat(world.violations()).isEmpty();
  }

  private void assertAsks(Runbook book, String reason) {
    Report report = world.scheduler().runAtOnce(book::resume);

    assertThat(report.failure())
        .hasMessageContaining(reason)
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo(Code.PLAN_DRIFTED));
  }

  private void assertFinishes(Supplier<Report> attempt) {
    assertThat(world.scheduler().runAtOnce(attempt).orThrow().outcome()).isEqualTo(Outcome.DONE);
    assertThat(world.violations()).isEmpty();
    assertThat(world.machines()).noneMatch(at -> at.files.containsKey(LockEntry.FILE));
  }

  private Runbook runbookAfter(String faults, List<String> journal) throws IOException {
    return runbookAfter(faults, OWN_DATA, journal);
  }

  private Runbook runbookAfter(String faults, String typed, List<String> journal)
      throws IOException {
    Story story = Story.parse(faults);
    StorySite site = new StorySite(world, story.states(), folder);
    story.steps().forEach(site::strike);
    TypedCommand command = TypedCommand.of(new Step(typed), site, Optional.empty());
    Files.write(command.journal(), journal);
    return command.runbook(site).clock(world.scheduler()).listener(EventListener.NONE).build();
  }

  private void lock(String release, String run, String... hosts) throws IOException {
    for (String host : hosts) {
      world.machine(host).files.put(LockEntry.FILE, read(release, run + ".lock"));
    }
  }

  private static List<String> journal(String release, String run) throws IOException {
    return read(release, run + ".journal").lines().toList();
  }

  private static String read(String release, String file) throws IOException {
    return Files.readString(STORED.resolve(release).resolve(file));
  }
}
