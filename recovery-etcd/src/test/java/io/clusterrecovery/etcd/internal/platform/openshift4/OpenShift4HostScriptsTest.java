package io.clusterrecovery.etcd.internal.platform.openshift4;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.FolderHost;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts when they run a second time, or meet files that the plan has not seen. */
class OpenShift4HostScriptsTest {
  private static final String DATA = OpenShift4Files.DATA;
  private static final String RUN = "/var/lib/cluster-recovery/r";
  private static final String OLD = RUN + "/etcd-data-1";

  private final FolderHost host;

  OpenShift4HostScriptsTest(@TempDir Path folder) {
    host = new FolderHost(folder);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/member/db", "/none"})
  void moveData_repeatedAfterTheRestore_leavesTheRestoredData(String kept) {
    host.file(OLD + kept, "old").file(DATA + "/member/db", "restored");

    succeed(OpenShift4HostScripts.MOVE_DATA, DATA, OLD);

    assertThat(host.path(DATA + "/member/db")).hasContent("restored");
    assertThat(host.path(OLD + kept)).hasContent("old");
  }

  @Test
  void tidy_repeated_keepsTheEarlierLeftovers() {
    for (String content : List.of("first", "second")) {
      host.file(DATA + "/snapshot.db", content);
      succeed(OpenShift4HostScripts.TIDY, DATA, OpenShift4Files.BACKUP, RUN, "");
    }

    assertThat(host.path(RUN + "/leftovers-1/etcd/snapshot.db")).hasContent("first");
    assertThat(host.path(RUN + "/leftovers-2/etcd/snapshot.db")).hasContent("second");
  }

  @Test
  void moveBack_repeated_keepsTheOldRevision() {
    host.folder(DATA).file(OLD + "/member/db", "old").file(OLD + "/revision.json", "7");

    succeed(OpenShift4HostScripts.MOVE_BACK, DATA, OLD);
    succeed(OpenShift4HostScripts.MOVE_BACK, DATA, OLD);

    assertThat(host.path(DATA + "/member/db")).hasContent("old");
    assertThat(host.path(DATA + "/revision.json")).hasContent("7");
  }

  @Test
  void moveBack_etcdHasJustMadeItsFolder_leavesTheOldDataAside() {
    host.folder(DATA + "/member").file(OLD + "/member/db", "old");

    assertThat(host.sh(OpenShift4HostScripts.MOVE_BACK, DATA, OLD).err())
        .contains("other data came in between");

    assertThat(host.path(OLD + "/member/db")).hasContent("old");
  }

  @Test
  void clean_snapshotFromBeforeTheRun_stays() {
    host.file(OpenShift4Files.BACKUP + "/snapshot.db", "theirs");

    succeed(OpenShift4HostScripts.CLEAN, RUN);

    assertThat(host.path(OpenShift4Files.BACKUP + "/snapshot.db")).hasContent("theirs");
  }

  @Test
  void endFences_operatorHasInstalledAManifestSince_keepsIt() {
    host.file(RUN + "/fence-kubelet", "")
        .file(RUN + "/manifests/etcd-pod.yaml", "fenced")
        .file(RUN + "/manifests/kube-scheduler-pod.yaml", "fenced")
        .file("/etc/manifests/etcd-pod.yaml", "newer");

    succeed(HostScripts.load(MemberReset.class, "manifests-after-fence.sh"), "/etc/manifests");

    assertThat(host.path("/etc/manifests/etcd-pod.yaml")).hasContent("newer");
    assertThat(host.path("/etc/manifests/kube-scheduler-pod.yaml")).hasContent("fenced");
  }

  private void succeed(String script, String... arguments) {
    HostCommands.runScript(host.remote(), "the script", script, arguments);
  }
}
