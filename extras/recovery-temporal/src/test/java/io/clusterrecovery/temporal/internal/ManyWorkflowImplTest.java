package io.clusterrecovery.temporal.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.screen.RemainingTasks;
import io.clusterrecovery.temporal.ClusterStatus;
import io.clusterrecovery.temporal.ClusterStatus.State;
import io.clusterrecovery.temporal.RecoveryRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class ManyWorkflowImplTest {
  /** docs.temporal.io/self-hosted-guide/defaults: the largest payload. */
  private static final int LARGEST = 2_000_000;

  private static final ClusterStatus LONG =
      ClusterStatus.of("shop", "uid", State.DONE, "x".repeat(LARGEST));

  @Test
  void shortened_largestSet_fitsIntoOneAnswer() {
    int clusters = RecoveryRequest.MOST_CLUSTERS;
    ClusterStatus status = ManyWorkflowImpl.shortened(LONG, clusters);
    assertThat(status.said()).endsWith("workflow cluster-recovery/uid");
    assertThat(clusters * (status.toString().length() + 200)).isLessThan(LARGEST);
  }

  @Test
  void shortened_reportWithTasks_keepsThemAtItsEnd() {
    List<String> tasks = List.of("Wipe the old data.", "x".repeat(2_000));
    ClusterStatus report =
        ClusterStatus.of("shop", "uid", State.DONE, RemainingTasks.after(LONG.said(), tasks));

    assertThat(ManyWorkflowImpl.shortened(report, 100).remaining()).isEqualTo(tasks);
    assertThat(ManyWorkflowImpl.shortened(report, 1_000).remaining())
        .containsExactly("Wipe the old data.", "Read the other tasks in that workflow's result.");
  }

  @Test
  void shortened_reportOfAUsualSet_staysWhole() {
    ClusterStatus report = ClusterStatus.of("shop", "uid", State.DONE, "x".repeat(10_000));
    assertThat(ManyWorkflowImpl.shortened(report, 50)).isEqualTo(report);
  }
}
