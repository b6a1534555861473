package io.clusterrecovery.k8s.internal.shared;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.files.Resources;
import io.clusterrecovery.internal.shared.text.ShortList;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.CsrApi;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.csr.Permissions;
import io.kubernetes.client.openapi.ApiClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Asks the API whether a client has the rights that a recovery uses. The API stores no such review.
 * Immutable and thread-safe.
 */
public final class AccessReview {
  private static final int MOST_NAMED = 4;

  private final KubeApi api;

  /** A line of {@code rights.txt}, for one verb. */
  record Right(
      String platforms,
      String role,
      String verb,
      String group,
      String resource,
      String name,
      String namespace) {
    static List<Right> readAll() {
      return Resources.text(AccessReview.class, "rights.txt")
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line ->
              Stream.of(line.split(" +", -1)).map(word -> word.equals("-") ? "" : word).toList())
          .flatMap(row ->
              Stream.of(row.get(2).split(",", -1))
                  .map(verb ->
                      new Right(
                          row.get(0),
                          row.get(1),
                          verb,
                          row.get(3),
                          row.get(4),
                          row.get(5),
                          row.get(6))))
          .toList();
    }
  }

  private AccessReview(KubeApi api) {
    this.api = api;
  }

  /** {@return the review of a client} Does no I/O. */
  public static AccessReview of(ApiClient client) {
    return new AccessReview(KubeApi.of(client));
  }

  /**
   * {@return whether the client logs in with a token or a plugin, which may fail while the cluster
   * is down}
   */
  public boolean usesToken() {
    return api.usesToken();
  }

  /**
   * {@return the refusal of a client that lacks rights}
   *
   * @param platform as a site file names it; an unknown one needs the rights that all need
   * @throws io.clusterrecovery.RefusedException if the API does not answer, or rejects the login
   */
  public Optional<Refusal> findMissing(String platform) {
    try {
      Map<String, String> missing = findRolesByMissingRight(platform);
      return missing.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new Refusal(
                  Code.API_ACCESS_DENIED,
                  "The SDK's user in Kubernetes may not %s."
                      .formatted(ShortList.of(List.copyOf(missing.keySet()), MOST_NAMED)),
                  "Bind these roles of docs/permissions to that user: %s."
                      .formatted(String.join(", ", new TreeSet<>(missing.values())))));
    } catch (ApiFailure e) {
      throw Refusals.refused(
          e.denied() ? Code.API_ACCESS_DENIED : Code.API_UNREACHABLE,
          e.said() + ".",
          "Use a kubeconfig with a valid login, and with a server name that is in the certificate of each API server. 'recover diagnose' shows whether the API server works.",
          e);
    }
  }

  private Map<String, String> findRolesByMissingRight(String platform) {
    Permissions permissions = new Permissions(api);
    Map<String, String> missing = new LinkedHashMap<>();
    if (permissions.allows("*", "*", "*", "", "", "")) {
      return missing;
    }
    permissions
        .missingToApprove(CsrApi.discover(api))
        .forEach(right -> missing.put(right, "csr-approver"));
    for (Right right : Right.readAll()) {
      if (platform.matches(right.platforms())
          && !permissions.allows(
              right.group(), right.verb(), right.resource(), "", right.name(), right.namespace())) {
        missing.put(right.verb() + " " + right.resource(), right.role());
      }
    }
    return missing;
  }

  @Override
  public String toString() {
    return "AccessReview at " + api.address();
  }
}
