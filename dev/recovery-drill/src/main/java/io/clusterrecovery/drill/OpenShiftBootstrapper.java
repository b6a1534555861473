package io.clusterrecovery.drill;

import io.kubernetes.client.openapi.ApiClient;
import java.util.List;

/** The service account whose token all nodes of OpenShift have. */
public final class OpenShiftBootstrapper {
  private static final String NAMESPACE = "openshift-machine-config-operator";

  private OpenShiftBootstrapper() {}

  /** {@return a client as a kubelet without a certificate has it} */
  public static ApiClient impersonate(ApiClient administrator) {
    List<String> groups =
        List.of(
            "system:serviceaccounts",
            "system:serviceaccounts:" + NAMESPACE,
            "system:authenticated");
    return Impersonation.of(
        administrator, "system:serviceaccount:" + NAMESPACE + ":node-bootstrapper", groups);
  }
}
