package io.clusterrecovery.etcd.internal.platform.openshift4;

import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Action.COPY_DATA;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Action.MOVE_DATA;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Action.PULL;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Action.RUN_SCRIPT;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Action.SAVE;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Action.START;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Action.STOP;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Action.TIDY;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Action.UPLOAD;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Action.USUAL_POD;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Source.BACKUP;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Source.FRESH_BACKUP;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Source.OWN_DATA;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Action.Seen;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Pod.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class OpenShift4ActionTest {

  @ParameterizedTest
  @MethodSource
  void left_fromWhatWasSeen_isWhatIsLeft(
      Seen seen, boolean inPlace, List<OpenShift4Action> actions) {
    assertThat(OpenShift4Action.left(seen)).isEqualTo(actions);
    assertThat(seen.inPlace()).isEqualTo(inPlace);
  }

  static Stream<Arguments> left_fromWhatWasSeen_isWhatIsLeft() {
    Kind usual = Kind.USUAL;
    Kind none = Kind.NONE;
    Kind restore = Kind.RESTORE;
    return Stream.of(
        row(seen(OWN_DATA, usual, "data"), false, STOP, COPY_DATA, RUN_SCRIPT, START, USUAL_POD),
        row(
            seen(FRESH_BACKUP, usual, "data"),
            false,
            SAVE,
            STOP,
            MOVE_DATA,
            RUN_SCRIPT,
            START,
            USUAL_POD),
        row(
            seen(BACKUP, usual, "data litter no-image"),
            false,
            PULL,
            UPLOAD,
            STOP,
            MOVE_DATA,
            TIDY,
            RUN_SCRIPT,
            START,
            USUAL_POD),
        // A backup that is on the host is not brought again, least of all once etcd is stopped.
        row(
            seen(FRESH_BACKUP, none, "data saved"),
            false,
            STOP,
            MOVE_DATA,
            RUN_SCRIPT,
            START,
            USUAL_POD),
        row(seen(BACKUP, none, "saved moved"), false, STOP, RUN_SCRIPT, START, USUAL_POD),
        row(seen(OWN_DATA, none, "moved data"), true, STOP, RUN_SCRIPT, START, USUAL_POD),
        row(seen(BACKUP, none, "moved script"), true, RUN_SCRIPT, START, USUAL_POD),
        row(seen(BACKUP, restore, "moved"), true, START, USUAL_POD),
        // It restores at this moment, or has been killed while it did.
        row(seen(BACKUP, restore, "moved kubelet"), true, STOP, RUN_SCRIPT, START, USUAL_POD),
        row(seen(BACKUP, restore, "moved kubelet data"), true, USUAL_POD),
        row(seen(OWN_DATA, restore, "moved kubelet data"), true, START, USUAL_POD),
        row(seen(OWN_DATA, usual, "moved data"), true, START),
        row(seen(OWN_DATA, usual, "moved kubelet data"), true));
  }

  private static Arguments row(Seen seen, boolean inPlace, OpenShift4Action... actions) {
    return Arguments.of(seen, inPlace, List.of(actions));
  }

  private static Seen seen(OpenShift4Source source, Kind pod, String words) {
    List<String> there = Arrays.asList(words.split(" ", -1));
    return new Seen(
        source,
        !there.contains("no-image"),
        there.contains("saved"),
        there.contains("moved"),
        there.contains("data"),
        !there.contains("litter"),
        pod,
        there.contains("kubelet"),
        there.contains("script"));
  }
}
