package io.clusterrecovery.etcd.internal.platform.openshift4;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.RunHere;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenShift4RulesTest {
  private static final URI PEER = URI.create("https://10.0.0.4:2380");
  private static final String GOOD =
      """
      release=4.21
      script=cluster-restore.sh
      script=quorum-restore.sh
      NODE_m0_IP=10.0.0.4
      NODE_m0_ETCD_NAME=m0
      NODE_m0_ETCD_URL_HOST=10.0.0.4
      NODE_m1_IP=10.0.0.5
      NODE_m1_ETCD_NAME=m1
      NODE_m1_ETCD_URL_HOST=10.0.0.5
      address=192.168.0.4
      address=10.0.0.4
      """;

  private static OpenShift4Facts facts(String printed, String... containers) {
    OpenShift4Pod pod = new OpenShift4Pod(List.of(containers), Set.of());
    Optional<OpenShift4Pod> there = Optional.of(pod).filter(p -> !p.containers().isEmpty());
    return new OpenShift4Facts(new HostAnswers(printed), there, there);
  }

  @Test
  void refusals_masterAsItShouldBe_areNone() {
    OpenShift4Rules rules = new OpenShift4Rules("m0", facts(GOOD, "etcdctl", "etcd"));

    assertThat(rules.platformRefusals()).isEmpty();
    assertThat(rules.scriptRefusals(OpenShift4Source.OWN_DATA, "m0", PEER)).isEmpty();
    assertThat(rules.scriptRefusals(OpenShift4Source.BACKUP, "m0", PEER)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"4.12, false", "4.17.3, false", "4.18, true", "5.0, true", "5.1.2, true"})
  void platformRefusals_releaseFrom412_areNone(String version, boolean quorumRestore) {
    OpenShift4Facts facts =
        facts(GOOD.replace("release=4.21", "release=" + version), "etcdctl", "etcd");

    assertThat(new OpenShift4Rules("m0", facts).platformRefusals()).isEmpty();
    assertThat(facts.release().orElseThrow().hasQuorumRestore()).isEqualTo(quorumRestore);
  }

  @ParameterizedTest
  @CsvSource({"4.11, 4.11", "'', none", "3.18, 3.18"})
  void platformRefusals_otherRelease_areOne(String version, String shown) {
    String printed = GOOD.replace("release=4.21", "release=" + version);

    assertThat(new OpenShift4Rules("m0", facts(printed, "etcdctl", "etcd")).platformRefusals())
        .singleElement()
        .satisfies(refusal -> {
          assertThat(refusal.code()).isEqualTo(Code.ETCD_CONFIG_UNSUPPORTED);
          assertThat(refusal.found()).endsWith("is " + shown + ".");
        });
  }

  @Test
  void platformRefusals_etcdOutsideTheKubelet_nameTwoNodeClusters() {
    assertThat(new OpenShift4Rules("m0", facts(GOOD, "etcdctl", "etcd-metrics")).platformRefusals())
        .singleElement()
        .extracting(Refusal::found)
        .asString()
        .contains("two-node cluster with fencing");
  }

  @Test
  void platformRefusals_hostWithoutEtcd_areOne() {
    assertThat(new OpenShift4Rules("m0", facts(GOOD)).platformRefusals())
        .singleElement()
        .extracting(Refusal::found)
        .asString()
        .contains("no usual manifest of etcd");
  }

  @ParameterizedTest
  @CsvSource({
    "missing=podman, TOOL_MISSING, podman",
    "arbiter=yes, PLATFORM_UNSUPPORTED, is an arbiter",
    "running=yes, STILL_RUNNING, Somebody else",
    "other=yes, ETCD_CONFIG_UNSUPPORTED, without end"
  })
  void scriptRefusals_whatTheScriptDoesNotLookAt_nameIt(String seen, Code code, String found) {
    assertThat(scriptRefusals(GOOD + seen, "m0", PEER))
        .singleElement()
        .satisfies(refusal -> {
          assertThat(refusal.code()).isEqualTo(code);
          assertThat(refusal.found()).contains(found);
        });
  }

  @ParameterizedTest
  @CsvSource({"arbiter, true", "master, false"})
  void isArbiter_byTheLabelOfTheKubelet(String role, boolean arbiter, @TempDir Path run) {
    String programs =
        "systemctl() { echo --node-labels=node-role.kubernetes.io/%s; }; crictl() { :; }; podman() { :; }\n"
            .formatted(role);

    String printed = runFactsScript(programs, run);

    assertThat(facts(printed).isArbiter()).isEqualTo(arbiter);
  }

  @ParameterizedTest
  @CsvSource({"1, 0, ''", "3, 0, pgrep", "137, 0, pgrep", "1, 1, crictl"})
  void scriptRefusals_aLookFails_nameItsProgram(
      int pgrep, int crictl, String failed, @TempDir Path run) {
    String programs =
        "pgrep() { return %s; }; crictl() { return %s; }; podman() { :; }\n"
            .formatted(pgrep, crictl);
    String printed = runFactsScript(programs, run);

    assertThat(printed).contains("looked=yes");
    assertThat(scriptRefusals(GOOD + printed, "m0", PEER))
        .filteredOn(refusal -> refusal.code() == Code.COMMAND_FAILED)
        .hasSize(failed.isEmpty() ? 0 : 1)
        .allMatch(refusal -> refusal.found().startsWith(failed));
  }

  @Test
  void scriptRefusals_anotherMember_nameTheHostsOwn() {
    assertThat(scriptRefusals(GOOD, "m1", PEER))
        .singleElement()
        .satisfies(refusal -> {
          assertThat(refusal.code()).isEqualTo(Code.MEMBER_MISMATCH);
          assertThat(refusal.found()).contains("is member 'm0' with the peer URL " + PEER);
        });
    assertThat(scriptRefusals(GOOD, "m0", URI.create("https://m0.test:2380"))).hasSize(1);
    assertThat(scriptRefusals(GOOD.replace("address=10.0.0.4", ""), "m0", PEER)).hasSize(1);
  }

  @Test
  void scriptRefusals_masterWithoutTheScript_nameIt() {
    String printed = GOOD.replace("script=quorum-restore.sh", "");

    assertThat(scriptRefusals(printed, "m0", PEER))
        .singleElement()
        .extracting(Refusal::found)
        .asString()
        .endsWith("/usr/local/bin/quorum-restore.sh.");
  }

  private static List<Refusal> scriptRefusals(String printed, String name, URI url) {
    return new OpenShift4Rules("m0", facts(printed, "etcdctl", "etcd"))
        .scriptRefusals(OpenShift4Source.OWN_DATA, name, url);
  }

  private static String runFactsScript(String programs, Path run) {
    return RunHere.run(HostScripts.sh(programs + OpenShift4Facts.SCRIPT, run.toString())).out();
  }
}
