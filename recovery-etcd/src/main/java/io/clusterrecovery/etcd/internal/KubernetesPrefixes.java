package io.clusterrecovery.etcd.internal;

import java.util.List;

/** Where Kubernetes keeps its objects in etcd, and where OpenShift does. */
public final class KubernetesPrefixes {
  public static final List<String> ALL = List.of("/registry/", "/kubernetes.io/");

  private KubernetesPrefixes() {}
}
