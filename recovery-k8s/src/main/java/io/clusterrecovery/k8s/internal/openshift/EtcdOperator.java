package io.clusterrecovery.k8s.internal.openshift;

import com.google.gson.JsonObject;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.util.Optional;

/** The object by which etcd's operator is told what to do, and tells what it does. */
public final class EtcdOperator {
  public static final ApiResource ETCDS = new ApiResource("operator.openshift.io", "v1", "etcds");
  static final String PATH = ETCDS.path() + "/cluster";

  private EtcdOperator() {}

  /** {@return it, unless the cluster has no such operator} */
  static Optional<JsonObject> find(KubeApi api) {
    return ETCDS.find(api, "cluster");
  }
}
