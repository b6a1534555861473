package io.clusterrecovery.etcd.internal.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Service;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Unseen;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdServerListTest {
  private static final String ALL =
      "https://10.0.0.10:2379,https://10.0.0.11:2379,https://10.0.0.12:2379";

  private final RecordingHost host = new RecordingHost("master-0");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--etcd-servers=" + ALL + "| m1, m2",
        "--etcd-servers " + ALL + "| m1, m2",
        "--etcd-servers=https://10.0.0.11:2379 --etcd-servers=https://10.0.0.10:2379 | m1",
        "--etcd-servers=10.0.0.12:2379 | m2",
        "--etcd-servers=https://etcd-2.example.com:2379 | m2",
        "--etcd-servers-overrides=/events#https://10.0.0.10:2379;https://10.0.0.11:2379 | m1",
        "--etcd-servers-overrides=/events#https://10.0.0.11:2383 | ''",
        "--etcd-servers=https://10.0.0.10:2379,https://10.0.0.110:2379 | ''",
        "--etcd-servers=https://127.0.0.1:2379 | ''"
      })
  void judge_runningProcess_namesTheLostMembersThatItLists(String flags, String names) {
    runningApiServer("--v=2 " + flags)
        .prints("ahosts etcd-2.example.com", "10.0.0.12  STREAM etcd-2\n");

    assertThat(judged().warnings().stream().map(w -> w.replaceAll(".*servers: |\\. If.*", "")))
        .isEqualTo(names.isEmpty() ? List.of() : List.of(names));
  }

  @Test
  void judge_stoppedUnitWithAnEnvironmentFile_warnsAndLeavesTasks() {
    host.prints(
            "show kube-apiserver",
            """
            LoadState=loaded
            ActiveState=failed
            ExecStart={ path=/k ; argv[]=/usr/bin/kube-apiserver $KUBE_ETCD ; ignore_errors=no }
            EnvironmentFiles=/etc/kubernetes/apiserver (ignore_errors=no)
            """)
        .holds("/etc/kubernetes/apiserver", "KUBE_ETCD=\"--etcd-servers=" + ALL + "\"\n");

    assertThat(judged().warnings()).singleElement().asString().contains("master-0", "m1, m2");
    assertThat(judged().remaining())
        .satisfiesExactly(task ->
            assertThat(task)
                .startsWith("Remove https://10.0.0.11:2379, https://10.0.0.12:2379 from"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[kube-apiserver, '--etcd-servers=%s']",
        "[/bin/sh, -c, 'exec kube-apiserver --etcd-servers=%s > /var/log/api.log']"
      })
  void judge_staticPodThatDoesNotRun_warns(String command) {
    String path = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    host.holds(
        path, "kind: Pod\nspec: {containers: [{command: %s}]}".formatted(command.formatted(ALL)));

    assertThat(judged().warnings()).singleElement().asString().contains("m1, m2");
  }

  @Test
  void judge_hostWithoutAnApiServer_saysNothing() {
    assertThat(judged().facts()).isEmpty();
  }

  @Test
  void judge_newMasterAtOneAddress_leavesOnlyTheOtherUrl() {
    runningApiServer("--etcd-servers=" + ALL);

    Plan plan = OpenTasks.without(judged(), TaskSubject.address("10.0.0.11")::equals);

    assertThat(plan.warnings()).singleElement().asString().contains("servers: m2.");
    assertThat(plan.remaining())
        .singleElement()
        .asString()
        .startsWith("Remove https://10.0.0.12:2379 from");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 124, 137})
  void judge_resolverIsDown_saysThatItCannotTell(int status) {
    runningApiServer("--etcd-servers=https://etcd-2.example.com:2379")
        .fails("ahosts etcd-2.example.com", status);

    assertThat(judged().all(Unseen.class))
        .map(Unseen::why)
        .singleElement()
        .asString()
        .contains("etcd-2.example.com", "old cluster");
  }

  @Test
  void judge_platformReusesTheNames_warnsWithoutATask() {
    runningApiServer("--etcd-servers=https://etcd-2.example.com:2379")
        .prints("ahosts etcd-2.example.com", "10.0.0.12  STREAM etcd-2\n");

    Plan plan = judged(Optional.of(new OpenShift41Service()));

    assertThat(plan.warnings()).singleElement().asString().contains("servers: m2.");
    assertThat(plan.remaining()).isEmpty();
  }

  private RecordingHost runningApiServer(String flags) {
    return host.prints(
        PrintedInventory.PROCESSES, PrintedInventory.process("/usr/bin/kube-apiserver " + flags));
  }

  private Plan judged() {
    return judged(Optional.empty());
  }

  private Plan judged(Optional<EtcdService> service) {
    Plan.Builder plan = Plan.of("restore quorum", "master-0");
    EtcdServerList.judge(
        host, HostInventory.readPrograms(host), List.of(member(1), member(2)), service, plan);
    return plan.build();
  }

  private static EtcdMember member(int number) {
    String url = "https://10.0.0.1" + number;
    return new EtcdMember(
        "a" + number,
        "m" + number,
        List.of(URI.create(url + ":2380")),
        List.of(URI.create(url + ":2379")),
        EtcdMember.Role.VOTER);
  }
}
