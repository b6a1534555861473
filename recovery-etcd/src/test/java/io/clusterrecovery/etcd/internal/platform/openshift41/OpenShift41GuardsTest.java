package io.clusterrecovery.etcd.internal.platform.openshift41;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Command;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Secret;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.internal.etcdfiles.BoltBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenShift41GuardsTest {
  private static final URI PEER = URI.create("https://etcd-0.lab.test:2380");

  private final FakeHost host =
      FakeHost.named("m0").file("/etc/kubernetes/manifests/etcd-member.yaml", "kind: Pod");
  private final RunContext run =
      RunContext.builder().clock(new FakeClock()).deadline(Duration.ofSeconds(3)).build();
  private final Plan.Builder plan = Plan.of("restore", "m0");

  OpenShift41GuardsTest() {
    host.on("");
    host.on("openshift-recovery-tools").prints(OpenShift41Seen.good().text());
    host.on("sh state=kubelet")
        .prints(PrintedInventory.of("ActiveState=active", "state=kubelet", "processes="));
    showProcess("sshd");
  }

  @Test
  void restore_gateDoesNotOpen_startsNoScript(@TempDir Path folder) throws Exception {
    Snapshot snapshot =
        Snapshot.inspect(
            Files.write(
                folder.resolve("s.db"),
                BoltBytes.withTrailer(new EtcdBytes().put(1, "/a", "x").done())));
    RestoreMethod.Gate gate = mock(RestoreMethod.Gate.class);
    doThrow(new IllegalStateException("quorum is there")).when(gate).pass(any(), any());
    OpenShift41Proxy none = new OpenShift41Proxy(OpenShift41Proxy.ofKubelet(Map.of()), "", "");
    var restore =
        OpenShift41Restore.prepare(
            new RestoreMethod.Order(host, snapshot, "etcd-member-master-0", PEER, "token", 0, gate),
            facts -> none,
            Duration.ofMinutes(1),
            run,
            plan);

    assertThatThrownBy(() -> restore.carryOut(run)).hasMessage("quorum is there");

    assertThat(host.texts()).noneMatch(text -> text.contains(OpenShift41HostScripts.RUN));
  }

  @Test
  void fence_podStaysReady_fails() {
    host.on("stop-pods.sh").prints("c0ffee\n");

    assertThatThrownBy(() -> OpenShift41Fence.prepare(host, run, plan).accept(run))
        .hasMessageContaining("still runs");
  }

  @Test
  void fence_etcdOutlivesItsPod_fails() {
    showProcess("etcd");

    assertThatThrownBy(() -> OpenShift41Fence.prepare(host, run, plan).accept(run))
        .hasMessageContaining("still runs");
  }

  @Test
  void clear_etcdKeepsRunning_movesNoData() {
    showProcess("etcd");

    assertThatThrownBy(pod()::clear).hasMessageContaining("etcd still runs");

    assertThat(host.commands()).extracting(HostScripts::nameOf).doesNotContain("move-aside.sh");
  }

  @Test
  void add_survivorsEtcdIsNotReached_changesNothingOnTheHost() {
    host.on("10.0.0.3 2379").fails(1, "refused");

    assertThatThrownBy(join()::add).hasMessageContaining("cannot reach etcd");

    assertThat(host.texts()).allMatch(text -> text.contains("/dev/tcp/"));
  }

  @Test
  void undo_scriptWasNeverStarted_leavesTheHostAlone() {
    join().undo();

    assertThat(host.commands()).isEmpty();
  }

  @Test
  void add_scriptOfAnEarlierAttemptRuns_onlyWaitsForIt() {
    host.on("earlier-script").hangs();
    host.start("etcd-member-recover-m0", Command.of("earlier-script"));

    assertThatThrownBy(join()::add)
        .isInstanceOf(TimedOutException.class)
        .hasMessageContainingAll("no output", "Check the kubelet");

    assertThat(host.texts()).containsExactly("earlier-script");
  }

  @ParameterizedTest
  @CsvSource({"59, false", "60, true"})
  void follow_scriptWaitsForEtcdToStop_endsEtcdOnlyAfterAMinute(int seconds, boolean ends) {
    FakeClock clock = new FakeClock();
    RunContext slow =
        RunContext.builder()
            .clock(clock)
            .listener(line -> clock.advance(Duration.ofSeconds(seconds)))
            .build();
    host.on("the-script").prints("Waiting for etcd-member to stop\n".repeat(2));
    RestoreScriptJob job = RestoreScriptJob.of(host, slow.runId(), Duration.ofMinutes(5));
    job.start(Command.of("the-script"));
    AtomicBoolean ended = new AtomicBoolean();

    job.follow(() -> ended.set(true), slow);

    assertThat(ended.get()).isEqualTo(ends);
  }

  private MemberRecoverStart join() {
    return new MemberRecoverStart(
        pod(),
        new MemberRecoverOrder(
            mock(SignerSettings.class), "10.0.0.3", Secret.of(""), Duration.ofMillis(1)));
  }

  private MemberPodStart pod() {
    MemberRecoverHost seen = mock(MemberRecoverHost.class);
    when(seen.joining())
        .thenReturn(
            new MemberStarter.JoiningMember(
                "m0", PEER, host, MemberStarter.Stage.NEW, "c", List.of()));
    return new MemberPodStart(seen, RestorePaths.of("/var/lib/etcd", "/var/r", true), run);
  }

  private void showProcess(String command) {
    host.on("sh processes=")
        .prints(PrintedInventory.of(PrintedInventory.process(command), "processes="));
  }
}
