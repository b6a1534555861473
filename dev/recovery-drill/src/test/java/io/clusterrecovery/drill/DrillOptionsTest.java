package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.drill.DrillOptions.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class DrillOptionsTest {

  @Test
  void parse_nothing_givesTheDefaults() {
    DrillOptions options = DrillOptions.parse(List.of());

    assertThat(options)
        .isEqualTo(
            new DrillOptions(
                DrillPlatforms.named("systemd"),
                "3.7.4",
                Source.SNAPSHOT,
                null,
                null,
                false,
                null,
                5_000,
                false,
                false,
                KillOptions.NOWHERE,
                null));
  }

  @Test
  void parse_everyOption_isTaken() {
    DrillOptions options =
        parse(
            "--platform kubeadm --etcd 3.5.35 --from own-data --report /tmp/r --keep --objects 7 --quiet");

    assertThat(options.platform()).hasToString("kubeadm");
    assertThat(options.etcd()).isEqualTo("3.5.35");
    assertThat(options.source()).isEqualTo(Source.OWN_DATA);
    assertThat(options.report()).hasToString("/tmp/r");
    assertThat(options.keep()).isTrue();
    assertThat(options.objects()).isEqualTo(7);
    assertThat(options.quiet()).isTrue();
  }

  @Test
  void parse_openShift41_takesScriptsAndHasAnEtcdOfItsOwn(@TempDir Path folder) throws IOException {
    Files.createDirectory(folder.resolve("bin"));
    DrillOptions options =
        DrillOptions.parse(List.of("--scripts", folder.toString(), "--platform", "openshift41"));

    assertThat(options.platform()).hasToString("openshift41");
    assertThat(options.etcd()).isEqualTo("3.4.23");
    assertThat(options.scripts()).isEqualTo(folder);
    assertThatThrownBy(() -> DrillOptions.parse(List.of("--scripts", folder.toString())))
        .hasMessageContaining("openshift41");
  }

  @Test
  void parse_scriptsOfAnotherPlatform_saysWhatTheFolderLacks(@TempDir Path folder)
      throws IOException {
    Files.createFile(folder.resolve("cluster-restore.sh"));
    List<String> scripts = List.of("--scripts", folder.toString(), "--platform");

    assertThat(DrillOptions.parse(with(scripts, "openshift412")).scripts()).isEqualTo(folder);
    assertThatThrownBy(() -> DrillOptions.parse(with(scripts, "openshift41")))
        .hasMessageContaining("needs a folder that has bin");
  }

  @ParameterizedTest
  @CsvSource({
    "--from own-data, takes only",
    "--processes, takes only",
    "--platform openshift4, needs --platform"
  })
  void parse_practiceWithAnOptionThatItCannotFollow_saysSo(String option, String said) {
    assertThatThrownBy(() -> parse(option + " --practice"))
        .hasMessageContaining("--practice " + said);
  }

  private static List<String> with(List<String> options, String value) {
    return Stream.concat(options.stream(), Stream.of(value)).toList();
  }

  @Test
  void parse_begunByJarsWithoutADrill_isRefusedBeforeALabBoots(@TempDir Path folder)
      throws IOException {
    writeJar(folder.resolve("recovery-examples.jar"), "io/clusterrecovery/examples/Other.class");

    assertThatThrownBy(
            () -> DrillOptions.parse(List.of("--begun-by", folder.toString(), "--kill-at", "all")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("bin/released-jars RELEASE");
  }

  private static void writeJar(Path file, String entry) throws IOException {
    try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(file))) {
      jar.putNextEntry(new ZipEntry(entry));
    }
  }

  @Test
  void parse_begunByAnEarlierRelease_isTheFolderOfItsJars(@TempDir Path folder) throws IOException {
    writeJar(
        folder.resolve("recovery-drill.jar"), "io/clusterrecovery/drill/RecoveryProcess.class");
    List<String> options = List.of("--begun-by", folder.toString(), "--kill-at", "all");

    assertThat(DrillOptions.parse(options).begunBy()).isEqualTo(folder);
    assertThatThrownBy(() -> DrillOptions.parse(options.subList(0, 2)))
        .hasMessageContaining("--kill-at");
  }

  @Test
  void parse_killAtSeveralPoints_isOneDrill() {
    List<KillPoint> points = KillPoints.of(DrillPlatforms.named("systemd"));
    assertThat(
            DrillOptions.parse(
                    List.of("--kill-at", points.get(0) + "", "--kill-at", points.get(9) + ""))
                .drillsToKill())
        .containsExactly(List.of(points.get(0), points.get(9)));
  }

  @ParameterizedTest
  @MethodSource("io.clusterrecovery.drill.DrillPlatforms#all")
  void parse_killAtAllInParts_takesEachPointOnce(ListedPlatform platform) {
    List<List<KillPoint>> drills = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      drills.addAll(
          parse(
                  "--platform %s --kill-at all --shard %s/3 --continue /tmp/points"
                      .formatted(platform.name(), i))
              .drillsToKill());
    }
    assertThat(drills)
        .containsExactlyInAnyOrderElementsOf(
            KillPoints.of(platform).stream().map(List::of).toList())
        .doesNotHaveDuplicates();
  }

  @Test
  void parse_killAtAllWithSeveralPerDrill_keepsPointsOfOneDrillFarFromEachOther() {
    List<KillPoint> points = KillPoints.of(DrillPlatforms.named("systemd"));
    int third = (points.size() + 2) / 3;
    List<List<KillPoint>> drills = parse("--kill-at all --per-drill " + third).drillsToKill();

    assertThat(drills)
        .hasSize(3)
        .allSatisfy(drill -> assertThat(drill).hasSizeBetween(third - 1, third));
    assertThat(drills.get(1)).startsWith(points.get(1), points.get(4));
    assertThat(drills.stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(points);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--platform other",
        "--etcd 3.3.10",
        "--platform kubeadm --etcd 3.4.23",
        "--from nothing",
        "--kill-at nowhere",
        "--kill-at before:nothing",
        "--kill-at all --keep",
        "--kill-at all --kill-at after:restore-quorum/restore/stop",
        "--kill-at all --shard 3/2",
        "--kill-at all --shard 0/2",
        "--shard 1/2",
        "--per-drill 5",
        "--kill-at all --per-drill 0",
        "--continue /tmp/points",
        "--begun-by /tmp/there-is-none --kill-at all",
        "--platform openshift41 --from own-data",
        "--platform openshift41 --etcd 3.6.16",
        "--platform openshift41 --scripts /tmp/there-is-none",
        "--objects 0",
        "--objects 100001",
        "--objects many",
        "--objects",
        "--report --keep",
        "--stop",
        "--what"
      })
  void parse_wrong_saysWhatIsWrong(String line) {
    assertThatThrownBy(() -> parse(line))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageMatching(
            ".*(platform|objects|value|option|source|kubeadm|point|kill-at|shard|part|folder).*");
  }

  private static DrillOptions parse(String line) {
    return DrillOptions.parse(List.of(line.split(" ", -1)));
  }
}
