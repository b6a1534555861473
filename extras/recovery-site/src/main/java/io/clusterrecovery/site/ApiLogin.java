package io.clusterrecovery.site;

import io.clusterrecovery.k8s.KubeAccess;
import java.util.Optional;

/**
 * The login to a master's API server.
 *
 * @param warning tells the reader of a plan why it is not the usual one
 */
record ApiLogin(KubeAccess access, Optional<String> warning) {
  ApiLogin(KubeAccess access) {
    this(access, Optional.empty());
  }

  /** {@return a check that only shows the warning} */
  PlanCheck check() {
    return new PlanCheck("check the login to the API", "", plan -> warning.ifPresent(plan::warn));
  }
}
