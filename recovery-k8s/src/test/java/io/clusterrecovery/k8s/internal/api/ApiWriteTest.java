package io.clusterrecovery.k8s.internal.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.testkit.FakeStore;
import io.kubernetes.client.openapi.ApiClient;
import org.junit.jupiter.api.Test;

/** The deletion of a lost API server's lease that has changed since it was read. */
class ApiWriteTest {
  private static final String LOST = "10.0.0.99";

  private final FakeStore store = new FakeStore();
  private final KubeApi api = KubeApi.of(new ApiClient());
  private final ApiWrite forget = new ApiWrite.Forget(store, store.renewed(LOST));

  @Test
  void forget_expiredLease_isGoneAsWanted() {
    store.expired(LOST).renewed("10.0.0.1");
    forget.on(api);
    assertThat(store.apiServers()).hasSize(1);
  }

  @Test
  void forget_renewedLease_isLeftToItsServer() {
    store.renewed(LOST);
    assertThatThrownBy(() -> forget.on(api)).hasMessageContaining(LOST + " is alive");
    assertThat(store.apiServers()).hasSize(1);
  }
}
