package io.clusterrecovery.k8s.internal.cleaning;

import com.google.gson.JsonObject;
import io.clusterrecovery.Change;
import io.clusterrecovery.k8s.internal.api.ApiWrite;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Reply;
import java.util.List;
import java.util.Optional;

/**
 * The pod that signs etcd's certificates while masters of OpenShift 4.1 are made anew: it signs for
 * whoever asks, so it must not stay.
 */
public final class SignerPod implements ClusterCheck<Optional<JsonObject>> {
  public static final String PODS = "/api/v1/namespaces/openshift-config/pods";
  public static final String PATH = PODS + "/etcd-signer";

  @Override
  public String name() {
    return "signer-pod";
  }

  @Override
  public Optional<JsonObject> observe(KubeApi api, CleanSettings settings) {
    return api.find(PATH).map(Reply::body);
  }

  @Override
  public Diagnosis judge(Optional<JsonObject> facts, CleanSettings settings) {
    return facts
        .map(pod ->
            Diagnosis.curable(
                "the pod etcd-signer was left over from a recovery",
                List.of(new Remedy(CHANGE, ApiWrite.Delete.of(PATH, pod)))))
        .orElseGet(() -> Diagnosis.well("no pod etcd-signer"));
  }

  private static final Change CHANGE =
      Change.of(
              "delete-pod/openshift-config/etcd-signer",
              "delete the pod openshift-config/etcd-signer",
              "openshift-config/etcd-signer",
              "signs every certificate request",
              "deleted")
          .withoutUndo();
}
