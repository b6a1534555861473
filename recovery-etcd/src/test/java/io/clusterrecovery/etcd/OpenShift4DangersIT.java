package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.memberdata.OpenShift4Survivor;
import io.clusterrecovery.testkit.OpenShift4Layout;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Provokes what harms a cluster that is restored by OpenShift's scripts alone.
 *
 * <table>
 * <caption>Where each danger is provoked</caption>
 * <tr><th>danger</th><th>test</th></tr>
 * <tr><td>The pod of {@code quorum-restore.sh} throws members out when it starts again.</td>
 *     <td>{@link #restart_afterOwnData_keepsAMemberThatJoined}</td></tr>
 * <tr><td>The pod of {@code cluster-restore.sh} does not start again.</td>
 *     <td>{@link #restart_afterABackup_servesItsContent}</td></tr>
 * <tr><td>A folder {@code member-removed-archive-…} makes {@code cluster-restore.sh} fail.</td>
 *     <td>{@link OpenShift4ScriptsIT}</td></tr>
 * <tr><td>Revisions go back, and caches keep what is gone.</td>
 *     <td>{@link #restore_secondTime_leavesNothingNewerInCaches}</td></tr>
 * <tr><td>Lost masters that boot go on as the old cluster.</td>
 *     <td>{@link #boot_fencedMaster_startsAllButEtcd}</td></tr>
 * <tr><td>A backup without a manifest leaves 4.12 to 4.17 without an API server.</td>
 *     <td>{@code BackupFilesTest}</td></tr>
 * </table>
 */
// Takes about 220 s: a master is restored three times and booted once.
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class OpenShift4DangersIT {
  private OpenShift4Survivor survivor;
  private Path snapshot = Path.of("unset");

  @BeforeAll
  void makeCluster(@TempDir Path folder) throws Exception {
    survivor = OpenShift4Survivor.start(OpenShift4Layout.FROM_4_18, folder);
    survivor.objects().create("before");
    snapshot = survivor.backup();
  }

  @AfterAll
  void stop() {
    survivor.close();
  }

  @Test
  @Order(1)
  void restart_afterOwnData_keepsAMemberThatJoined() throws Exception {
    survivor.loseQuorum();
    settings().fromOwnData().build().restore();
    String url = "--peer-urls=https://10.0.0.9:2380";
    String added = survivor.etcdctl("member", "add", "joins", "--learner", url);

    survivor.restartEtcd();

    assertThat(survivor.etcdctl("member", "list").lines()).hasSize(2);
    survivor.etcdctl("member", "remove", added.replaceAll("(?s)^Member +([0-9a-f]+) .*", "$1"));
  }

  @Test
  @Order(2)
  void restart_afterABackup_servesItsContent() throws Exception {
    survivor.loseQuorum();
    settings().fromSnapshot(snapshot).acceptLossOfNewerData().build().restore();

    survivor.restartEtcd();

    survivor.objects().awaitNames("before");
  }

  @Test
  @Order(3)
  void restore_secondTime_leavesNothingNewerInCaches() throws Exception {
    survivor.objects().create("later");
    survivor.objects().awaitCached("before", "later");
    long seen = survivor.revision();
    survivor.loseQuorum();
    QuorumRestorer restorer = settings().fromSnapshot(snapshot).acceptLossOfNewerData().build();
    assertThat(restorer.plan().warnings()).anyMatch(warning -> warning.contains("bump revisions"));

    restorer.restore();

    assertThat(survivor.revision()).as("revision, which was %d before", seen).isLessThan(seen);
    survivor.objects().awaitCached("before");
  }

  /** With two of them, what etcd starts here would be the old cluster's majority. */
  @Test
  @Order(4)
  void boot_fencedMaster_startsAllButEtcd() {
    RunContext run = RunContext.standalone();
    Plan.Builder plan = Plan.of("fence", survivor.host().name());
    Consumer<RunContext> fence = OpenShift4.scripts().prepareFence(survivor.ssh(), run, plan);
    fence.accept(run);

    survivor.host().powerOff();
    survivor.host().boot();

    survivor.awaitOther("kube-apiserver", survivor.awaitOther("kube-apiserver", ""));
    assertThat(survivor.containers("etcd")).isEmpty();
  }

  private QuorumRestorerBuilder settings() {
    return survivor.restorer(survivor.ssh(), OpenShift4.scripts());
  }
}
