package io.clusterrecovery.k8s.internal.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.clusterrecovery.Change;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.k8s.CleanReport;
import io.clusterrecovery.k8s.ClusterCleaner;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.DocumentedRole;
import io.clusterrecovery.k8s.internal.api.Forger;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.RoleGiver;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabExtension;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cleaner against the admission of a real API server. */
// Takes about 40 s.
class BlockingWebhooksIT {
  private static final String FOLDER =
      "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";

  /** Nothing listens there, and no Endpoints tell that. */
  private static final String CLOSED_PORT = "url: 'https://127.0.0.1:1'";

  private static final String NO_SERVICE = "service: {namespace: default, name: gone}";

  @RegisterExtension
  static final LabExtension LAB = LabExtension.of(Lab.builder().hosts("master-0").kubernetes(true));

  private static ApiClient admin;
  private static ApiClient withRole;
  private static KubeApi api;

  @BeforeAll
  static void start(Lab lab) {
    admin = Forger.client(lab.kubeconfig());
    api = KubeApi.of(admin);
    withRole = new RoleGiver(lab.kubeconfig()).give(DocumentedRole.of("cluster-cleaner-role.yaml"));
  }

  @AfterEach
  void removeWebhooks() {
    api.delete(FOLDER, new JsonObject());
  }

  @Test
  void dryRun_eachSample_isAdmittedAndThenNamesADeadWebhook() {
    List<NeededWrite> writes =
        NeededWrite.all(Optional.of("master-0")).stream()
            .filter(write -> write.sample().isPresent())
            .toList();
    writes.forEach(write -> awaitAnswer(write, "admitted"));
    assertThat(api.find("/api/v1/nodes/cluster-recovery-dry-run")).isEmpty();

    install("all", "*/*", CLOSED_PORT, "{}");

    writes.forEach(write -> awaitAnswer(write, "failed calling webhook \"all.policy.test\""));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void clean_deadWebhooks_suspendsThatForSecretsAndNotThatOfOneNamespace(boolean mayTry) {
    install("shop", "pods", NO_SERVICE, "{matchLabels: {'kubernetes.io/metadata.name': shop}}");
    install("manager", "secrets", NO_SERVICE, "{}");
    awaitAnswer(secret(), "manager.policy.test");

    assertThat(clean(mayTry ? admin : withRole).changes())
        .extracting(Change::on)
        .containsExactly("manager");
    awaitAnswer(secret(), "admitted");
  }

  @Test
  void clean_oneWebhookHidesAnother_suspendsBoth() {
    install("first", "secrets", CLOSED_PORT, "{}");
    install("second", "secrets", CLOSED_PORT, "{}");
    awaitAnswer(secret(), "policy.test");

    assertThat(clean(admin).changes())
        .extracting(Change::on)
        .containsExactlyInAnyOrder("first", "second");
    assertThat(clean(admin).troubled()).as("both are tried, and suspended again").hasSize(1);
    awaitAnswer(secret(), "admitted");
  }

  private static CleanReport clean(ApiClient client) {
    return ClusterCleaner.on(client)
        .restoredAt(Instant.now())
        .only("blocking-webhooks")
        .build()
        .clean();
  }

  private static NeededWrite secret() {
    return new NeededWrite("CREATE", "", "secrets", "kube-system", Optional.of("{}"));
  }

  private static void awaitAnswer(NeededWrite write, String words) {
    RunContext.standalone()
        .await(
            Wait.named(words + ": " + write, Duration.ofSeconds(30)),
            () -> {
              String answer = "admitted";
              try {
                write.tryOn(api);
              } catch (ApiFailure e) {
                answer = e.said();
              }
              return answer.contains(words) ? Poll.done(true) : Poll.notYet(answer);
            });
  }

  private static void install(String name, String resource, String target, String selector) {
    api.post(
        FOLDER,
        JsonParser.parseString(
                """
                {metadata: {name: %1$s}, webhooks: [{name: %1$s.policy.test, sideEffects: None,
                  admissionReviewVersions: [v1], clientConfig: {%3$s}, namespaceSelector: %4$s,
                  rules: [{apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['%2$s']}]}]}
                """
                    .formatted(name, resource, target, selector))
            .getAsJsonObject());
  }
}
