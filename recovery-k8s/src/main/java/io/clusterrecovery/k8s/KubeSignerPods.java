package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import com.google.gson.JsonObject;
import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.SignerPods;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.cleaning.SignerPod;
import io.clusterrecovery.k8s.internal.openshift.SignerManifest;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.util.Optional;

/**
 * Creates and deletes the pod that signs etcd's certificates, through the Kubernetes API.
 *
 * <p>The client needs the permissions in {@code docs/permissions/etcd-signer-role.yaml}. Immutable
 * and thread-safe.
 */
public final class KubeSignerPods implements SignerPods {
  /** Nobody learns of a certificate that the signer issues between the last listing and its end. */
  private static final int GRACE_SECONDS = 1;

  private final KubeApi api;

  private KubeSignerPods(KubeApi api) {
    this.api = api;
  }

  /**
   * {@return access to the signer pod of a cluster}
   *
   * @param client the client for the API; it is not changed or closed
   */
  public static KubeSignerPods on(ApiClient client) {
    return new KubeSignerPods(KubeApi.of(requireNonNull(client, "client")));
  }

  @Override
  public Optional<Pod> find(RunContext run) {
    return new ApiCalls(api, run)
        .read("look for the pod etcd-signer", () -> api.find(SignerPod.PATH))
        .map(reply -> SignerManifest.read(reply.body()));
  }

  @Override
  public void create(String manifest, String host, Duration life, RunContext run) {
    SignerManifest read = SignerManifest.of(manifest, host);
    if (read instanceof SignerManifest.Differs differs) {
      throw refused(differs, run);
    }
    JsonObject pod = ((SignerManifest.Fits) read).marked(run.runId(), life);
    new ApiCalls(api, run).read("create the pod etcd-signer", () -> create(pod, run));
  }

  /** A repeated call may find what the first one, whose answer was lost, has made. */
  private boolean create(JsonObject pod, RunContext run) {
    try {
      api.post(SignerPod.PODS, pod);
      return true;
    } catch (ApiFailure e) {
      Optional<Pod> there =
          e.status() == 409
              ? api.find(SignerPod.PATH).map(reply -> SignerManifest.read(reply.body()))
              : Optional.empty();
      if (there.isEmpty()) {
        throw e;
      }
      if (!there.get().isOf(run.runId())) {
        throw run.failure(
            Code.CONCURRENT_CHANGE,
            "Somebody else has created the pod openshift-config/etcd-signer in the meantime.",
            "Find out who else replaces masters in this cluster, then run the step again.",
            e);
      }
      return false;
    }
  }

  private static RecoveryException refused(SignerManifest.Differs differs, RunContext run) {
    return run.failure(
        Code.VERIFICATION_FAILED,
        "The manifest does not describe the pod etcd-signer: " + differs.how() + ".",
        "Check the pod template that tokenize-signer.sh has filled in.",
        null);
  }

  /** Its state changes all the time, so only what it is has to be as it was seen. */
  @Override
  public void delete(Pod pod, RunContext run) {
    JsonObject options = JsonDocument.deleteOnly(pod.uid());
    options.addProperty("gracePeriodSeconds", GRACE_SECONDS);
    new ApiCalls(api, run).delete("delete the pod etcd-signer", SignerPod.PATH, options);
  }

  @Override
  public String toString() {
    return "the pod openshift-config/etcd-signer at " + api.address();
  }
}
