package io.clusterrecovery.etcd.internal.platform.openshift41;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.etcd.FolderHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts when they run a second time, or meet files that the plan has not seen. */
class OpenShift41HostScriptsTest {
  private static final String MANIFEST = "/etc/kubernetes/manifests/etcd-member.yaml";
  private static final String ASSETS = "/home/core/assets";
  private static final String RUN = "/var/lib/cluster-recovery/r";
  private static final String OLD = RUN + "/etcd-data-1";

  private final FolderHost host;

  OpenShift41HostScriptsTest(@TempDir Path folder) {
    host = new FolderHost(folder).file(MANIFEST, "present");
  }

  @Test
  void putBack_manifestIsThereAgain_keepsIt() {
    host.file(ASSETS + "/manifests-stopped/etcd-member.yaml", "earlier");

    OpenShift41HostScripts.putBack(host.remote(), List.of("etcd-member.yaml"));

    assertThat(host.path(MANIFEST)).hasContent("present");
  }

  @Test
  void noteManifests_repeatedAfterTheyWereMoved_keepsTheFirstList() throws IOException {
    host.sh(OpenShift41HostScripts.NOTE_MANIFESTS, RUN + "/before");
    Files.delete(host.path(MANIFEST));

    host.sh(OpenShift41HostScripts.NOTE_MANIFESTS, RUN + "/before");

    assertThat(host.path(RUN + "/before")).content().contains("etcd-member.yaml");
  }

  @Test
  void takeCopyIn_scriptHasMadeASecondCopy_keepsTheFirst() {
    takeCopyIn("first");
    takeCopyIn("second");

    assertThat(host.path(OLD + "/member/db")).hasContent("first");
  }

  @Test
  void moveOldBack_etcdHasJustMadeItsFolder_leavesTheOldDataAside() {
    takeCopyIn("old");
    host.folder("/var/lib/etcd/member");

    CommandResult result = host.sh(OpenShift41HostScripts.MOVE_OLD_BACK, OLD);

    assertThat(host.path(OLD + "/member/db")).hasContent("old");
    assertThat(result.err()).contains("other data came in between");
  }

  @Test
  void archiveAssets_repeated_keepsBothArchives() {
    for (String content : List.of("first", "second")) {
      host.file(ASSETS + "/file", content);
      OpenShift41HostScripts.archiveAssets(host.remote(), RUN + "/assets");
    }

    assertThat(host.path(RUN + "/assets-1/file")).hasContent("first");
    assertThat(host.path(RUN + "/assets-2/file")).hasContent("second");
  }

  @Test
  void endEtcd_podStaysReady_fails() {
    assertThat(host.sh(OpenShift41HostScripts.END_ETCD).succeeded()).isTrue();

    host.program("crictl", "echo c0ffee");

    assertThat(host.sh(OpenShift41HostScripts.END_ETCD).succeeded()).isFalse();
  }

  @Test
  void stopAll_containerCannotBeStopped_fails() {
    assertThat(host.sh(OpenShift41HostScripts.STOP_ALL).succeeded()).isTrue();

    host.program("crictl", "[ $1 = ps ] && echo c0ffee");

    assertThat(host.sh(OpenShift41HostScripts.STOP_ALL).succeeded()).isFalse();
  }

  @Test
  void manifestsAside_nameIsTaken_keepsTheEarlierFile() {
    host.file(RUN + "/etcd-member.yaml", "earlier");

    host.sh(OpenShift41HostScripts.MANIFESTS_ASIDE, RUN);

    assertThat(host.path(RUN + "/etcd-member.yaml")).hasContent("earlier");
  }

  @Test
  void manifestsBack_manifestIsThereAgain_keepsIt() {
    host.file(RUN + "/etcd-member.yaml", "earlier");

    host.sh(OpenShift41HostScripts.MANIFESTS_BACK, RUN);

    assertThat(host.path(MANIFEST)).hasContent("present");
  }

  @Test
  void stopEtcd_afterAJoinHasEditedTheManifest_keepsTheOriginal() {
    host.file(ASSETS + "/backup/etcd-member.yaml", "original");

    MemberRecoverScripts.stopEtcd(host.remote());

    assertThat(host.path(ASSETS + "/backup/etcd-member.yaml")).hasContent("original");
  }

  @Test
  void startEtcd_withoutCertificates_placesNoManifest() {
    host.folder(ASSETS + "/tmp");
    MemberRecoverScripts.stopEtcd(host.remote());

    assertThatThrownBy(() -> MemberRecoverScripts.startEtcd(host.remote()))
        .hasMessageContaining("certificates of the new member are missing");

    assertThat(host.path(MANIFEST)).doesNotExist();
  }

  private void takeCopyIn(String content) {
    host.file(ASSETS + "/backup/etcd/member/db", content);
    OpenShift41HostScripts.takeCopyIn(host.remote(), RUN);
  }

  @Test
  void stop_runtimeDoesNotAnswer_fails() {
    host.program("crictl", "exit 1");

    assertThat(host.sh(OpenShift41HostScripts.STOP_ALL).succeeded()).isFalse();
    assertThat(host.sh(OpenShift41HostScripts.END_ETCD).succeeded()).isFalse();
  }
}
