package io.clusterrecovery.etcd.internal.hold;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.FolderHost;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rollback starts only what its own run has stopped. */
class OtherRunsHoldTest {
  private static final RunId OWN = new RunId("20260101-000000-1");
  private static final RunId OTHER = new RunId("20260102-000000-2");

  @Test
  void undo_apiServerThatAnotherRunHasStopped_staysStopped(@TempDir Path folder) {
    FolderHost host =
        new FolderHost(folder)
            .file(RunFolder.of(OWN) + "/stopped-api-servers", "own\n")
            .file(RunFolder.of(OTHER) + "/stopped-api-servers", "other\n")
            .program("systemctl", "[ $1 != start ] || echo $3 >> /run/started");

    ApiServerStop.undo(host.remote(), OWN);

    assertThat(host.path("/run/started")).hasContent("own");
  }

  @Test
  void undoHold_controllersThatAnotherRunHolds_keepWaiting() throws IOException {
    HeldControllers held =
        new HeldControllers(
            OTHER.value(),
            "today",
            List.of("kube-scheduler"),
            "",
            List.of(),
            List.of(),
            null,
            null,
            List.of(),
            null);
    RecordingHost host =
        new RecordingHost("m0")
            .holds(HeldControllers.RECORD, new ObjectMapper().writeValueAsString(held));

    ControllerRelease.undoHold(host, OWN);
    assertThat(host.commands()).isEmpty();

    ControllerRelease.undoHold(host, OTHER);
    assertThat(host.commands()).anyMatch(text -> text.contains("kube-scheduler"));
  }
}
