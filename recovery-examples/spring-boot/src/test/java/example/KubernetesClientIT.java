package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.k8s.KubeAccess;
import io.clusterrecovery.testkit.Lab;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class KubernetesClientIT {
  @Test
  void approver_withTheLibrariesOfSpringBoot_talksToTheApi() {
    try (Lab lab = Lab.builder().hosts("a").kubernetes(true).start()) {
      CsrApprover approver =
          CsrApprover.on(KubeAccess.kubeconfig(lab.kubeconfig()).client())
              .expectNode("d", "10.255.255.4")
              .createdAfter(Instant.now())
              .build();

      assertThat(approver.plan().refusals()).isEmpty();
    }
  }
}
