package io.clusterrecovery.k8s.internal.cleaning;

import com.google.gson.JsonObject;
import io.clusterrecovery.k8s.OnCluster;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Operators of OpenShift that are degraded or not available, OAuth's among them. */
final class DegradedOperators implements ClusterCheck<OnCluster<List<JsonObject>>> {
  /** Whose operator it is that people log in. */
  private static final String OAUTH = "authentication";

  @Override
  public String name() {
    return "cluster-operators";
  }

  @Override
  public OnCluster<List<JsonObject>> observe(KubeApi api, CleanSettings settings) {
    return ApiResource.CLUSTER_OPERATORS.isOn(api)
        ? new OnCluster.There<>(Pages.all(api, ApiResource.CLUSTER_OPERATORS.path()))
        : new OnCluster.Absent<>(ApiResource.CLUSTER_OPERATORS.toString());
  }

  @Override
  public Diagnosis judge(OnCluster<List<JsonObject>> facts, CleanSettings settings) {
    Optional<List<JsonObject>> operators = facts.optional();
    if (operators.isEmpty()) {
      return Diagnosis.well(facts.toString());
    }
    List<String> troubles = new ArrayList<>();
    operators.get().forEach(operator -> trouble(operator).ifPresent(troubles::add));
    return troubles.isEmpty()
        ? Diagnosis.well("all %s operators are available".formatted(operators.get().size()))
        : Diagnosis.troubled(
            String.join("; ", troubles),
            "read why with 'oc describe clusteroperator NAME'",
            troubles);
  }

  private static Optional<String> trouble(JsonObject operator) {
    String name = JsonDocument.name(operator);
    boolean available = JsonDocument.status(operator, "Available").equals("True");
    boolean degraded = JsonDocument.status(operator, "Degraded").equals("True");
    if (available && !degraded) {
      return Optional.empty();
    }
    String what = available ? " is degraded" : " is not available";
    return Optional.of(name + what + (name.equals(OAUTH) ? ", so nobody can log in" : ""));
  }
}
