package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.testkit.LabBuilder;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A real API server runs under a unit that has another name, and revisions cannot be raised. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class RenamedUnitsIT {
  private static final String RENAME =
      """
      cd /etc/systemd/system
      for unit in kube-apiserver kube-controller-manager; do
        systemctl stop $unit
        rm -f *.wants/$unit.service
        mv $unit.service pod-$unit.service
      done
      systemctl daemon-reload
      systemctl start pod-kube-apiserver pod-kube-controller-manager
      """;

  /** Outside of any unit, by the name of a program that caches. */
  private static final String BY_HAND =
      """
      cp /usr/bin/sleep /root/kube-scheduler
      /root/kube-scheduler infinity > /dev/null 2>&1 < /dev/null &
      echo $!
      """;

  private CachedObjects left;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    left = CachedObjects.of(EtcdLab.kubernetes(LabBuilder.ETCD_OF_OPENSHIFT41, "a"), "a", folder);
    left.host().script(RENAME).orThrow();
    left.loseQuorumWithALaterObject();
  }

  @AfterAll
  void stop() {
    left.close();
  }

  @Test
  @Order(1)
  void plan_processThatNothingStartsAgain_isRefusedUntilItHasEnded() {
    String pid = left.host().script(BY_HAND).orThrow().strip();

    Plan refused = left.restorer().plan();

    assertThat(refused.refusals()).extracting(Refusal::code).containsExactly(Code.STALE_CACHE);
    assertThat(refused.refusals().get(0).found())
        .contains("process " + pid + " (/root/kube-scheduler,");
    left.host().run("kill", pid).orThrow();
    assertThat(left.restorer().plan().refusals()).isEmpty();
  }

  @Test
  @Order(2)
  void restore_revisionsGoBack_apiServerServesWhatWasRestored() throws Exception {
    RestoreResult restored = left.restorer().restore();

    assertThat(restored.changed())
        .extracting(Change::what)
        .containsSubsequence(
            "restart pod-kube-apiserver", "restart pod-kube-controller-manager", "restart kubelet");
    left.assertCacheIsOfTheSnapshot();
  }
}
