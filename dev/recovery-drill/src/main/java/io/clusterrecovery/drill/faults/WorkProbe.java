package io.clusterrecovery.drill.faults;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Tells whether several masters do their work. It creates a Deployment, a Secret and a token
 * through each API server, and uses the Secrets and tokens through all. Its objects stay in place.
 */
final class WorkProbe {
  /** Matches the names of its Secrets, which etcd's database has in the clear. */
  static final String SECRET_NAMES = "judge-[a-z0-9-]+-secret";

  /** The label of a Secret that is older than each snapshot. */
  static final String OLD = "old";

  private static final String SECRETS = "/api/v1/namespaces/default/secrets";
  private static final String TOKENS = "/api/v1/namespaces/default/serviceaccounts/default/token";
  private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
  private static final String CONTENT = "ZHJpbGw=";
  private static final String DEPLOYMENT =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: judge-HOST}
      spec:
        selector: {matchLabels: {judge: HOST}}
        template:
          metadata: {labels: {judge: HOST}}
          spec:
            nodeSelector: {kubernetes.io/hostname: HOST}
            tolerations: [{operator: Exists}]
            hostNetwork: true
            automountServiceAccountToken: false
            containers: [{name: main, image: "IMAGE"}]
      """;

  /** The parts of the test, in their order. */
  enum Stage {
    API,
    DEPLOYMENT,
    EXCHANGE
  }

  record Failure(Stage stage, String text) {}

  private final Map<String, Curl> servers;
  private final String image;
  private final Map<String, Instant> deployed = new HashMap<>();

  /** Takes the API servers by the names of their hosts, and an image that the hosts have. */
  WorkProbe(Map<String, Curl> servers, String image) {
    this.servers = servers;
    this.image = image;
  }

  /** {@return whether the Secret with this label is there now} */
  static boolean createSecret(Curl api, String label) {
    return api.create(
        SECRETS,
        "apiVersion: v1\nkind: Secret\nmetadata: {name: %s}\ndata: {content: %s}"
            .formatted(secret(label), CONTENT));
  }

  /** Forgets its objects, which a reset of the disks has removed. */
  void reset() {
    deployed.clear();
  }

  /** {@return the first proof that is missing; empty if the control plane works} */
  Optional<Failure> findFailure() {
    return testEach(Stage.API, this::submitWork)
        .or(() -> testEach(Stage.DEPLOYMENT, this::testDeployment))
        .or(() -> testEach(Stage.EXCHANGE, this::testExchange));
  }

  /** {@return when the youngest Deployment without a ready pod was created} */
  Optional<Instant> findUnservedSince() {
    return servers.entrySet().stream()
        .filter(server -> testDeployment(server.getKey(), server.getValue()).isPresent())
        .flatMap(server -> Stream.ofNullable(deployed.get(server.getKey())))
        .max(Comparator.naturalOrder());
  }

  /** One server's failure does not keep the other from getting its work. */
  private Optional<Failure> testEach(Stage stage, BiFunction<String, Curl, Optional<String>> test) {
    List<String> failures = new ArrayList<>();
    servers.forEach(
        (host, api) -> test.apply(host, api).ifPresent(text -> failures.add(host + " " + text)));
    return failures.isEmpty()
        ? Optional.empty()
        : Optional.of(new Failure(stage, String.join(", ", failures)));
  }

  private Optional<String> submitWork(String host, Curl api) {
    if (!api.request("/readyz").ok()) {
      return Optional.of("has no ready API");
    }
    if (!reads(api, OLD)) {
      return Optional.of("does not serve the old Secret");
    }
    if (!deployed.containsKey(host)) {
      if (!createSecret(api, host)) {
        return Optional.of("takes no Secret");
      }
      if (!api.create(DEPLOYMENTS, DEPLOYMENT.replace("HOST", host).replace("IMAGE", image))) {
        return Optional.of("takes no Deployment");
      }
      deployed.put(host, Instant.now());
    }
    return Optional.empty();
  }

  private Optional<String> testDeployment(String host, Curl api) {
    return api.get(DEPLOYMENTS + "/judge-" + host).at("/status/readyReplicas").asInt() > 0
        ? Optional.empty()
        : Optional.of("has no ready pod of its Deployment");
  }

  private Optional<String> testExchange(String host, Curl api) {
    String token =
        api.post(TOKENS, "apiVersion: authentication.k8s.io/v1\nkind: TokenRequest")
            .at("/status/token")
            .asText();
    if (token.isEmpty()) {
      return Optional.of("issues no token");
    }
    for (Map.Entry<String, Curl> other : servers.entrySet()) {
      if (!other.getValue().accepts(token)) {
        return Optional.of("issues a token that %s rejects".formatted(other.getKey()));
      }
      if (!reads(other.getValue(), host)) {
        return Optional.of("writes a Secret that %s cannot read".formatted(other.getKey()));
      }
      // Informers list with this version, and get the server's cache.
      if (!other
          .getValue()
          .get(SECRETS + "?resourceVersion=0")
          .findValuesAsText("name")
          .contains(secret(host))) {
        return Optional.of("writes a Secret that %s does not list".formatted(other.getKey()));
      }
    }
    return Optional.empty();
  }

  private static boolean reads(Curl api, String label) {
    return api.get(SECRETS + "/" + secret(label)).at("/data/content").asText().equals(CONTENT);
  }

  private static String secret(String label) {
    return "judge-" + label + "-secret";
  }
}
