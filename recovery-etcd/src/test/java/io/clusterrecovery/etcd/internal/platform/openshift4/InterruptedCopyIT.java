package io.clusterrecovery.etcd.internal.platform.openshift4;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.EtcdLab;
import io.clusterrecovery.etcd.internal.host.CopyLock;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.etcd.internal.platform.DataUndo;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.machine.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The SDK loses its connection while a host copies etcd's data, and the copy goes on. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InterruptedCopyIT {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** On another file system than the copy, as on a master with a disk for etcd. */
  private static final String DATA = "/run/etcd-disk";

  private static final String SLOW_DISK =
      """
      sync() { : > /root/copied; timeout 120 sh -c 'until [ -e /root/go ]; do sleep 0.05; done'; }
      trap ': > /root/ended' EXIT
      """;

  private static final String HALF_A_COPY =
      """
      cp() { mkdir "$3"; echo half > "$3/db"; exit 1; }
      """;

  private EtcdLab lab;
  private LabHost host;
  private SshHost ssh;

  @BeforeAll
  void boot() {
    lab = EtcdLab.of("a");
    host = lab.lab.host("a");
    ssh = lab.ssh(host);
  }

  @AfterAll
  void stop() {
    ssh.close();
    lab.close();
  }

  @BeforeEach
  void makeData() {
    host.script(
            """
            cd /root && rm -rf copied go ended kept-1
            mkdir -p %1$s/member && echo whole > %1$s/member/db
            """
                .formatted(DATA))
        .orThrow();
  }

  @Test
  void resume_moveToAnotherDiskStillRuns_keepsTheWholeData() {
    assertThat(keptAfterResuming(OpenShift4HostScripts.MOVE_DATA, "/root/kept-1"))
        .isEqualTo("whole");
  }

  @Test
  void resume_copyOfOwnDataStillRuns_keepsTheWholeData() {
    assertThat(keptAfterResuming(DataDirectoryScripts.COPY_ASIDE, "/root/kept")).isEqualTo("whole");
  }

  @Test
  void rollback_copyStillRuns_isRefusedUntilItsAdviceIsFollowed() {
    interrupt(OpenShift4HostScripts.MOVE_DATA, "/root/kept-1");

    List<Refusal> refusals = rollbackRefusals();
    host.run("touch", "/root/go").orThrow();

    assertThat(refusals).extracting(Refusal::code).containsExactly(Code.STILL_RUNNING);
    host.script(refusals.get(0).next().split("'", -1)[1]).orThrow();
    assertThat(rollbackRefusals()).isEmpty();
  }

  private String keptAfterResuming(String script, String to) {
    interrupt(script, to);
    CompletableFuture<?> resumed = start(ssh, HALF_A_COPY + script, to);
    Await.until(
        "the second script waits, or has ended",
        LIMIT,
        () -> resumed.isDone() || host.script("[ $(pgrep -cx flock) = 2 ]").ok());
    host.run("touch", "/root/go").orThrow();
    awaitFile("/root/ended");
    assertThat(resumed).succeedsWithin(LIMIT);
    return host.run("cat", "/root/kept-1/member/db").orThrow().strip();
  }

  /** Leaves a script behind that has copied all, and waits for the disk. */
  private void interrupt(String script, String to) {
    CompletableFuture<?> first;
    try (SshHost lost = lab.ssh(host)) {
      first = start(lost, SLOW_DISK + script, to);
      awaitFile("/root/copied");
    }
    assertThat(first).failsWithin(LIMIT);
  }

  private static CompletableFuture<?> start(SshHost on, String script, String to) {
    return Concurrently.start(() -> {
      CopyLock.run(on, "copying etcd's data", script, DATA, to);
      return true;
    });
  }

  private void awaitFile(String file) {
    Await.until(file + " is there", LIMIT, () -> host.run("test", "-e", file).ok());
  }

  private List<Refusal> rollbackRefusals() {
    Plan.Builder plan = Plan.of("roll back", "a");
    DataUndo.of(ssh, DATA, new RunId("20260101-000000-1"), plan);
    return plan.build().refusals();
  }
}
