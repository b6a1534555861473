package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.internal.shared.LockEntry;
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
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A consent that release 5c7044ad stored covers the same data today, and no more. That release
 * wrote the journals and locks in these stories, and they are never made anew:
 *
 * <ul>
 *   <li>killed: {@code 3: write; stop abc; off c; own a lost=bc by=alice @1 kill}
 *   <li>returned: {@code 3: off bc; own a lost=bc by=alice @2 on bc}
 * </ul>
 */
class ReleasedConsentTest {
  private static final Path STORED =
      Path.of("src/test/resources/io/clusterrecovery/testkit/memory/5c7044ad");

  @TempDir Path folder = Path.of("");
  private final World world = new World(new Random(0), 100, Set.of());

  @Test
  void resume_noWriteSince_asksNothingAndFreesTheLocks() throws IOException {
    Runbook book = runbookAfter("3: write; stop abc; off c", journal("killed"));
    lock("killed", "a", "b");

    assertFinishes(book::resume);
  }

  /** The accepted plan and the attempt's own record each tell how far the data had come. */
  @ParameterizedTest
  @ValueSource(strings = {"accepted-plan", "restore quorum/old-data-1"})
  void resume_laterWriteAndOnlyOneRecord_needsANewAcceptance(String leftOut) throws IOException {
    List<String> lines =
        journal("killed").stream().filter(line -> !line.contains(leftOut)).toList();
    Runbook book = runbookAfter("3: write; write; stop abc; off c", lines);
    lock("killed", "a", "b");

    assertAsks(book, "now at revision 5");
    assertFinishes(() -> book.resume(book.planResume()));
  }

  /** Only the journal tells of that majority. */
  @Test
  void resume_oldMajorityHadReturned_needsANewAcceptance() throws IOException {
    Runbook book = runbookAfter("3: off bc; stop a", journal("returned"));
    lock("returned", "a");

    assertAsks(book, "b, c: ran again as a majority");
  }

  @Test
  void of_releasedLock_hasItsTokenAndPurpose() throws IOException {
    LockEntry lock = LockEntry.of(Files.readString(STORED.resolve("killed.lock")));

    assertThat(lock.token()).isEqualTo("5d3bca0c-d85f-45c1-a2cf-6d7c7b31680a");
    assertThat(lock.runbook()).isEqualTo("recover a");
    assertThat(lock.purpose()).contains("a restore of the member's own data on a");
  }

  private void assertAsks(Runbook book, String reason) {
    Report report = world.scheduler().runAtOnce(book::resume);

    assertThatThrownBy(report::orThrow)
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
    Story story = Story.parse(faults);
    StorySite site = new StorySite(world, story.states(), folder);
    story.steps().forEach(site::strike);
    TypedCommand command =
        TypedCommand.of(new Step("own a lost=bc by=alice"), site, Optional.empty());
    Files.write(command.journal(), journal);
    return command.runbook(site).clock(world.scheduler()).listener(EventListener.NONE).build();
  }

  private void lock(String run, String... hosts) throws IOException {
    for (String host : hosts) {
      world
          .machine(host)
          .files
          .put(LockEntry.FILE, Files.readString(STORED.resolve(run + ".lock")));
    }
  }

  private static List<String> journal(String run) throws IOException {
    return Files.readAllLines(STORED.resolve(run + ".journal"));
  }
}
