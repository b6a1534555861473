package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.internal.locks.Person;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A report names the persons who decided something, also those before a crash. */
class DecisionsTest {
  private static final String ALICE = Person.here("Alice Example", null);
  private static final String BOB = Person.here("Bob Example", null);
  private static final Plan PLAN =
      Plan.of("restore quorum", "master-0")
          .vouched("master-1 is off")
          .forced("acceptSnapshotWithoutChecksum")
          .change(TestStep.FIRST)
          .build();

  @TempDir Path folder = Path.of("");
  private final ManualClock clock = new ManualClock();
  private final World world = new World();
  private final Events events = new Events();

  @Test
  void decisions_noName_isTheOwnerOrTheSystemUser() {
    Runbook.Builder owned = Runbook.named("test book").owner("alice@laptop");
    owned.step("first", world.setting("a"));
    Runbook.Builder nameless = Runbook.named("test book");
    nameless.step("first", world.setting("a"));

    assertThat(owned.build().run().decisions().get(0).by())
        .isEqualTo(Person.here("alice@laptop", null));
    assertThat(nameless.build().run().decisions().get(0).by()).isEqualTo(Person.here(null, null));
  }

  @Test
  void decisions_planOfAnotherPersonAccepted_namesBothAndAllThatThePlanRestsOn() {
    RunbookPlan plan = book("Bob Example", TestStep.with(PLAN, run -> "")).build().plan();
    RecoveryStep<String> late =
        TestStep.with(
            PLAN,
            run -> {
              clock.advance(Duration.ofHours(1));
              return "";
            });

    Report report =
        book("Alice Example", late).build().run(RunbookPlan.fromJson(plan.toJson())).orThrow();

    assertThat(report.decisions())
        .extracting(Decision::kind, Decision::what, Decision::by)
        .containsExactly(
            Tuple.tuple(Decision.Kind.ACCEPTED, "the plan of 'test book', made by " + BOB, ALICE),
            Tuple.tuple(Decision.Kind.VOUCHED, "master-1 is off", ALICE),
            Tuple.tuple(Decision.Kind.FORCED, "acceptSnapshotWithoutChecksum", ALICE));
  }

  @Test
  void decisions_twoStepsThatRestOnTheSame_haveItOnce() {
    Runbook.Builder book = book("Alice Example", TestStep.with(PLAN, run -> ""));
    book.step("second", TestStep.with(PLAN, run -> ""));

    assertThat(words(book.build().run()))
        .containsExactly(
            "started the run without an accepted plan",
            "vouched that master-1 is off",
            "forced acceptSnapshotWithoutChecksum");
    assertThat(events.of(Event.Decided.class)).hasSize(3);
  }

  @Test
  void decisions_runResumedByAnotherPerson_areOfBoth() {
    Instant begun = clock.now();

    crashAfterAlicesRelease();
    clock.advance(Duration.ofHours(1));

    Report report = journalled("Bob Example", releasing()).resume().orThrow();

    assertThat(report.decisions())
        .containsExactly(
            new Decision(begun, Decision.Kind.STARTED, "the run without an accepted plan", ALICE),
            new Decision(begun, Decision.Kind.RELEASED, "the controllers", ALICE),
            new Decision(clock.now(), Decision.Kind.RESUMED, "the run", BOB),
            new Decision(clock.now(), Decision.Kind.RELEASED, "the controllers", BOB));
  }

  @Test
  void decisions_runResumedBySamePerson_haveEachOnceAndEachResume() {
    crashAfterAlicesRelease();
    journalled("Alice Example", releasing()).resume().orThrow();

    assertThat(words(journalled("Alice Example", releasing()).resume()))
        .containsExactly(
            "started the run without an accepted plan",
            "released the controllers",
            "resumed the run",
            "resumed the run");
  }

  @Test
  void decisions_confirmedChanges_areListedAndShareALineInTheText() {
    Report report =
        book("Alice Example", world.setting("a", "b")).confirming((s, c) -> true).build().run();

    assertThat(words(report))
        .containsExactly(
            "started the run without an accepted plan",
            "confirmed set on a: from nothing to a-wanted",
            "confirmed set on b: from nothing to b-wanted");
    assertThat(report.toString())
        .contains("2026-11-23T00:00:00Z  confirmed 2 changes\n")
        .doesNotContain("confirmed set");
    assertThat(report.toHtml()).contains("<dd>confirmed 2 changes</dd>");
  }

  @Test
  void toString_resumedRun_saysThatTheSharesAreOfTheLastAttempt() {
    Runbook book =
        book("Alice Example", world.setting("a"))
            .journal(folder.resolve("journal"))
            .confirming((step, change) -> {
              clock.advance(Duration.ofSeconds(5));
              return false;
            })
            .build();

    assertThat(book.run().toString()).contains("\ntime: ");
    Report resumed = book.resume();
    assertThat(resumed.toString()).contains("\ntime of the last attempt: ");
    assertThat(resumed.toHtml()).contains("What took the time of the last attempt");
  }

