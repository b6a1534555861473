package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import com.google.gson.JsonObject;
import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.ApiWrite;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Deletes the secrets with the etcd certificates of a failed master of OpenShift (4.4 and later),
 * as the documentation of a failed member has it. etcd's operator makes new ones for the new
 * master.
 *
 * <p>Secrets that are younger than the failure belong to a new master of the same name, and stay.
 * The client needs the permissions in {@code docs/permissions/etcd-secrets-role.yaml}. Immutable
 * and thread-safe; safe to run again.
 */
public final class EtcdSecrets implements RecoveryStep<List<Change>> {
  private static final String OPERATION = "delete the etcd certificates of a failed master";
  private static final String SECRETS = "/api/v1/namespaces/openshift-etcd/secrets/";
  private static final List<String> KINDS =
      List.of("etcd-peer-", "etcd-serving-", "etcd-serving-metrics-");

  private final KubeApi api;
  private final String node;
  private final Instant failedAt;

  private EtcdSecrets(KubeApi api, String node, Instant failedAt) {
    this.api = api;
    this.node = node;
    this.failedAt = failedAt;
  }

  /**
   * {@return a step that deletes the secrets of that node}
   *
   * @param client the client for the API; it is not changed or closed
   * @param node the name of the failed node
   * @param failedAt when it failed, by this machine's clock
   */
  public static EtcdSecrets of(ApiClient client, String node, Instant failedAt) {
    requireNonNull(client, "client");
    return new EtcdSecrets(
        KubeApi.of(client), requireNonNull(node, "node"), requireNonNull(failedAt, "failedAt"));
  }

  @Override
  public String operation() {
    return OPERATION;
  }

  @Override
  public Prepared<List<Change>> prepare(RunContext run) {
    ApiCalls calls = new ApiCalls(api, run);
    Instant failed = calls.earliestOnServer(failedAt);
    Map<Change, ApiWrite.Delete> deletions =
        calls.read("read the secrets of etcd", () -> deletions(failed));
    Plan.Builder plan = Plan.of(OPERATION, node);
    deletions.keySet().forEach(plan::change);
    return new Prepared<>(
        FinishedWork.allow(plan.build()),
        own -> {
          deletions.forEach(
              (change, write) -> own.at("Kubernetes").change(change, () -> carryOut(write, own)));
          return own.changed();
        });
  }

  private Map<Change, ApiWrite.Delete> deletions(Instant failed) {
    Map<Change, ApiWrite.Delete> deletions = new LinkedHashMap<>();
    for (String kind : KINDS) {
      String name = kind + node;
      api.find(SECRETS + name)
          .map(reply -> reply.body())
          .filter(secret -> isOlder(secret, failed))
          .ifPresent(
              secret -> deletions.put(change(name), ApiWrite.Delete.of(SECRETS + name, secret)));
    }
    return deletions;
  }

  private static boolean isOlder(JsonObject secret, Instant failed) {
    return JsonDocument.time(secret, "metadata", "creationTimestamp")
        .filter(created -> created.isBefore(failed))
        .isPresent();
  }

  private static Change change(String name) {
    return Change.of("delete-secret/" + name, "delete the secret", name, "there", "gone")
        .withoutUndo();
  }

  /** One that has changed meanwhile is the operator's new one. */
  private void carryOut(ApiWrite.Delete write, RunContext run) {
    new ApiCalls(api, run).delete("delete a secret", write.path(), write.options());
  }

  @Override
  public String toString() {
    return OPERATION + ": " + node;
  }
}
