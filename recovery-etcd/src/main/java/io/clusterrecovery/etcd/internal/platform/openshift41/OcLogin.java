package io.clusterrecovery.etcd.internal.platform.openshift41;

import io.clusterrecovery.Secret;
import java.util.List;

/**
 * A cluster-admin's login, where a host has no kubeconfig.
 *
 * @param user the user's name
 * @param password goes to {@code oc login} by standard input
 * @param authority the file on the host with the authority of the API's certificate
 */
public record OcLogin(String user, Secret password, String authority) {
  /** The file that {@code sudo oc login} writes. */
  public static final String ROOT_KUBECONFIG = "/root/.kube/config";

  /** {@return the runbook's command by which a person logs in, for the first of these files} */
  public static String command(List<String> kubeconfigs) {
    return "sudo %soc login https://localhost:6443"
        .formatted(
            kubeconfigs.get(0).equals(ROOT_KUBECONFIG)
                ? ""
                : "env KUBECONFIG=" + kubeconfigs.get(0) + " ");
  }
}