  @Test
  void decisions_changeNotConfirmed_isNone() {
    Report report =
        book("Alice Example", world.setting("a")).confirming((s, c) -> false).build().run();

    assertThat(words(report)).containsExactly("started the run without an accepted plan");
  }

  @Test
  void toString_anyRun_beginsWithTheDecisionsOfEachPerson() {
    crashAfterAlicesRelease();

    assertThat(journalled("Bob Example", world.setting("a")).resume().toString())
        .contains(
            "'test book': DONE\nDecisions of "
                + ALICE
                + ":\n"
                + "  2026-11-23T00:00:00Z  started the run without an accepted plan\n"
                + "  2026-11-23T00:00:00Z  released the controllers\n"
                + "Decisions of "
                + BOB
                + ":\n"
                + "  2026-11-23T00:00:00Z  resumed the run\n"
                + "step ");
  }

  @Test
  void toString_longDecision_staysWithin80ColumnsAndWhole() {
    String claim = "master-1 is off and nobody will switch it on before etcd has three members";
    Plan plan = Plan.of("test", "x").vouched(claim).build();
    String text = book("Alice Example", TestStep.with(plan, run -> "")).build().run().toString();

    assertThat(text.lines().filter(line -> !line.startsWith("Decisions of")))
        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    assertThat(text.replaceAll("\\s+", " ")).contains("Z vouched that " + claim + " step ");
  }

  @Test
  void toHtml_textOfUsers_isEscapedAndBeforeEverythingElse() {
    Plan plan = Plan.of("test", "x").vouched("<b>it</b> is\n off").build();
    String page = book("<i>Eve</i>", TestStep.with(plan, run -> "")).build().run().toHtml();

    assertThat(page)
        .contains("<p class=\"who\">&lt;i&gt;Eve&lt;/i&gt; (")
        .contains("<dt>2026-11-23 00:00:00</dt><dd>vouched that &lt;b&gt;it&lt;/b&gt; is off</dd>")
        .doesNotContain("<i>Eve", "<b>it");
    assertThat(page.indexOf("<h2>Decisions (UTC)</h2>")).isEqualTo(page.indexOf("<h2>"));
  }

  @Test
  void plan_ofTwoPersons_namesEachAndHasTheSameFingerprint() {
    RecoveryStep<String> step = TestStep.with(PLAN, run -> "");
    RunbookPlan alices = book("Alice Example", step).build().plan();
    RunbookPlan bobs = book("Bob Example", step).build().plan();
    Plan alone = RunContext.builder().decidedBy("Alice Example").build().plan(step);

    assertThat(alices.differences(bobs)).isEmpty();
    assertThat(alone.fingerprint()).isEqualTo(PLAN.fingerprint());
    assertThat(alone.notes()).containsExactly("planned by " + ALICE, "\"you\" is " + ALICE);
    assertThat(alices.details())
        .startsWith("Runbook 'test book', planned by " + ALICE + "\n")
        .containsOnlyOnce("planned by")
        .contains("you vouch that: master-1 is off", "note    \"you\" is " + ALICE);
  }

  @Test
  void carryOut_acceptedPlan_isADecision() {
    RunContext run = RunContext.builder().decidedBy("Alice Example").listener(events).build();
    RecoveryStep<String> step = TestStep.with(PLAN, acting -> "");

    run.carryOut(step, run.plan(step));

    assertThat(events.of(Event.Decided.class))
        .extracting(e -> e.decision().kind() + " " + e.decision().what())
        .containsExactly(
            "accepted the plan 'restore quorum' for master-0",
            "vouched that master-1 is off",
            "forced acceptSnapshotWithoutChecksum");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "Alice\nExample", "\u001b[31mAlice"})
  void decidedBy_noNameOrMoreThanALine_isRefused(String name) {
    assertThatThrownBy(() -> Runbook.named("test book").decidedBy(name))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("the name of a person must be one line of text");
    assertThatThrownBy(() -> RunContext.builder().decidedBy(name))
        .isInstanceOf(IllegalArgumentException.class);
  }

  /** Releases the controllers, and then comes to a moment at which the process can end. */
  private RecoveryStep<String> releasing() {
    return TestStep.with(
        Plan.of("release", "cluster").build(),
        run -> {
          run.decided(Decision.Kind.RELEASED, "the controllers");
          world.moment();
          return "";
        });
  }

  private void crashAfterAlicesRelease() {
    world.crashAfter(0);
    assertThatThrownBy(journalled("Alice Example", releasing())::run)
        .isInstanceOf(World.Crash.class);
    world.recover();
  }

  private Runbook journalled(String person, RecoveryStep<String> step) {
    return book(person, step).journal(folder.resolve("journal")).build();
  }

  private Runbook.Builder book(String person, RecoveryStep<String> step) {
    Runbook.Builder book =
        Runbook.named("test book").clock(clock).listener(events).decidedBy(person);
    book.step("first", step);
    return book;
  }

  private static List<String> words(Report report) {
    return report.decisions().stream().map(d -> d.kind() + " " + d.what()).toList();
  }
}
