package io.clusterrecovery.k8s;

import static io.clusterrecovery.k8s.internal.openshift.FakeCluster.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.internal.csr.Certificates;
import io.clusterrecovery.k8s.internal.csr.FakeApi;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The findings before the controllers of a restored cluster are released. */
class ReleaseCheckTest {
  private static final String GROUP = "/apis/admissionregistration.k8s.io/v1";

  private final FakeClock clock = new FakeClock();
  @AutoClose private final FakeApi api = new FakeApi(clock);

  @BeforeEach
  void fill() {
    api.objects.put("/version", new JsonObject());
    api.objects.put(GROUP, new JsonObject());
    api.put(GROUP + "/mutatingwebhookconfigurations", "{'items': []}");
    api.put(
        GROUP + "/validatingwebhookconfigurations",
        """
        {'items': [{'metadata': {'name': 'policy'}, 'webhooks': [
          {'name': 'gone.policy', 'clientConfig': {'service': {'namespace': 'a', 'name': 'gone'}}},
          {'name': 'lost.policy', 'clientConfig': {'service': {'namespace': 'a', 'name': 'lost'}}},
          {'name': 'well.policy', 'clientConfig': {'service': {'namespace': 'a', 'name': 'well'}}},
          {'name': 'outside.policy', 'clientConfig': {'url': 'https://example.com'}}]}]}
        """);
    endpoints("lost", "master-1");
    endpoints("well", "worker-0");
    api.put("/api/v1/secrets", "{'items': []}");
  }

  @Test
  void look_webhooksWithoutABackend_areListed() {
    assertThat(found())
        .containsExactly(
            "no pod of service a/gone answers for webhook gone.policy",
            "no pod of service a/lost answers for webhook lost.policy");
  }

  @Test
  void look_certificates_thoseThatHaveExpiredAreListed() {
    JsonObject secrets = json("{'items': []}");
    String valid = Certificates.forAnotherKey();
    String broken = Base64.getEncoder().encodeToString("no certificate".getBytes(UTF_8));
    for (String text : List.of(valid, broken)) {
      secrets.getAsJsonArray("items").add(secret(text));
    }
    api.objects.put("/api/v1/secrets", secrets);
    assertThat(found()).noneMatch(line -> line.contains("secret"));

    clock.advance(Duration.ofDays(400));

    assertThat(found())
        .filteredOn(line -> line.contains("secret"))
        .singleElement()
        .asString()
        .startsWith("the certificate in secret shop/tls expired at ");
  }

  @Test
  void look_secretsThatTheLoginMayNotRead_areNamedAndTheRestIsListed() {
    api.fault = call -> call.endsWith("/secrets") ? 403 : null;

    assertThat(found())
        .hasSize(3)
        .last()
        .asString()
        .startsWith("certificates were not looked at: GET /api/v1/secrets was answered with 403");
  }

  @Test
  void carryOut_shownPlan_runs() {
    PlanContract.by(clock)
        .assertRunsReadOnly("ReleaseCheck", () -> ReleaseCheck.on(api.client(), "master-1"));
  }

  private List<String> found() {
    ReleaseCheck check = ReleaseCheck.on(api.client(), "master-1", "master-2");
    return check.prepare(RunContext.builder().clock(clock).build()).plan().notes();
  }

  private void endpoints(String service, String node) {
    String text = "{'subsets': [{'addresses': [{'ip': '10.0.0.1', 'nodeName': '%s'}]}]}";
    api.objects.put("/api/v1/namespaces/a/endpoints/" + service, json(text.formatted(node)));
  }

  private static JsonObject secret(String certificate) {
    String text = "{'metadata': {'namespace': 'shop', 'name': 'tls'}, 'data': {'tls.crt': '%s'}}";
    return json(text.formatted(certificate));
  }
}
