package io.clusterrecovery.etcd.internal.status;

import io.clusterrecovery.etcd.RestoreMethod;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds what starts a platform's etcd. A public method of the platforms could not show that type.
 */
public final class EtcdServices {
  private static volatile Function<RestoreMethod, Optional<EtcdService>> ofBuiltIn =
      method -> Optional.empty();

  private EtcdServices() {}

  /** Called once, before the first platform of this module exists. */
  public static void accessBy(Function<RestoreMethod, Optional<EtcdService>> lookUp) {
    ofBuiltIn = lookUp;
  }

  /** {@return empty for a caller's own platform} */
  public static Optional<EtcdService> of(RestoreMethod method) {
    return method instanceof Supervised other
        ? Optional.of(other.service())
        : ofBuiltIn.apply(method);
  }
}
