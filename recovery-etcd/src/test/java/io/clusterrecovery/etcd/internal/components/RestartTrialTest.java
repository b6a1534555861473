package io.clusterrecovery.etcd.internal.components;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartTrialTest {
  @Test
  void findObstacles_fileOfARunningProgramIsGone_namesItUntilItIsBack() {
    PrintedMaster master = new PrintedMaster();
    master.pod("kube-apiserver", "--client-ca-file=/pki/ca.crt");

    assertThat(RestartTrial.of(master.host, Optional.empty()).obstacles())
        .singleElement()
        .asString()
        .contains("kube-apiserver on m0 would not start again", "Put /srv/pki/ca.crt back");

    master.things.put("/srv/pki/ca.crt", "10 1 regular file");
    assertThat(RestartTrial.of(master.host, Optional.empty()).obstacles()).isEmpty();
  }

  @Test
  void of_manifestDiffersFromTheProcess_namesTheFlagWithoutItsValue() {
    PrintedMaster master = new PrintedMaster();
    master.pod("etcd", "--discovery-password=hidden");

    StartTrial tried = RestartTrial.of(master.host, Optional.empty()).etcd();

    assertThat(tried.obstacles()).isEmpty();
    assertThat(tried.unproven())
        .singleElement()
        .asString()
        .contains("--discovery-password")
        .doesNotContain("hidden");
    assertThat(master.host.commands())
        .noneMatch(command -> command.arguments().toString().contains("hidden"));
  }

  @Test
  void of_onlyTheFirstStartsFlagsDiffer_findsNothing() {
    PrintedMaster master = new PrintedMaster();
    master.pod("etcd", "--initial-cluster-state=new");

    assertThat(RestartTrial.of(master.host, Optional.empty())).isEqualTo(RestartTrial.NONE);
  }

  @ParameterizedTest
  @CsvSource({"60, 1", "2, 0"})
  void ofPod_kubeletHasMetAWrongFlag_refusesUntilTheManifestChanges(int changed, int refusals) {
    PrintedMaster master = new PrintedMaster();
    master.ages.remove("etcd");
    master.runs.put(
        "etcd",
        "changed=%s\n".formatted(PrintedMaster.NOW - changed)
            + PrintedMaster.run(
                "etcd", 3, 20, "FinishedAt:9 ExitCode:2", "flag provided but not defined: -x"));
    PodManifest manifest =
        PodManifest.parse(master.manifests.getOrDefault("etcd", "")).orElseThrow();

    assertThat(
            StartTrial.ofPod(
                    master.host, HostInventory.readPrograms(master.host), manifest, "/aside")
                .obstacles())
        .hasSize(refusals);
  }
}
