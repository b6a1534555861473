package io.clusterrecovery.site.internal.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.clusterrecovery.Master;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterOperations;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewMastersTest {
  private static final String MACHINES =
      """
      {'items': [{'metadata': {'name': 'm3', 'creationTimestamp': '2020-01-01T00:00:00Z',
          'labels': {'machine.openshift.io/cluster-api-machine-role': 'master'}},
        'status': {'addresses': [{'type': 'InternalIP', 'address': '10.0.0.13'},
          {'type': 'InternalDNS', 'address': 'm3'}]}}]}
      """;
  private static final String KUBECONFIG =
      """
      current-context: it
      contexts: [{name: it, context: {cluster: it, user: it}}]
      clusters: [{name: it, cluster: {server: 'http://api.test:6443'}}]
      users: [{name: it, user: {token: none}}]
      """;
  private static final String SITE =
      """
      platform: openshift4
      masters: {m0: 10.0.0.10}
      kubernetes: {kubeconfig: kubeconfig}
      """;

  @Test
  void newMasters_shownPlan_runsThroughAnotherTunnel(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("kubeconfig"), KUBECONFIG);
    Path site = Files.writeString(folder.resolve("site.yaml"), SITE);
    HttpServer api =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    api.createContext("/", NewMastersTest::answer);
    api.start();
    List<ClusterDescription> opened = new ArrayList<>();
    try (FakeHost host = FakeHost.named("m0")) {
      host.listens("10.0.0.10", 6443, api.getAddress().getPort()).on("");

      List<Master> found =
          PlanContract.by(new FakeClock())
              .assertRunsReadOnly(
                  "ClusterOperations.newMasters()",
                  () -> {
                    ClusterDescription cluster =
                        ClusterDescription.reader().hosts(Map.of("10.0.0.10", host)).read(site);
                    opened.add(cluster);
                    return ClusterOperations.of(cluster).newMasters();
                  });

      assertThat(found).extracting(Master::name).containsExactly("m3");
    } finally {
      opened.forEach(ClusterDescription::close);
      api.stop(0);
    }
  }

  private static void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String json =
        switch (path.substring(path.lastIndexOf('/') + 1)) {
          case "v1beta1" -> "{'resources': [{'name': 'machines'}]}";
          case "machines" -> MACHINES;
          case "m3" -> "{'status': {'conditions': [{'type': 'Ready', 'status': 'True'}]}}";
          default -> "{}";
        };
    byte[] body = json.replace('\'', '"').getBytes(UTF_8);
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }
}
