package io.clusterrecovery.k8s.internal.cleaning;

import com.google.gson.JsonObject;
import io.clusterrecovery.Change;
import io.clusterrecovery.k8s.internal.api.ApiWrite;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import io.clusterrecovery.k8s.internal.nodes.LeaderLock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Locks that lost hosts held before Kubernetes had leases, where its own leaders kept them; and
 * those of OpenShift's controllers on the survivor, as in {@link DeadLeaders}.
 */
final class LeaderLocks implements ClusterCheck<List<LeaderLocks.Held>> {
  private static final String NAMESPACES = "/api/v1/namespaces/";

  /** The latter two are OpenShift's. */
  private static final List<String> PLACES =
      List.of("kube-system", "openshift-kube-scheduler", "openshift-kube-controller-manager");

  /**
   * OpenShift 4.12 locks these besides the leases: "configmapsleases" in the default configurations
   * of openshift/cluster-kube-scheduler-operator and cluster-kube-controller-manager-operator. The
   * ConfigMap still holds when the lease is gone (client-go, resourcelock/multilock.go).
   */
  private static final Set<String> OF_OPENSHIFT =
      Set.of(
          "kube-system/configmaps/kube-controller-manager",
          "openshift-kube-scheduler/configmaps/kube-scheduler");

  /** An object with a lock. */
  record Held(String path, JsonObject object, LeaderLock lock) {
    String place() {
      return path.substring(NAMESPACES.length());
    }
  }

  @Override
  public String name() {
    return "leader-locks";
  }

  @Override
  public List<Held> observe(KubeApi api, CleanSettings settings) {
    List<Held> locks = new ArrayList<>();
    for (String namespace : PLACES) {
      for (String kind : List.of("configmaps", "endpoints")) {
        String folder = NAMESPACES + namespace + "/" + kind;
        for (JsonObject object : Pages.all(api, folder)) {
          String path = folder + "/" + JsonDocument.name(object);
          LeaderLock.of(object)
              .map(lock -> new Held(path, object, lock))
              .filter(
                  held -> isOfLost(held.lock(), api, settings) || isLeftOnSurvivor(held, settings))
              .ifPresent(locks::add);
        }
      }
    }
    return locks;
  }

  private static boolean isOfLost(LeaderLock lock, KubeApi api, CleanSettings settings) {
    return settings.lostHolder(lock.holder()).isPresent() && !settings.isOfSuccessor(lock, api);
  }

  private static boolean isLeftOnSurvivor(Held held, CleanSettings settings) {
    return OF_OPENSHIFT.contains(held.place())
        && settings.isSurvivor(held.lock().holder())
        && !held.lock().isRenewedAfter(settings.restoredAt());
  }

  @Override
  public Diagnosis judge(List<Held> facts, CleanSettings settings) {
    List<String> renewed =
        facts.stream()
            .filter(l -> l.lock().isRenewedAfter(settings.restoredAt()))
            .map(l -> l.place() + " by " + l.lock().holder())
            .toList();
    if (!renewed.isEmpty()) {
      return Diagnosis.alive("hosts that were declared lost still renew locks", renewed);
    }
    return Diagnosis.curableIfAny(
        "no lock is held by a lost host",
        "%s locks are held by dead leaders",
        facts.stream().map(LeaderLocks::remedy).toList());
  }

  private static Remedy remedy(Held held) {
    JsonObject free = held.object().deepCopy();
    free.getAsJsonObject("metadata").getAsJsonObject("annotations").remove(LeaderLock.ANNOTATION);
    Change change =
        Change.of(
                "free-lock/" + held.place(),
                "remove the leader lock " + held.place(),
                held.place(),
                "held by " + held.lock().holder(),
                "free")
            .withoutUndo();
    return new Remedy(change, new ApiWrite.Replace(held.path(), free));
  }
}
