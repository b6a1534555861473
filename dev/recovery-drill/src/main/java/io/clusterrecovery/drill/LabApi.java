package io.clusterrecovery.drill;

import io.clusterrecovery.k8s.KubeAccess;
import io.kubernetes.client.openapi.ApiClient;
import java.nio.file.Path;

/** An API client from a kubeconfig file. */
public final class LabApi {
  private LabApi() {}

  public static ApiClient client(Path kubeconfig) {
    return KubeAccess.kubeconfig(kubeconfig).client();
  }
}
