package io.clusterrecovery.k8s.internal.shared;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonParser;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.k8s.LocalServer;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.testkit.internal.release.Checkout;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

class AccessReviewTest {
  private static Optional<Refusal> review(String platform, int status, Predicate<String> allowed) {
    try (LocalServer server =
        new LocalServer(call -> {
          String body = new String(call.getRequestBody().readAllBytes(), UTF_8);
          String resource =
              body.isEmpty()
                  ? ""
                  : JsonDocument.text(
                      JsonParser.parseString(body), "spec", "resourceAttributes", "resource");
          byte[] answer =
              "{\"status\": {\"allowed\": %s}}".formatted(allowed.test(resource)).getBytes(UTF_8);
          call.sendResponseHeaders(status, answer.length);
          call.getResponseBody().write(answer);
          call.close();
        })) {
      return AccessReview.of(new ApiClient().setBasePath(server.url())).findMissing(platform);
    }
  }

  @Test
  void findMissing_administrator_needsNoFurtherReview() {
    assertThat(review("openshift4", 200, "*"::equals)).isEmpty();
  }

  @Test
  void findMissing_noRightToPods_namesTheRoleWhereThePlatformNeedsIt() {
    Predicate<String> allowed = resource -> !resource.matches("\\*|pods");

    assertThat(review("kubeadm", 200, allowed).orElseThrow().toString())
        .contains("may not list pods, delete pods.", "user: node-remover.");
    assertThat(review("systemd", 200, allowed)).isEmpty();
  }

  @Test
  void findMissing_loginIsRejected_isRefused() {
    assertThatThrownBy(() -> review("kubeadm", 401, any -> true))
        .hasMessageContaining("API_ACCESS_DENIED");
  }

  @Test
  void rights_eachOne_isGrantedByTheRoleThatTheAdviceNames() throws IOException {
    for (AccessReview.Right right : AccessReview.Right.readAll()) {
      Map<String, List<Map<String, List<String>>>> role =
          new Yaml()
              .load(
                  Files.readString(
                      Checkout.file("docs/permissions/" + right.role() + "-role.yaml")));

      assertThat(role.get("rules"))
          .as("%s", right)
          .anySatisfy(rule -> {
            assertThat(rule.get("apiGroups")).contains(right.group());
            assertThat(rule.get("resources")).contains(right.resource());
            assertThat(rule.get("verbs")).contains(right.verb());
            assertThat(rule.getOrDefault("resourceNames", List.of(right.name())))
                .contains(right.name());
          });
    }
  }
}
