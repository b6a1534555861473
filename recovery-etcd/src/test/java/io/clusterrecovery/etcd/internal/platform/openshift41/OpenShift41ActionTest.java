package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Action.ARCHIVE_ASSETS;
import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Action.END_ETCD;
import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Action.KEEP;
import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Action.PUT_MANIFESTS_BACK;
import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Action.PUT_RIGHT;
import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Action.RUN_SCRIPT;
import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Action.TAKE_COPY_IN;
import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Action.UPLOAD;
import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Seen.good;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Action.Script;
import io.clusterrecovery.etcd.internal.platform.openshift41.RestoreScriptOutput.Stage;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class OpenShift41ActionTest {

  @ParameterizedTest
  @MethodSource
  void left_fromWhatWasSeen_isWhatIsLeft(
      OpenShift41Seen seen, Script script, Stage stage, List<OpenShift41Action> actions) {
    assertThat(OpenShift41Action.left(seen.facts(), script, stage)).isEqualTo(actions);
  }

  static Stream<Arguments> left_fromWhatWasSeen_isWhatIsLeft() {
    return Stream.of(
        Arguments.of(good(), Script.NOT_STARTED, Stage.BEGUN, List.of(UPLOAD, RUN_SCRIPT, KEEP)),
        Arguments.of(
            good().with("assets=yes", "copy=yes", "leftover=old.yaml 9"),
            Script.NOT_STARTED,
            Stage.BEGUN,
            List.of(ARCHIVE_ASSETS, UPLOAD, RUN_SCRIPT, KEEP)),
        Arguments.of(
            halfRun(),
            Script.ENDED,
            Stage.RESTORING,
            List.of(
                PUT_MANIFESTS_BACK,
                TAKE_COPY_IN,
                ARCHIVE_ASSETS,
                END_ETCD,
                UPLOAD,
                RUN_SCRIPT,
                KEEP)),
        Arguments.of(
            halfRun().with("member=yes"),
            Script.ENDED,
            Stage.COPYING_DATA,
            List.of(PUT_MANIFESTS_BACK, ARCHIVE_ASSETS, END_ETCD, UPLOAD, RUN_SCRIPT, KEEP)),
        Arguments.of(
            halfRun().with("member=yes"),
            Script.ENDED,
            Stage.REMOVING_DATA,
            List.of(
                PUT_MANIFESTS_BACK,
                TAKE_COPY_IN,
                ARCHIVE_ASSETS,
                END_ETCD,
                UPLOAD,
                RUN_SCRIPT,
                KEEP)),
        Arguments.of(
            halfRun().with("kept=yes"),
            Script.ENDED,
            Stage.DOWNLOADING,
            List.of(PUT_MANIFESTS_BACK, ARCHIVE_ASSETS, END_ETCD, UPLOAD, RUN_SCRIPT, KEEP)),
        Arguments.of(good(), Script.RUNS, Stage.BEGUN, List.of(RUN_SCRIPT, KEEP)),
        Arguments.of(good(), Script.ENDED, Stage.STARTING_KUBELET, List.of(KEEP)),
        Arguments.of(good(), Script.ENDED, Stage.STARTING_PODS, List.of(PUT_RIGHT, KEEP)),
        Arguments.of(
            good().with("lacking=etcd-member.yaml"),
            Script.ENDED,
            Stage.STARTING_KUBELET,
            List.of(PUT_RIGHT, KEEP)),
        Arguments.of(
            good().without("kubelet=").with("kubelet=failed"),
            Script.ENDED,
            Stage.STARTING_KUBELET,
            List.of(PUT_RIGHT, KEEP)),
        Arguments.of(good().with("complete=yes"), Script.NOT_STARTED, Stage.BEGUN, List.of()));
  }

  @ParameterizedTest
  @EnumSource
  void isInPlace_scriptThatEnded_onlyOnceDataIsRestored(Stage stage) {
    assertThat(OpenShift41Action.isInPlace(good().facts(), Script.ENDED, stage))
        .isEqualTo(stage.compareTo(Stage.STARTING_PODS) >= 0);
  }

  @Test
  void toPutBack_halfRun_isWhatTheHostLacksButNeverTheGeneratorOfCertificates() {
    OpenShift41Facts half =
        good()
            .without("manifest=etcd")
            .with(
                "leftover=etcd-member.yaml 1",
                "leftover=kube-apiserver-pod.yaml 2",
                "leftover=etcd-generate-certs.yaml 3")
            .facts();
    assertThat(OpenShift41Action.toPutBack(half)).containsExactly("etcd-member.yaml");
  }

  private static OpenShift41Seen halfRun() {
    return OpenShift41Seen.stopped().without("member=").with("copy=yes");
  }
}
