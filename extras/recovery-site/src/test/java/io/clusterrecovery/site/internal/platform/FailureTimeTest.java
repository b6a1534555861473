package io.clusterrecovery.site.internal.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.site.internal.nodes.OldNodesWarning;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The API is a server of this test, which has one lease. */
class FailureTimeTest {
  private static final Instant NOW = Instant.parse("2026-05-01T10:00:00Z");

  private HttpServer api;

  @BeforeEach
  void startApi() throws IOException {
    api = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    serve("/readyz", 200, "ok");
    api.start();
  }

  @AfterEach
  void stopApi() {
    api.stop(0);
  }

  /** The last column is the time of the failure. */
  @ParameterizedTest
  @CsvSource({
    "dead, 08:00:00, true, 08:00:01",
    "dead, 08:00:00, false, 08:00:01",
    "dead, 09:59:55, true, 09:59:20",
    "deleted, 08:00:00, true, 09:40:00",
    "deleted, 08:00:00, false, 09:59:20"
  })
  void find_byTheLastReport_isBeforeNewHostsAndLeavesLivingNodesAlive(
      String node, String renewed, boolean hostsExist, String failed) {
    serveLease(200, "{\"spec\": {\"renewTime\": \"2026-05-01T%s.000000Z\"}}".formatted(renewed));

    assertThat(new FailureTime(client(), List.of(node), hostsExist).find(NOW))
        .isEqualTo("2026-05-01T" + failed + "Z");
  }

  @ParameterizedTest
  @CsvSource({
    "True, 192.0.2.1, 06:59:20",
    "Unknown, 192.0.2.1, 09:59:20",
    "True, 192.0.2.2, 09:59:20"
  })
  void findBefore_readySuccessorWithTheSameName_isBeforeItsNode(
      String ready, String address, String failed) {
    serveLease(200, "{\"spec\": {\"renewTime\": \"2026-05-01T09:59:55.000000Z\"}}");
    serve(
        "/api/v1/nodes/dead",
        200,
        """
        {"metadata": {"creationTimestamp": "2026-05-01T07:00:00Z", "labels": {"node-role.kubernetes.io/master": ""}},
         "status": {"addresses": [{"type": "InternalIP", "address": "192.0.2.1"}], "conditions": [{"type": "Ready", "status": "%s"}]}}
        """
            .formatted(ready));

    assertThat(
            new FailureTime(client(), List.of("dead"), true)
                .findBefore(List.of(new Master("dead", address)), NOW))
        .isEqualTo("2026-05-01T" + failed + "Z");
  }

  @Test
  void find_youngNodeWithoutALease_isAfterItsHeartbeat() {
    serveLease(404, "{}");
    serve(
        "/api/v1/nodes/dead",
        200,
        """
        {"metadata": {"creationTimestamp": "2026-05-01T09:55:00Z"},
         "status": {"conditions": [{"type": "Ready", "status": "Unknown", "lastHeartbeatTime": "2026-05-01T09:55:00Z"}]}}
        """);

    assertThat(new FailureTime(client(), List.of("dead"), true).find(NOW))
        .isEqualTo("2026-05-01T09:55:01Z");
  }

  @Test
  void find_apiFails_isRefused() {
    serveLease(503, "{}");

    assertThatThrownBy(() -> new FailureTime(client(), List.of("dead"), true).find(NOW))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo(Code.API_UNREACHABLE));
  }

  @ParameterizedTest
  @CsvSource({"dead, 200, 1", "other, 200, 0", "dead, 403, 0"})
  void leftNodes_nameOfANewMaster_warnsOfASilentNodeAndNeverRefuses(
      String name, int status, int warnings) {
    serveLease(status, "{\"spec\": {\"renewTime\": \"2020-05-01T08:00:00.000000Z\"}}");

    Plan plan =
        RunContext.standalone().plan(new OldNodesWarning(client(), List.of(name), List::of));

    assertThat(plan.warnings()).hasSize(warnings);
    assertThat(plan.refusals()).isEmpty();
  }

  private void serveLease(int status, String lease) {
    serve("/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/dead", status, lease);
  }

  private void serve(String path, int status, String body) {
    api.createContext(
        path,
        exchange -> {
          exchange.getResponseHeaders().add("Content-Type", "application/json");
          exchange.sendResponseHeaders(status, 0);
          exchange.getResponseBody().write(body.getBytes(UTF_8));
          exchange.close();
        });
  }

  private ApiClient client() {
    return new ApiClient().setBasePath("http://localhost:" + api.getAddress().getPort());
  }
}
