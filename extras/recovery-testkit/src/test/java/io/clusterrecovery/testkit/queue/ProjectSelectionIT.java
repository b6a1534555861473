package io.clusterrecovery.testkit.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import io.clusterrecovery.testkit.queue.Selection.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The selection among the classes of this project, which must all be compiled. */
@Tag("rest")
class ProjectSelectionIT {
  private static final List<LabClass> CLASSES = new ArrayList<>();

  @BeforeAll
  static void discover() throws IOException {
    CLASSES.addAll(Discovery.classesIn(Checkout.file(""), Set.of()));
  }

  @Test
  void quickAndFixed_haveEachUnitTest_andNoClassTwice() {
    List<String> run =
        Stream.of(Suite.QUICK, Suite.FIXED)
            .flatMap(ProjectSelectionIT::classesOf)
            .map(LabClass::name)
            .toList();

    assertThat(run)
        .doesNotHaveDuplicates()
        .containsAll(
            CLASSES.stream().map(LabClass::name).filter(name -> name.endsWith("Test")).toList());
  }

  @Test
  void long_hasEachClassThatTheOthersLeaveOutOrCutShort() {
    Set<LabClass> whole =
        Stream.of(Suite.QUICK, Suite.FIXED)
            .flatMap(ProjectSelectionIT::classesOf)
            .filter(each -> !each.hasTestTagged(LabClass.LONG))
            .collect(Collectors.toSet());

    assertThat(classesOf(Suite.LONG))
        .containsAll(CLASSES.stream().filter(each -> !whole.contains(each)).toList());
  }

  @Test
  void fixed_hasThePromisesEachOperationEachPlatformAndTheNewestRelease() throws IOException {
    List<String> promised =
        Files.readAllLines(Checkout.file("CONTRIBUTING.md")).stream()
            .filter(line -> line.matches("\\| [1-5]\\b.*"))
            .flatMap(row -> Pattern.compile("`(\\w+IT)`").matcher(row).results())
            .map(found -> found.group(1))
            .toList();

    assertThat(promised).hasSizeGreaterThanOrEqualTo(5);
    assertThat(classesOf(Suite.FIXED).map(LabClass::simpleName))
        .containsAll(promised)
        .contains("DrillIT", "KubeadmDrillIT", "RecoverOpenShift4IT", "OpenShift42DrillIT")
        .contains(
            "QuorumRestorerIT",
            "CsrApproverIT",
            "DnsUpdaterIT",
            "LoadBalancerUpdaterIT",
            "MemberExpanderIT",
            "RollbackIT",
            "ManualProgramsIT",
            "BackupIT")
        .contains(
            "StoriesTest", "RemovedRulesTest", "DocumentedProgramsTest", "ReleasedRecoverTest");
  }

  @Test
  void hosts_areTheTestsOfSshAndSystemd() {
    assertThat(classesOf(Suite.HOSTS).map(LabClass::simpleName))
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

  private static Stream<LabClass> classesOf(Suite suite) {
    return new Selection(suite)
        .batches(CLASSES).stream().flatMap(batch -> batch.classes().stream());
  }
}
