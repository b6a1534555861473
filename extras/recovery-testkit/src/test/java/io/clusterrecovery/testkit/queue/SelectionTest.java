package io.clusterrecovery.testkit.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SelectionTest {
  private static final Selection ALL = new Selection(false, Set.of(), Set.of(), 1, 1);
  private static final BuiltModule MODULE = new BuiltModule(Path.of("recovery-sample"));

  private static final List<LabClass> CLASSES =
      List.of(
          type("PlainTest", ""),
          type("GeneratedTest", "@Tag(\"rounds\")"),
          type("ApiTest", "@Tag(\"released\")"),
          type("PartlyLongTest", "  @Tag(\"full\")"),
          type("LabIT", ""),
          type("LongIT", "@Tag(\"full\")"),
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
  void excludedTags_longClassAskedForByName_leavesItsTestsIn() {
    Selection selection = new Selection(false, Set.of(), Set.of("LongIT"), 1, 1);

    assertThat(selection.excludedTags(selection.batches(CLASSES).get(0))).isEmpty();
    assertThat(selection.excludedTags(new Batch(List.of(type("LabIT", "")))))
        .containsExactly("full");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 7})
  void batches_shardsOfThisProject_haveEachClassOnce(int shards) throws IOException {
    List<LabClass> all = classesOfThisProject();
    List<LabClass> sharded = new ArrayList<>();

    for (int shard = 1; shard <= shards; shard++) {
      new Selection(false, Set.of(), Set.of(), shard, shards)
          .batches(all)
          .forEach(batch -> sharded.addAll(batch.classes()));
    }

    assertThat(sharded)
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(all.stream().filter(ALL::includes).toList());
  }

  @Test
  void core_ofThisProject_hasThePromisesEachOperationEachPlatformAndTheApiCheck()
      throws IOException {
    List<String> promised =
        Files.readAllLines(Checkout.file("CONTRIBUTING.md")).stream()
            .filter(line -> line.matches("\\| [1-5]\\b.*"))
            .flatMap(row -> Pattern.compile("`(\\w+IT)`").matcher(row).results())
            .map(found -> found.group(1))
            .toList();

    assertThat(promised).hasSizeGreaterThanOrEqualTo(5);
    assertThat(core().stream().map(LabClass::simpleName))
        .containsAll(promised)
        .contains("DrillIT", "KubeadmDrillIT", "RecoverOpenShift4IT", "OpenShift42DrillIT")
        .contains(
            "QuorumRestorerIT",
            "CsrApproverIT",
            "DnsUpdaterIT",
            "LoadBalancerUpdaterIT",
            "MemberExpanderIT",
            "RollbackIT")
        .contains("StoriesTest", "ReleasedApiTest", "ReleasedRecoverTest");
  }

  @Test
  void core_ofThisProject_fitsIntoCi() throws IOException {
    assertThat(new Batch(core()).declaredSeconds()).isLessThanOrEqualTo(2_900);
  }

  @Test
  void batches_consecutiveTurns_haveTheCoreAlwaysAndEachOtherClassOnce() throws IOException {
    List<LabClass> all = classesOfThisProject().stream().filter(ALL::includes).toList();
    List<LabClass> core = core();
    List<LabClass> ran = new ArrayList<>(core);

    for (int turn = 1_000; turn < 1_000 + Slice.COUNT; turn++) {
      List<LabClass> run =
          new Selection(false, Set.of(), Set.of(), 1, 1, false, Optional.of(turn))
              .batches(all).stream().flatMap(batch -> batch.classes().stream()).toList();
      assertThat(run).containsAll(core);
      run.stream().filter(each -> !core.contains(each)).forEach(ran::add);
    }

    assertThat(ran).containsExactlyInAnyOrderElementsOf(all);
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
  void slices_ofThisProject_fitIntoCi() throws IOException {
    List<LabClass> rest =
        classesOfThisProject().stream()
            .filter(each -> ALL.includes(each) && !each.isTagged(Slice.CORE))
            .toList();
    Map<Integer, Double> seconds = new TreeMap<>();
    for (int turn = 0; turn < Slice.COUNT; turn++) {
      seconds.put(turn, new Batch(Slice.of(rest, turn).chosen()).declaredSeconds());
    }

    assertThat(seconds.values())
        .as("give the new class a short slice in %s; they have %s", Slice.PINS, seconds)
        .allMatch(each -> each <= 600);
    assertThat(Slice.readPins().stringPropertyNames())
        .as("the names in %s", Slice.PINS)
        .isSubsetOf(rest.stream().map(Slice::keyOf).toList());
  }

  @Test
  void printLeftOut_classOfAnotherSlice_isNamed() {
    ByteArrayOutputStream screen = new ByteArrayOutputStream();

    Slice.of(List.of(type("CoreIT", "@Tag(\"core\")"), type("OneIT", ""), type("TwoIT", "")), 19)
        .printLeftOut(new PrintStream(screen, true, UTF_8));

    assertThat(screen.toString(UTF_8))
        .contains("slice 0 (of 0 to 18)")
        .endsWith(" recovery-sample: OneIT\n");
  }

  private static List<LabClass> core() throws IOException {
    return classesOfThisProject().stream()
        .filter(each -> ALL.includes(each) && each.isTagged(Slice.CORE))
        .toList();
  }

  @Test
  void includes_hostTests_areThoseOfSshAndSystemd() throws IOException {
    Selection hosts = new Selection(true, Set.of(), Set.of(), 1, 1, true, Optional.empty());

    assertThat(classesOfThisProject().stream().filter(hosts::includes).map(LabClass::simpleName))
        .contains(
            "SudoIT",
            "TransferIT",
            "QuorumRestorerIT",
            "SystemdOwnDataIT",
            "MemberExpanderIT",
            "RenamedUnitsIT")
        .doesNotContain(
            "KubeadmStaticPodsIT", "OpenShift4ScriptsIT", "ManyHistoriesIT", "SelectionTest");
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

  private static LabClass type(String name, String source) {
    return new LabClass(MODULE, name, source + "\n");
  }

  private static List<LabClass> classesOfThisProject() throws IOException {
    List<LabClass> all = new ArrayList<>();
    for (BuiltModule module : BuiltModule.in(Checkout.file(""))) {
      all.addAll(module.testClasses());
    }
    return all;
  }
}
