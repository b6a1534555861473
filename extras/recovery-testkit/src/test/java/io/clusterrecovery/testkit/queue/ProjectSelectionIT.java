package io.clusterrecovery.testkit.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The selection among the classes of this project, which must all be compiled. */
@Tag("rest")
class ProjectSelectionIT {
  private static final Selection ALL = new Selection(false, Set.of(), Set.of(), 1, 1);
  private static final List<LabClass> CLASSES = new ArrayList<>();

  @BeforeAll
  static void discover() throws IOException {
    CLASSES.addAll(Discovery.classesIn(Checkout.file(""), Set.of()));
  }

  @Test
  void batches_quickAndTheRestOfAnyTurn_haveEachUnitTest() {
    Selection quick = new Selection(false, Set.of(), Set.of(), 1, 1, false, Optional.empty(), true);
    List<String> units =
        CLASSES.stream().map(LabClass::name).filter(name -> name.endsWith("Test")).toList();

    for (int turn = 0; turn < Slice.COUNT; turn++) {
      Selection rest =
          new Selection(false, Set.of(), Set.of(), 1, 1, false, Optional.of(turn), false);
      assertThat(
              Stream.of(quick, rest)
                  .flatMap(each -> each.batches(CLASSES).stream())
                  .flatMap(batch -> batch.classes().stream())
                  .map(LabClass::name))
          .containsAll(units);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 7})
  void batches_shardsOfThisProject_haveEachClassOnce(int shards) {
    List<LabClass> sharded = new ArrayList<>();

    for (int shard = 1; shard <= shards; shard++) {
      new Selection(false, Set.of(), Set.of(), shard, shards)
          .batches(CLASSES)
          .forEach(batch -> sharded.addAll(batch.classes()));
    }

    assertThat(sharded)
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(
            CLASSES.stream()
                .filter(each -> ALL.includes(each) || (each.isUnitTest() && !each.isQuick()))
                .toList());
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
        .contains("StoriesTest", "DocumentedProgramsTest", "ReleasedRecoverTest");
  }

  @Test
  void core_ofThisProject_fitsIntoCi() {
    assertThat(new Batch(core()).declaredSeconds()).isLessThanOrEqualTo(3_100);
  }

  @Test
  void batches_consecutiveTurns_haveTheCoreAlwaysAndEachOtherClassOnce() {
    List<LabClass> all = CLASSES.stream().filter(ALL::includes).toList();
    List<LabClass> core = core();
    List<LabClass> ran = new ArrayList<>(core);

    for (int turn = 1_000; turn < 1_000 + Slice.COUNT; turn++) {
      List<LabClass> run =
          new Selection(false, Set.of(), Set.of(), 1, 1, false, Optional.of(turn), false)
              .batches(all).stream()
                  .filter(batch -> batch.kind() == Batch.Kind.WHOLE)
                  .flatMap(batch -> batch.classes().stream())
                  .toList();
      assertThat(run).containsAll(core);
      run.stream().filter(each -> !core.contains(each)).forEach(ran::add);
    }

    assertThat(ran).containsExactlyInAnyOrderElementsOf(all);
  }

  @Test
  void slices_ofThisProject_fitIntoCi() {
    List<LabClass> rest =
        CLASSES.stream().filter(each -> ALL.includes(each) && !each.isTagged(Slice.CORE)).toList();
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

  private static List<LabClass> core() {
    return CLASSES.stream()
        .filter(each -> ALL.includes(each) && each.isTagged(Slice.CORE))
        .toList();
  }

  @Test
  void includes_hostTests_areThoseOfSshAndSystemd() {
    Selection hosts = new Selection(true, Set.of(), Set.of(), 1, 1, true, Optional.empty(), false);

    assertThat(CLASSES.stream().filter(hosts::includes).map(LabClass::simpleName))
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
}
