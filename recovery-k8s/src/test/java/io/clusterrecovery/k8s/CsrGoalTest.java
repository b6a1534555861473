package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.ListedObjects;
import io.clusterrecovery.k8s.internal.csr.RequestFixture;
import io.clusterrecovery.testkit.FakeClock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;
import org.junit.jupiter.api.Test;

/** An approval succeeds only if the request that the kubelet waits for is issued. */
class CsrGoalTest extends ApproverSetup {
  private static final String PUBLIC = "203.0.113.7";

  CsrGoalTest() {
    api.afterApproval = csr -> api.issue(JsonDocument.text(csr, "metadata", "name"));
  }

  @Test
  void approve_servingRequestWithAnotherAddress_isRefusedUntilThatIsExpected() {
    api.add(serving("both", IP, PUBLIC));

    RefusedException refused = failure(RefusedException.class, approver());
    run()
        .carryOut(
            CsrApprover.on(api.client())
                .acceptRequestsWithoutHost()
                .feeds(ListedObjects::new)
                .expectNode(NODE, IP, PUBLIC)
                .createdAfter(FakeClock.START)
                .build());

    assertThat(refused.code()).isEqualTo(Code.CSR_HELD);
    assertThat(refused.found()).contains("both", PUBLIC);
    assertThat(api.approved()).containsExactly("both");
  }

  @Test
  void approve_newerRequestBreaksARule_failsAtOnceThoughTheOlderIsIssued() {
    api.add(serving("dropped", IP));
    api.afterApproval =
        api.afterApproval.andThen(
            csr -> api.add(serving("current", IP, PUBLIC).created(FakeClock.START.plusSeconds(1))));

    RecoveryException failure = failure(RecoveryException.class, approver());

    assertThat(failure.code()).isEqualTo(Code.CSR_HELD);
    assertThat(failure.found()).contains("current");
    assertThat(clock.elapsed()).isLessThan(Duration.ofSeconds(5));
  }

  @Test
  void approve_heldRequestIsOlderThanTheClientRequest_waitsForTheNextOne() {
    api.add(serving("old", "10.0.1.11"));
    api.add(RequestFixture.client(NODE).named("client").created(FakeClock.START.plusSeconds(1)));
    api.beforeEachList =
        now -> {
          if (clock.elapsed().toSeconds() >= 30) {
            now.requests.computeIfAbsent(
                "new", n -> serving(n, IP).created(clock.now()).document());
          }
        };

    run().carryOut(approver().build());

    assertThat(api.approved()).containsExactly("client", "new");
  }

  @Test
  void plan_heldRequestWhileTheClientRequestIsPending_isNotTheKubelets() {
    api.add(RequestFixture.client(NODE).named("client"));
    api.add(serving("forged", "10.66.66.66").created(FakeClock.START.plusSeconds(1)));

    assertThat(run().plan(approver().build()).refusals()).isEmpty();
  }

  @Test
  void approve_anotherApproverHasIssuedARequestWithMoreNames_succeeds() {
    api.add(serving("both", IP, PUBLIC)).approveByCluster("both");

    assertThat(run().carryOut(approver().build()).approved()).isEmpty();
  }

  @Test
  void approve_strangerAsksInTheNodesName_doesNotCountAsNewer() {
    api.add(serving("own", IP));
    api.add(
        serving("forged", IP)
            .by("mallory", List.of("system:authenticated"))
            .created(FakeClock.START.plusSeconds(1)));

    CsrReport report = run().carryOut(approver().build());

    assertThat(api.approved()).containsExactly("own");
    assertThat(report.leftPending()).extracting(JudgedRequest::name).containsExactly("forged");
  }

  @Test
  void approve_anotherNodeHadAServingCertificate_waitsAsLongAsThePlanSays() {
    api.add(RequestFixture.serving("worker-1", "10.0.1.50").named("other"))
        .approveByCluster("other");
    api.add(RequestFixture.client(NODE).named("client")).approveByCluster("client");
    api.beforeEachList =
        now -> {
          if (clock.elapsed().toMinutes() >= 2) {
            now.requests.remove("other");
            now.requests.computeIfAbsent("late", name -> serving(name, IP).document());
          }
        };

    assertThat(run().carryOut(approver().build()).approved())
        .extracting(JudgedRequest::name)
        .containsExactly("late");
  }

  @Test
  void approve_secondClientRequest_succeedsOnceTheNamedRequestsAreDeleted() {
    api.add(RequestFixture.client(NODE, Keys.p256()).named("first")).approveByCluster("first");
    api.add(
        RequestFixture.client(NODE, Keys.p256())
            .named("second")
            .created(FakeClock.START.plusSeconds(1)));

    RefusedException refused = failure(RefusedException.class, approver());
    api.requests.keySet().removeIf(refused.found()::contains);
    api.add(RequestFixture.client(NODE, Keys.p256()).named("third"));
    run().carryOut(approver().build());

    assertThat(refused.found()).contains("first, second");
    assertThat(api.approved()).containsExactly("third");
  }

  @Test
  void approve_livingNodeAsksForItsServingCertificate_needsNoWordThatItIsLost() {
    api.objects.put("/api/v1/nodes/" + NODE, new JsonObject());
    api.add(serving("own", IP));

    run().carryOut(approver().build());

    assertThat(api.approved()).containsExactly("own");
  }

  static RequestFixture serving(String name, String... addresses) {
    return RequestFixture.serving(
            NODE, Keys.p256(), Stream.of(addresses).map(Pkcs10s::ip).toArray(GeneralName[]::new))
        .named(name);
  }
}
