package io.clusterrecovery.testkit.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.queue.Selection.Suite;
import java.io.IOException;
import java.nio.file.Path;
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
          type("SlowTest", "", "rest"),
          type("GeneratedTest", "", "rounds"),
          type("ApiTest", "", "released"),
          new LabClass(MODULE, "PartlyLongTest", "", Set.of(), Set.of("long")),
          type("LabIT", ""),
          type("LongIT", "", "long"),
          type("OneIT", "@ExtendWith(Host.class)"),
          type("OtherIT", "@ExtendWith(Host.class)"));

  @ParameterizedTest
  @CsvSource({
    "QUICK, none, '', PlainTest GeneratedTest PartlyLongTest",
    "FIXED, none, '', SlowTest ApiTest LabIT OneIT OtherIT",
    "LONG, none, '', GeneratedTest ApiTest PartlyLongTest LongIT",
    "FIXED, lab, '', SlowTest ApiTest",
    "FIXED, released, '', SlowTest LabIT OneIT OtherIT",
    "LONG, lab, '', GeneratedTest ApiTest PartlyLongTest",
    "FIXED, none, PlainTest, PlainTest",
    "FIXED, none, LongIT, LongIT",
    "FIXED, none, OneIT, OneIT"
  })
  void batches_options_selectClasses(Suite suite, String without, String only, String expected) {
    Selection selection =
        new Selection(suite, Set.of(without), only.isEmpty() ? Set.of() : Set.of(only));

    assertThat(selection.batches(CLASSES))
        .flatExtracting(Batch::classes)
        .extracting(LabClass::name)
        .containsExactlyInAnyOrder(expected.split(" ", -1));
  }

  @Test
  void batches_classesWithTheSameExtension_shareALab() {
    assertThat(new Selection(Suite.FIXED).batches(CLASSES))
        .extracting(Batch::name)
        .containsExactlyInAnyOrder("ApiTest", "LabIT", "Host", "recovery-sample.rest");
  }

  @Test
  void batches_simulationThatIsNamedLikeALabClass_computesWithoutLab() {
    Selection selection = new Selection(Suite.LONG, Set.of("lab"), Set.of());

    assertThat(selection.batches(List.of(type("ModelIT", "", "long", "simulation"))))
        .singleElement()
        .matches(Batch::computes);
  }

  @Test
  void excludedTags_longClassAskedForByName_leavesItsTestsIn() {
    Selection selection = new Selection(Suite.FIXED, Set.of(), Set.of("LongIT"));

    assertThat(selection.excludedTags(selection.batches(CLASSES).get(0))).isEmpty();
    assertThat(selection.excludedTags(new Batch(List.of(type("LabIT", "")))))
        .containsExactly("long");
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
