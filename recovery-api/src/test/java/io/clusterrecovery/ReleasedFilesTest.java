package io.clusterrecovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Journals, plans and reports that releases wrote. The files are never made anew. */
@ParameterizedClass
@ValueSource(
    strings = {"f5fb106d", "cc16eef2", "fb3dfa33", "cf75667a", "5c7044ad", "40aba07f", "f0631a38b"})
class ReleasedFilesTest {
  private static final Pattern FIELD = Pattern.compile("\"(\\w+)\" ?:");

  @Parameter String release = "";
  @TempDir Path folder = Path.of("");
  private final World world = new World();
  private final List<String> tokens = new ArrayList<>();

  @Test
  void resume_killedRun_keepsIdTokenAndDecisionsAndDoesWhatIsLeft() throws IOException {
    world.values.put("x", "x-wanted");
    world.values.put("größe", "half");
    Path journal = copy("killed.journal");

    Report report = book("größe", "b").journal(journal).build().resume().orThrow();

    assertThat(text("killed.journal")).contains("\"detail\":\"" + report.run() + "\"");
    assertThat(tokens).containsExactly("token-0");
    assertThat(world.writes).containsExactly("größe=größe-wanted", "b=b-wanted", "c=c-wanted");
    assertThat(report.decisions())
        .extracting(Decision::kind)
        .containsExactly(Decision.Kind.ACCEPTED, Decision.Kind.RESUMED);
    assertThat(report.decisions().get(0).toString()).contains("alice");
    assertThat(Files.readString(journal)).startsWith(text("killed.journal"));
  }

  @Test
  void resume_failedRun_doesWhatIsLeft() throws IOException {
    List.of("x", "größe", "b").forEach(key -> world.values.put(key, key + "-wanted"));

    Report report = book("größe", "b").journal(copy("failed.journal")).build().resume();

    assertThat(report.outcome()).isEqualTo(Outcome.DONE);
    assertThat(world.writes).containsExactly("c=c-wanted");
  }

  @Test
  void resume_stepNotBegunWouldDoMoreThanWasAccepted_doesNotDoIt() throws IOException {
    world.values.put("x", "x-wanted");
    Path journal = folder.resolve("journal");
    Files.write(
        journal, text("killed.journal").lines().takeWhile(l -> !isStep(l, "set two")).toList());

    Report report = book("größe", "b", "more").journal(journal).build().resume();

    assertThatThrownBy(report::orThrow).hasMessageContaining("set on more");
    assertThat(world.writes).isEmpty();
  }

  @Test
  void fromJson_refusingPlan_isWholeAndKeepsItsFingerprint() throws IOException {
    Plan plan = Plan.fromJson(text("plan.json"));

    assertThat(plan.facts()).contains(new Fact("quorum", "1 of 3 voters answers"));
    assertThat(plan.warnings()).contains("The snapshot is 3 days old.");
    assertThat(plan.vouched()).containsExactly("master-1 is off");
    assertThat(plan.forced()).containsExactly("acceptSnapshotAge");
    assertThat(plan.notes()).contains("term 7");
    assertThat(plan.refusals())
        .containsExactly(
            new Refusal(Code.QUORUM_IS_THERE, "etcd still has quorum.", "Don't restore."));
    assertThat(plan.fingerprint()).isEqualTo("8692065ad0f27b9283e3ac6b018a8561");
    assertThat(fields(plan.toJson())).containsAll(fields(text("plan.json")));
  }

  @Test
  void run_runbookPlanInTheSameWords_isCarriedOut() throws IOException {
    RunbookPlan accepted = RunbookPlan.fromJson(text("runbook-plan.json"));
    assertThat(requireNonNull(accepted.steps().get(0).plan()).changes())
        .containsExactly(Change.of("set-x", "set", "x", "nothing", "x-wanted"));
    assertThat(accepted.fingerprint()).isEqualTo("db5b841358a1865c7643637e9db108d7");
    assertThat(fields(accepted.toJson())).containsAll(fields(text("runbook-plan.json")));

    assertThat(book("größe", "b").build().run(accepted).outcome()).isEqualTo(Outcome.DONE);
  }

  @Test
  void run_runbookPlanThatDiffers_isRefusedAsOfAnotherVersion() throws IOException {
    RunbookPlan accepted = RunbookPlan.fromJson(text("runbook-plan.json"));
    world.values.put("b", "other");

    assertThatThrownBy(() -> book("größe", "b").build().run(accepted))
        .isInstanceOfSatisfying(
            RefusedException.class,
            e -> assertThat(e.code()).isEqualTo(Code.PLAN_OF_OTHER_VERSION));
    assertThat(world.writes).isEmpty();
  }

  @Test
  void toJson_report_hasEveryLineThatItHad() throws IOException {
    String stored = text("failed-report.json");

    Report report = StoredReports.read(stored);

    assertThat(report.outcome()).isEqualTo(Outcome.FAILED);
    // The last field names the build that writes the JSON, not the one that made the run.
    assertThat(lines(report.toJson()))
        .containsSubsequence(lines(stored.replaceFirst("(?s)\\s*\"sdk\" :.*", "")));
  }

  private Runbook.Builder book(String... keysOfSecondStep) {
    Runbook.Builder book = Runbook.named("test book");
    book.step(
        "settle a token",
        new TestStep<>(
            "settle",
            run -> {
              tokens.add(run.once("token", () -> "another"));
              return world.setting("x").prepare(run);
            }));
    book.step("set two", world.setting(keysOfSecondStep));
    book.step("set from results", Set.of("c"), results -> world.setting("c"));
    return book;
  }

  private static boolean isStep(String line, String step) {
    return line.contains("\"kind\":\"STEP\",\"key\":\"" + step + "\"");
  }

  private static List<String> fields(String json) {
    return FIELD.matcher(json).results().map(field -> field.group(1)).toList();
  }

  /** A new field at the end of an object adds a comma to the line before. */
  private static List<String> lines(String json) {
    return json.lines().map(line -> line.replaceFirst(",$", "")).toList();
  }

  private Path copy(String name) throws IOException {
    return Files.writeString(folder.resolve(name), text(name));
  }

  private String text(String name) throws IOException {
    String file = release + "/" + name;
    try (InputStream in = requireNonNull(ReleasedFilesTest.class.getResourceAsStream(file), file)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
