package io.clusterrecovery.etcd.internal.hold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ControllerHoldTest {
  private static final String UNITS =
      """
      Id=kube-apiserver.service
      ActiveState=active
      ExecStart=

      Id=cluster-brain.service
      ActiveState=activating
      ExecStart={ path=/k ; argv[]=/usr/bin/kube-controller-manager --v=2 ; ignore_errors=no }

      Id=kube-scheduler.service
      ActiveState=inactive
      ExecStart=
      """;

  private final RecordingHost host = new RecordingHost("master-0").prints("--type=service", UNITS);

  @Test
  void describe_unitsAndPods_namesThoseThatRunAndWarnsOfNothing() {
    host.holds("/etc/kubernetes/manifests/kube-scheduler.yaml", "  name: kube-scheduler\r\n")
        .prints(PrintedInventory.PROCESSES, PrintedInventory.process("kube-apiserver"));

    Change change = described().changes().get(0);

    assertThat(change.what())
        .isEqualTo("stop cluster-brain, kube-scheduler, and keep other hosts from the API");
    assertThat(change.id()).isEqualTo("hold/controllers@master-0");
    assertThat(described().warnings()).isEmpty();
  }

  @Test
  void describe_hostWithoutIptables_saysWhatOtherHostsWillDo() {
    host.fails("unshare --net", 1)
        .prints(PrintedInventory.PROCESSES, PrintedInventory.process("kube-apiserver"));

    assertThat(described().warnings())
        .singleElement()
        .asString()
        .contains("master-0 can set a firewall rule neither with nft nor with iptables");
    assertThat(described().changes().get(0).what()).isEqualTo("stop cluster-brain");
  }

  @Test
  void describe_hostWithOnlyEtcd_warnsThatNothingIsHeld() {
    host.prints("--type=service", "");

    assertThat(described().warnings())
        .satisfiesExactly(
            warning -> assertThat(warning).contains("no controller manager or scheduler"),
            warning -> assertThat(warning).contains("no API server on master-0"));
    assertThat(described().changes().get(0).what()).endsWith("nothing is held");
  }

  @Test
  void describe_podsInTheHostsNetwork_namesAllButKubeProxy() {
    host.prints(PrintedInventory.PROCESSES, PrintedInventory.process("kube-apiserver"))
        .prints(
            "(host network)",
            "pod=kube-system/kube-proxy-7x2\npod=kube-system/aws-cloud-controller-manager-q4k\n");

    assertThat(described().warnings())
        .singleElement()
        .asString()
        .contains("master-0: kube-system/aws-cloud-controller-manager-q4k.");
  }

  /** The run that stopped them may have been killed. */
  @Test
  void describe_controllersThatWaitAlready_keepsThemInTheRecord() {
    host.holds(
        HeldControllers.RECORD,
        """
        {"run":"r","since":"2026-12-01T00:00:00Z","units":["kube-scheduler"],"folder":"/m",
         "manifests":["kcm.yaml"],"lost":[],"later":1}
        """);

    assertThat(described().changes().get(0).what())
        .isEqualTo("stop kube-scheduler, cluster-brain, kcm");
  }

  @Test
  void describe_earlierAttemptHasMovedManifestsAside_holdsThoseOfThisRun() {
    String runs = "/var/lib/cluster-recovery/";
    host.prints("--type=service", "")
        .holds(runs + "this/manifests/kube-scheduler.yaml", "  name: kube-scheduler\n")
        .holds(runs + "other/manifests/kcm.yaml", "  name: kube-controller-manager\n");

    assertThat(described().changes().get(0).what()).isEqualTo("stop kube-scheduler");
  }

  @Test
  void release_nothingWaits_changesNothing() {
    assertThat(release(host).plan().satisfied()).isTrue();
  }

  @Test
  void release_damagedRecord_saysHowToGoOnWithoutIt() {
    host.holds(HeldControllers.RECORD, "{\"run\":");

    Plan refused = release(host).plan();

    assertThat(refused.refusals())
        .singleElement()
        .satisfies(r -> assertThat(r.code()).isEqualTo(Code.FILE_UNREADABLE))
        .satisfies(r -> assertThat(r.next()).contains("/held", "delete that file"));
    assertThat(release(new RecordingHost("master-0")).plan().refusals()).isEmpty();
  }

  @Test
  void release_controllersThatWait_showsWhatTheRestoredStateLacks() {
    host.holds(
        HeldControllers.RECORD,
        """
        {"run":"r","since":"2026-12-01T00:00:00Z","units":["kube-scheduler"],"folder":"/m",
         "manifests":[],"lost":["3 deployments","1 persistentvolume"]}
        """);

    Plan plan = release(host).plan();

    assertThat(plan.details()).contains("the restored state lacks: 3 deployments");
    assertThat(plan.changes()).extracting(Change::undo).containsExactly(Change.Undo.IMPOSSIBLE);
  }

  @Test
  void releasing_shownPlan_runs() {
    FakeClock clock = new FakeClock();
    host.holds(
            HeldControllers.RECORD,
            """
            {"run": "earlier", "since": "2026-11-23T00:00:00Z", "units": ["kube-scheduler"],
             "folder": "/etc/kubernetes/manifests", "manifests": [], "lost": ["created pods default/a"]}
            """)
        .prints(PrintedInventory.PROCESSES, PrintedInventory.process("kube-scheduler"));

    PlanContract.by(clock)
        .assertRuns(
            "PausableRestore.releasing()",
            () ->
                QuorumRestorer.on(host)
                    .etcd(new FakeEtcd(clock).cluster())
                    .member("one", FakeEtcd.peer("one"))
                    .method(SystemdEtcd.unit("etcd"))
                    .fromOwnData()
                    .build()
                    .releasing());
    PlanContract.by(clock)
        .assertRuns(
            "PausableRestore.releasing(Consumer)",
            () ->
                new ControllerReleases(
                    List.of(host), new FakeEtcd(clock).cluster(), Optional.of(run -> {}), false));
  }

  @Test
  void release_waitForWorkersFails_leavesTheApiOpenAndTheControllersHeld() {
    holdWithFirewall();
    RecoveryStep<Boolean> release =
        new ControllerReleases(
            List.of(host),
            new FakeEtcd(new FakeClock()).cluster(),
            Optional.of(run -> {
              throw run.failure(Code.NOT_CONFIRMED, "No.", "Resume.", null);
            }),
            false);

    assertThatThrownBy(() -> RunContext.standalone().carryOut(release))
        .isInstanceOfSatisfying(
            RecoveryException.class,
            stop ->
                assertThat(stop.changed())
                    .extracting(Change::id)
                    .containsExactly("open-api@" + host.name()));
  }

  @Test
  void release_declined_opensNothing() {
    holdWithFirewall();
    RunContext declining =
        RunContext.builder()
            .confirming((step, change) -> !change.id().startsWith("release/"))
            .build();

    assertThatThrownBy(() -> declining.carryOut(release(host)))
        .isInstanceOfSatisfying(
            RefusedException.class, stop -> assertThat(stop.code()).isEqualTo(Code.NOT_CONFIRMED));
    assertThat(release(host).plan().warnings()).singleElement().asString().contains("six minutes");
  }

  @Test
  void release_hazardHasHeldThem_needsConsent() {
    host.holds(
        HeldControllers.RECORD,
        """
        {"run":"r","since":"2026-12-01T00:00:00Z","units":[],"folder":"/m","manifests":[],"lost":[],
         "dangers":[{"kind":"DISK_IN_USE","subject":"pod a/b","words":"Two pods would write."}]}
        """);
    ControllerReleases release = release(host);

    assertThatThrownBy(() -> RunContext.standalone().carryOut(release))
        .isInstanceOfSatisfying(
            RefusedException.class,
            stop -> assertThat(stop.code()).isEqualTo(Code.HAZARD_NOT_ACCEPTED))
        .hasMessageContaining("releaseControllers()");
    assertThat(RunContext.standalone().carryOut(release, release.plan())).isTrue();
    assertThat(RunContext.builder().confirming((step, change) -> true).build().carryOut(release))
        .isTrue();
  }

  private void holdWithFirewall() {
    host.holds("/var/lib/cluster-recovery/api-door.sh", "port=6443")
        .holds(
            HeldControllers.RECORD,
            """
            {"run":"r","since":"2026-12-01T00:00:00Z","units":["kube-scheduler"],"folder":"/m","manifests":[],"lost":[]}
            """);
  }

  private static ControllerReleases release(RemoteHost on) {
    return new ControllerReleases(
        List.of(on), new FakeEtcd(new FakeClock()).cluster(), Optional.empty(), false);
  }

  private Plan described() {
    Plan.Builder plan = Plan.of("hold", "master-0");
    RunContext run = RunContext.builder().runId(new RunId("this")).build();
    ControllerHold.of(
            host,
            HostInventory.readPrograms(host),
            run,
            new ControllerHold.Reason(true, List.of(), false),
            List::of)
        .describe(plan);
    return plan.build();
  }
}
