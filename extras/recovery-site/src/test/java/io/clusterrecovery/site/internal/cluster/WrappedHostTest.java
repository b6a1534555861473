package io.clusterrecovery.site.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WrappedHostTest {
  /** The compiler does not notice a forgotten method that has a default. */
  @Test
  void methods_ofRemoteHost_areAllOverridden() {
    assertThat(WrappedHost.class.getMethods())
        .allMatch(method -> method.getDeclaringClass() == WrappedHost.class);
  }
}
