package io.clusterrecovery.testkit.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SelectionTest {
  private static final BuiltModule MODULE = new BuiltModule(Path.of("recovery-sample"));

  private static final List<LabClass> CLASSES =
      List.of(
          type("PlainTest", ""),
          type("GeneratedTest", "", "rounds"),
          type("ApiTest", "", "released"),
          new LabClass(MODULE, "PartlyLongTest", "", Set.of(), Set.of("full")),
          type("LabIT", ""),
          type("LongIT", "", "full"),
          type("OneIT", "@ExtendWith(Host.class)"),
          type("OtherIT", "@ExtendWith(Host.class)"));

  @ParameterizedTest
  @CsvSource({
    "false, none, '', GeneratedTest ApiTest LabIT Host",
    "true, none, '', GeneratedTest ApiTest PartlyLongTest LabIT LongIT Host",
    "false, lab, '', GeneratedTest ApiTest",
    "false, released, '', GeneratedTest LabIT Host",
    "false, none, PlainTest, PlainTest",
    "false, none, LongIT, LongIT",
    "false, none, OneIT, OneIT"
  })
  void batches_options_selectClassesAndShareLabs(
      boolean full, String without, String only, String expected) {
    Selection selection =
        new Selection(full, Set.of(without), only.isEmpty() ? Set.of() : Set.of(only), 1, 1);

    assertThat(selection.batches(CLASSES))
        .extracting(Batch::name)
        .containsExactlyInAnyOrder(expected.split(" ", -1));
  }

  @Test
  void batches_simulationThatIsNamedLikeALabClass_computesWithoutLab() {
    Selection selection = new Selection(true, Set.of("lab"), Set.of(), 1, 1);

    assertThat(selection.batches(List.of(type("ModelIT", "", "full", "simulation"))))
        .singleElement()
        .matches(Batch::computes);
  }

  @Test
  void excludedTags_longClassAskedForByName_leavesItsTestsIn() {
    Selection selection = new Selection(false, Set.of(), Set.of("LongIT"), 1, 1);

    assertThat(selection.excludedTags(selection.batches(CLASSES).get(0))).isEmpty();
    assertThat(selection.excludedTags(new Batch(List.of(type("LabIT", "")))))
        .containsExactly("full");
  }

  @Test
  void slice_otherClassesAreAdded_keepsItsClasses() {
    List<LabClass> more = new ArrayList<>(CLASSES);
    for (int i = 1; i <= 30; i++) {
      more.add(0, type("New" + i + "IT", "// Takes about " + 10 * i + " s: it has to."));
    }
    more.add(0, type("ThirdIT", "@ExtendWith(Host.class)"));

    for (int turn = 0; turn < Slice.COUNT; turn++) {
      assertThat(Slice.of(more, turn).chosen())
          .filteredOn(CLASSES::contains)
          .containsExactlyElementsOf(Slice.of(CLASSES, turn).chosen());
    }
  }

  @Test
  void printLeftOut_classOfAnotherSlice_isNamed() {
    ByteArrayOutputStream screen = new ByteArrayOutputStream();

    Slice.of(List.of(type("CoreIT", "", "core"), type("OneIT", ""), type("TwoIT", "")), 19)
        .printLeftOut(new PrintStream(screen, true, UTF_8));

    assertThat(screen.toString(UTF_8))
        .contains("slice 0 (of 0 to 18)")
        .endsWith(" recovery-sample: OneIT\n");
  }

  @Test
  void longestFirst_lastRunAndWhatClassesSay_lastRunCountsMore() {
    List<Batch> batches =
        Batch.of(
            List.of(
                type("Took1IT", ""),
                type("UnknownIT", ""),
                type("Says60IT", "// Takes about 60 s: it has to."),
                type("Took90IT", "// Takes about 20 s: it has to.")));

    assertThat(Batch.longestFirst(batches, Map.of("Took90IT", 90.0, "Took1IT", 1.0)))
        .extracting(Batch::name)
        .containsExactly("Took90IT", "Says60IT", "UnknownIT", "Took1IT");
  }

  @Test
  void read_whatWasWritten_isThere(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("target/times");
    Times.write(file, List.of(new ClassTime("a.SlowIT", 90.04, Optional.empty())));

    assertThat(Times.read(file)).isEqualTo(Map.of("a.SlowIT", 90.0));
    assertThat(Times.read(folder.resolve("none"))).isEmpty();
  }

  private static LabClass type(String name, String source, String... tags) {
    return new LabClass(MODULE, name, source + "\n", Set.of(tags), Set.of(tags));
  }
}
