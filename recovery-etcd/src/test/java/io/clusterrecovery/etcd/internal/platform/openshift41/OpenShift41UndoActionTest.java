package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Seen.good;
import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Seen.stopped;
import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41UndoAction.MOVE_BACK;
import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41UndoAction.MOVE_OUT;
import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41UndoAction.START;
import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41UndoAction.STOP;
import static io.clusterrecovery.etcd.internal.platform.openshift41.RestoreScriptOutputTest.cut;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.RestoreMethod.Undo;
import io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Action.Script;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class OpenShift41UndoActionTest {
  private static final int COPYING = 15;
  private static final int REMOVING = 16;
  private static final int WHOLE = 24;

  @ParameterizedTest
  @MethodSource
  void left_fromWhatWasSeen_isWhatIsLeft(
      OpenShift41Seen seen, int told, Undo.Stage stage, List<OpenShift41UndoAction> actions) {
    RestoreScriptJob.Seen script = ended(told);
    assertThat(OpenShift41UndoAction.left(seen.facts(), script, true)).isEqualTo(actions);
    assertThat(OpenShift41UndoAction.stage(seen.facts(), script)).isEqualTo(stage);
  }

  static Stream<Arguments> left_fromWhatWasSeen_isWhatIsLeft() {
    return Stream.of(
        Arguments.of(good(), 0, Undo.Stage.NOT_MOVED, List.of()),
        Arguments.of(good(), 5, Undo.Stage.NOT_MOVED, List.of()),
        Arguments.of(stopped().with("copy=yes"), COPYING, Undo.Stage.NOT_MOVED, List.of(START)),
        Arguments.of(
            stopped().with("copy=yes"),
            REMOVING,
            Undo.Stage.RESTORED,
            List.of(STOP, MOVE_OUT, MOVE_BACK, START)),
        Arguments.of(
            stopped().without("member=").with("copy=yes"),
            REMOVING,
            Undo.Stage.MOVED_ASIDE,
            List.of(STOP, MOVE_BACK, START)),
        Arguments.of(
            good().with("copy=yes"),
            WHOLE,
            Undo.Stage.RESTORED,
            List.of(STOP, MOVE_OUT, MOVE_BACK, START)),
        Arguments.of(
            good().with("kept=yes", "complete=yes"),
            0,
            Undo.Stage.RESTORED,
            List.of(STOP, MOVE_OUT, MOVE_BACK, START)),
        Arguments.of(
            good().with("none=yes", "complete=yes"),
            0,
            Undo.Stage.RESTORED,
            List.of(STOP, MOVE_OUT, MOVE_BACK, START)),
        Arguments.of(
            stopped().with("aside=yes", "complete=yes"), 0, Undo.Stage.NOT_MOVED, List.of(START)),
        Arguments.of(good().with("complete=yes"), 0, Undo.Stage.NOT_MOVED, List.of()));
  }

  @Test
  void left_scriptThatRuns_mayBeAllOfIt() {
    RestoreScriptJob.Seen runs = new RestoreScriptJob.Seen(Script.RUNS, new RestoreScriptOutput());
    assertThat(OpenShift41UndoAction.left(good().facts(), runs, true))
        .isEqualTo(Arrays.asList(OpenShift41UndoAction.values()));
    assertThat(OpenShift41UndoAction.stage(good().facts(), runs)).isEqualTo(Undo.Stage.MOVED_ASIDE);
  }

  @Test
  void left_noDataBefore_movesWhatWasRestoredOut() {
    RestoreScriptOutput none =
        RestoreScriptOutput.of(
            cut(14)
                + "Local etcd snapshot file not found, backup skipped..\n"
                + "Removing etcd data-dir /var/lib/etcd\n");
    assertThat(
            OpenShift41UndoAction.left(
                good().facts(), new RestoreScriptJob.Seen(Script.ENDED, none), true))
        .containsExactly(STOP, MOVE_OUT, MOVE_BACK, START);
  }

  @Test
  void left_kubeletThatDidNotRunBefore_staysAsItIs() {
    OpenShift41Facts facts = good().without("kubelet=").with("kubelet=inactive").facts();
    assertThat(OpenShift41UndoAction.left(facts, ended(0), false)).isEmpty();
    assertThat(OpenShift41UndoAction.left(facts, ended(0), true)).containsExactly(START);
  }

  @Test
  void toPutBack_manifestsThatWereNoted_areThoseOfBeforeAlone() {
    OpenShift41Seen seen =
        stopped()
            .with("leftover=etcd-generate-certs.yaml 3", "leftover=kube-apiserver-pod.yaml 22");
    assertThat(OpenShift41UndoAction.toPutBack(seen.facts()))
        .containsExactly("etcd-member.yaml", "kube-apiserver-pod.yaml");
    assertThat(
            OpenShift41UndoAction.toPutBack(seen.with("lacking=kube-apiserver-pod.yaml").facts()))
        .containsExactly("kube-apiserver-pod.yaml");
  }

  private static RestoreScriptJob.Seen ended(int lines) {
    return new RestoreScriptJob.Seen(
        lines == 0 ? Script.NOT_STARTED : Script.ENDED, RestoreScriptOutput.of(cut(lines)));
  }
}
