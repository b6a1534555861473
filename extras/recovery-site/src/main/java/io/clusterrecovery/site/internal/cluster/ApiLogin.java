package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.k8s.KubeAccess;
import java.util.Optional;

/**
 * The login to a master's API server.
 *
 * @param warning tells the reader of a plan why it is not the usual one
 */
public record ApiLogin(KubeAccess access, Optional<String> warning) {
  public ApiLogin(KubeAccess access) {
    this(access, Optional.empty());
  }

  /** {@return a check that only shows the warning} */
  public PlanCheck check() {
    return new PlanCheck("check the login to the API", "", plan -> warning.ifPresent(plan::warn));
  }
}
