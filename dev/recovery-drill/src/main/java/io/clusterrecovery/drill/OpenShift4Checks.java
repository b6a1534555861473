package io.clusterrecovery.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.testkit.LabHost;
import java.util.ArrayList;
import java.util.List;

/**
 * The checks of what a recovery of OpenShift 4 might leave: the quorum guard is on, and each master
 * runs the usual etcd pod, not that of a recovery script; by {@code kubectl} and {@code grep}.
 */
record OpenShift4Checks(DrillLab drill, LabTools tools) {
  private static final String GUARD_OFF = "useUnsupportedUnsafeNonHANonProductionUnstableEtcd";

  /** Only the usual pod has this container. */
  private static final String USUAL =
      "grep -q '\"\\?name\"\\?: *\"\\?etcdctl\"\\?' /etc/kubernetes/manifests/etcd-pod.yaml";

  List<Check> all() {
    return List.of(
        Check.of("quorum-guard-on", this::guardOn), Check.of("usual-etcd-pods", this::usualPods));
  }

  private Check guardOn() {
    JsonNode etcd = DrillObjects.parse(tools.kubectl().run("get", "etcd", "cluster", "-o", "json"));
    boolean off =
        etcd.path("spec").path("unsupportedConfigOverrides").path(GUARD_OFF).asBoolean(false);
    return new Check("quorum-guard-on", !off, off ? "it is off" : "it is on");
  }

  private Check usualPods() {
    List<String> other = new ArrayList<>();
    for (LabHost host : drill.members()) {
      if (!host.script(USUAL).ok()) {
        other.add(host.name());
      }
    }
    return new Check(
        "usual-etcd-pods",
        other.isEmpty(),
        other.isEmpty() ? "on 3 masters" : "another pod on " + other);
  }
}
