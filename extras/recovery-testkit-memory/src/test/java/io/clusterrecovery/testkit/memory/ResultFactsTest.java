package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Outcome;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.StepRef;
import io.clusterrecovery.aws.DnsRecord;
import io.clusterrecovery.aws.DnsResult;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrReport;
import io.clusterrecovery.k8s.JudgedRequest;
import io.clusterrecovery.k8s.JudgedRequest.Approver;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The results of the real operations give their facts as fields. */
class ResultFactsTest {
  private Path folder;
  private InMemoryCluster cluster;

  @BeforeEach
  void start(@TempDir Path temporary) {
    folder = temporary;
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
  }

  @Test
  void restoreResult_firstAndRepeated_tellsSourceAndFormerMembersOnce() {
    Path snapshot = cluster.saveSnapshot();
    cluster.write("/later");
    cluster.lose("m1", "m2");
    QuorumRestorer restorer =
        cluster
            .restorer("m0")
            .fromSnapshot(snapshot)
            .acceptLossOfNewerData()
            .lost("m1", "m2")
            .build();

    RestoreResult first = cluster.carryOut(restorer);
    RestoreResult again = cluster.carryOut(restorer);

    assertThat(first.changed()).isNotEmpty();
    assertThat(first.sourceRevision()).hasValue(2);
    assertThat(first.revision()).isGreaterThan(1_000_000_000);
    assertThat(first.formerMembers()).extracting(EtcdMember::name).containsExactly("m1", "m2");
    assertThat(first.formerMembersRunning()).isEmpty();
    assertThat(again.changed()).isEmpty();
    assertThat(again.sourceRevision()).isEmpty();
    assertThat(again.formerMembers()).isEmpty();
  }

  @Test
  void membershipAndDnsResult_replacedMember_tellWhatWasThere() {
    cluster.lose("m2");
    cluster.create("m3");
    DnsUpdater updater =
        cluster
            .dnsUpdater()
            .record("etcd-2", cluster.address("m3"))
            .record("new", "10.0.0.99")
            .lost(cluster.address("m2"))
            .build();
    MemberExpander expander =
        cluster
            .expander("m0")
            .replace("m2", "m3", cluster.peerUrl("etcd-2"), cluster.host("m3"))
            .build();

    DnsResult dns = cluster.carryOut(updater);
    Membership grown = cluster.carryOut(expander);

    assertThat(dns.previous())
        .containsExactly(
            new DnsRecord("etcd-2.cluster.test", "A", 10, List.of(cluster.address("m2"))));
    assertThat(grown.added()).containsExactly("m3");
    assertThat(grown.removed()).containsExactly("m2");
    assertThat(cluster.carryOut(updater).previous()).isEmpty();
    assertThat(cluster.carryOut(expander).added()).isEmpty();
  }

  @Test
  void judgedRequest_expectedAndStranger_tellsApproverAndBrokenRules() {
    Instant before = cluster.clock().now();
    cluster.create("m3", "stranger");
    CsrApprover approver =
        cluster
            .approver()
            .acceptRequestsWithoutHost()
            .expectNode("m3", cluster.address("m3"))
            .createdAfter(before)
            .build();

    CsrReport first = cluster.carryOut(approver);
    CsrReport again = cluster.carryOut(approver);

    assertThat(first.ofNode("m3"))
        .extracting(JudgedRequest::approvedBy)
        .containsOnly(Approver.THIS_RUN);
    assertThat(again.ofNode("m3"))
        .extracting(JudgedRequest::approvedBy)
        .containsOnly(Approver.EARLIER_RUN);
    assertThat(first.approved())
        .extracting(JudgedRequest::kind)
        .containsExactlyInAnyOrder(CsrKind.CLIENT, CsrKind.SERVING);
    assertThat(first.ofNode("m3")).flatMap(JudgedRequest::brokenRules).isEmpty();
    JudgedRequest stranger = first.ofNode("stranger").get(0);
    assertThat(stranger.approvedBy()).isEqualTo(Approver.NOBODY);
    assertThat(stranger.brokenRules()).containsExactly("expected-node");
    assertThat(first.leftPending()).extracting(JudgedRequest::node).containsExactly("stranger");
    assertThat(cluster.awaitingApproval()).containsExactly("stranger");
  }

  @Test
  void report_secondStepIsRefused_hasOnlyTheResultOfTheFirst() {
    Runbook.Builder book =
        Runbook.named("two").clock(cluster.clock()).journal(folder.resolve("journal"));
    StepRef<DnsResult> dns =
        book.step("DNS", cluster.dnsUpdater().record("new", "10.0.0.99").build());
    StepRef<RestoreResult> restore =
        book.step("restore", results -> cluster.restorer("m0").fromOwnData().build());

    Report report = book.build().run();

    assertThat(report.outcome()).isEqualTo(Outcome.REFUSED);
    assertThat(report.result(dns)).map(DnsResult::zoneId).contains(InMemoryCluster.ZONE_ID);
    assertThat(report.result(restore)).isEmpty();
  }
}
