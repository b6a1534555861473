package io.clusterrecovery.etcd.internal.platform.openshift41.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.SignerPods;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.platform.openshift41.SignerSettings;
import io.clusterrecovery.testkit.FakeSignerPods;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SignerExecutionTest {
  @Test
  void close_somebodyHasStartedASignerByHand_leavesItsPod() {
    SignerPods.Pod theirs = new SignerPods.Pod("u", Optional.empty(), "m0", "Running");
    FakeSignerPods pods = new FakeSignerPods().pod(theirs);
    SignerSettings settings = mock(SignerSettings.class);
    when(settings.host()).thenReturn(new RecordingHost("m0"));
    when(settings.pods()).thenReturn(pods);

    new SignerExecution(settings, RunContext.standalone()).close();

    assertThat(pods.pod()).contains(theirs);
  }
}
