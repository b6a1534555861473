package io.clusterrecovery.backup.internal.extract;

import static io.clusterrecovery.backup.internal.extract.JsonTrees.annotation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes what OpenShift generates, and which of its kinds hold secrets: pure functions. */
final class OpenShiftRules {

  static final String PULL_SECRET = "openshift.io/internal-registry-pull-secret-ref";

  private OpenShiftRules() {}

  /** {@return why a kind is never written} The SDK does not describe the fields of these kinds. */
  static Optional<String> reasonToSkip(ObjectId id) {
    return switch (id.kind()) {
      case "oauthaccesstokens", "oauthauthorizetokens", "oauthclientauthorizations" ->
          Optional.of("a new login makes them again");
      case "builds", "templateinstances", "brokertemplateinstances" ->
          Optional.of("they would run again");
      case "images" -> Optional.of("an import or a push makes them again");
      default -> Optional.empty();
    };
  }

  /** A Route's key can also be in its certificate's field, or in kubectl's annotation. */
  static boolean holdsSecret(JsonNode object) {
    return switch (object.path("kind").asText()) {
      case "Route" ->
          !object.at("/spec/tls/key").asText().isEmpty()
              || object.toString().contains("PRIVATE KEY");
      case "OAuthClient" -> object.path("apiVersion").asText().startsWith("oauth.openshift.io/");
      default -> false;
    };
  }

  /**
   * Pull Secrets and their tokens come from openshift-controller-manager. service-ca-operator does
   * not renew a certificate whose Secret names a Service's old UID ({@code
   * secret_creating_controller.go}).
   */
  static boolean isGeneratedSecret(JsonNode secret) {
    JsonNode annotations = secret.at("/metadata/annotations");
    String type = secret.path("type").asText();
    if (type.equals("kubernetes.io/dockercfg")) {
      return Stream.of(
              "kubernetes.io/service-account.name",
              "openshift.io/internal-registry-auth-token.service-account")
          .anyMatch(key ->
              annotations.has(key)
                  && isPullSecretOf(annotation(secret, key), secret.at("/metadata/name").asText()));
    }
    // A copy of a certificate's Secret keeps the annotations, but has no owner.
    return annotation(secret, "kubernetes.io/created-by")
            .equals("openshift.io/create-dockercfg-secrets")
        || (secret.at("/metadata/ownerReferences/0/kind").asText().equals("Service")
            && Stream.of("alpha", "beta")
                .map("service.%s.openshift.io/originating-service-name"::formatted)
                .anyMatch(annotations::has));
  }

  /**
   * {@return whether this is the name of an account's generated pull Secret} A long account name is
   * shortened in it.
   */
  static boolean isPullSecretOf(String account, String secret) {
    return secret.matches(Pattern.quote(account) + "-dockercfg-\\w{5}")
        || (secret.length() == 63
            && secret.regionMatches(0, account, 0, 30)
            && secret.matches(".*-dockercfg-\\w{5}"));
  }

  /** {@return whether the object has served one build or one rollout} */
  static boolean isOfOneRun(ObjectId id, JsonNode object) {
    return (id.is("pods")
            && object.at("/metadata/labels").has("openshift.io/deployer-pod-for.name"))
        || ((id.is("pods") || id.is("configmaps"))
            && object
                .at("/metadata/ownerReferences")
                .valueStream()
                .anyMatch(owner -> isBuildOf(id, owner)));
  }

  private static boolean isBuildOf(ObjectId id, JsonNode owner) {
    String name = owner.path("name").asText();
    return switch (owner.path("apiVersion").asText() + " " + owner.path("kind").asText()) {
      case "build.openshift.io/v1 Build" -> true;
      case "v1 Pod" -> name.endsWith("-build") && id.name().matches(".*-(ca|sys-config)");
      default -> false;
    };
  }
}
