package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.DnsRecords;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.internal.shared.plan.MasterNames;
import io.clusterrecovery.site.internal.check.CheckFindings;
import io.clusterrecovery.site.internal.check.CloudForecast;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CloudForecastTest {
  @TempDir Path folder;
  private final CheckFindings findings = new CheckFindings();

  private InMemoryCluster start() {
    return InMemoryCluster.start(folder, "a", "b");
  }

  private List<Refusal> plan(
      String masters, BiFunction<CloudForecast, RunContext, List<Refusal>> look)
      throws IOException {
    try (ClusterDescription site =
        ClusterDescription.read(
            Files.writeString(
                folder.resolve("site.yaml"),
                "platform: kubeadm\nmasters: {%s}\n".formatted(masters)))) {
      return look.apply(
          new CloudForecast(site.unwrap(), findings),
          RunContext.builder().clock(new FakeClock()).build());
    }
  }

  @Test
  void planDns_siteNamesAnotherMastersRecord_refusesUntilItIsCorrected() throws IOException {
    InMemoryCluster cluster = start();
    Map<String, String> before = cluster.records();
    DnsRecords zone = cluster.dnsUpdater().asPort();
    String master = "a: {address: " + cluster.address("a") + ", dns: %s}";

    assertThat(plan(master.formatted("etcd-1"), (cloud, run) -> cloud.planDns(zone, run)))
        .singleElement()
        .asString()
        .contains("etcd-1", cluster.address("b"), cluster.address("a"));
    assertThat(plan(master.formatted("etcd-0"), (cloud, run) -> cloud.planDns(zone, run)))
        .isEmpty();
    assertThat(cluster.records()).isEqualTo(before);
  }

  @Test
  void planDns_ttlOutlastsTheRunsWait_warns() throws IOException {
    InMemoryCluster cluster = start();
    DnsRecords zone = cluster.dnsUpdater().oldTtlLimit(Duration.ofSeconds(1)).asPort();

    assertThat(plan("a: " + cluster.address("a"), (cloud, run) -> cloud.planDns(zone, run)))
        .isEmpty();
    assertThat(findings.warnings(new MasterNames(Map.of())))
        .singleElement()
        .asString()
        .contains("old answers");
  }

  @Test
  void planDns_zoneLacksTheMembersNames_refuses() throws IOException {
    DnsRecords zone = start().dnsUpdater().asPort();

    assertThat(
            plan(
                "a: {address: 192.0.2.99, peerUrl: 'https://a.test:2380'}",
                (cloud, run) -> cloud.planDns(zone, run)))
        .extracting(Refusal::code)
        .containsExactly(Code.ZONE_UNKNOWN);
  }

  @Test
  void planTargets_healthyTargetIsNoMasterOfTheSite_refuses() throws IOException {
    InMemoryCluster cluster = start();
    TargetPool pool = cluster.loadBalancerUpdater().asPort();

    assertThat(plan("a: " + cluster.address("a"), (cloud, run) -> cloud.planTargets(pool, run)))
        .extracting(Refusal::code)
        .containsExactly(Code.TARGET_NOT_NAMED);
  }
}
