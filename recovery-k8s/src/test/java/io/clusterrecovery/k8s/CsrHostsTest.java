package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.csr.Kubelet;
import io.clusterrecovery.k8s.internal.csr.RequestFixture;
import io.clusterrecovery.testkit.FakeClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nodes whose hosts can be asked which kubelet runs there. */
class CsrHostsTest extends ApproverSetup {
  private final RemoteHost host = mock();
  private Instant kubeletStarted = FakeClock.START.minusSeconds(5);
  private String keys = "";

  @BeforeEach
  void answer() {
    when(host.name()).thenReturn("10.0.1.13");
    when(host.run(any())).thenAnswer(call -> kubelet());
  }

  @Test
  void approve_requestWhoseKeyIsOnTheHost_doesNotWaitForRivals() {
    keys = "key kubelet-client.key.tmp %s -%n".formatted(digest(RequestFixture.KEY));
    Kubelet.on(api, NODE, IP);
    api.add(RequestFixture.client(NODE));
    run().carryOut(approver(host).build());
    assertThat(api.approved()).hasSize(2);
    assertThat(clock.elapsed()).isLessThan(Duration.ofSeconds(5));
  }

  /** Somebody with a bootstrap token may have asked before the kubelet did. */
  @Test
  void approve_requestWhoseKeyTheKubeletKeepsInMemory_waitsForRivals() {
    Kubelet.on(api, NODE, IP).asksForClient();
    run().carryOut(approver(host).build());
    assertThat(api.approved()).hasSize(2);
    assertThat(clock.elapsed()).isGreaterThan(Duration.ofSeconds(9));
  }

  @Test
  void approve_kubeletThatPauses_isRestartedOnceAndAsks() {
    Kubelet kubelet = Kubelet.on(api, NODE, IP);
    when(host.run(restart()))
        .thenAnswer(call -> {
          kubeletStarted = clock.now();
          api.add(RequestFixture.client(NODE).named("after-restart").created(clock.now()));
          return new CommandResult(0, "", "", Duration.ZERO);
        });
    api.afterApproval = api.afterApproval.andThen(csr -> servingWasAskedFor(clock.now()));
    RunContext run = run();
    run.carryOut(approver(host).build());
    assertThat(kubelet.node()).isEqualTo(NODE);
    assertThat(run.changed()).extracting(Change::id).containsOnlyOnce("restart-kubelet/" + NODE);
    assertThat(api.approved()).containsExactly("after-restart", "serving-of-master-3");
  }

  /** A restart makes a node that is Ready already NotReady for a moment. */
  @Test
  void approve_kubeletThatPausesBeforeItsServingRequest_isRestartedAndItsNodeReadyAgain() {
    Duration back = Duration.ofSeconds(20);
    keys = "serving true\n";
    api.add(RequestFixture.client(NODE).named("client"));
    api.afterApproval =
        csr -> {
          api.issue(JsonDocument.text(csr, "metadata", "name"));
          api.objects.putIfAbsent("/api/v1/nodes/" + NODE, readyAt(clock.now()));
        };
    when(host.run(restart()))
        .thenAnswer(call -> {
          Instant restarted = clock.now().plusSeconds(2);
          api.add(
              RequestFixture.serving(NODE, Keys.p256(), Pkcs10s.dns(NODE), Pkcs10s.ip(IP))
                  .named("serving")
                  .created(restarted));
          api.beforeEachList =
              fake -> {
                if (clock.now().isAfter(restarted.plus(back))) {
                  fake.objects.put("/api/v1/nodes/" + NODE, readyAt(clock.now()));
                }
              };
          String out = "Welcome to this host.\nstarted %d\n".formatted(restarted.getEpochSecond());
          return new CommandResult(0, out, "", Duration.ZERO);
        });
    run().carryOut(approver(host).build());
    assertThat(api.approved()).containsExactly("client", "serving");
    assertThat(clock.elapsed()).isBetween(back, back.plusSeconds(20));
  }

  private static Command restart() {
    return argThat(
        c -> c != null && String.join(" ", c.arguments()).contains("start kubelet.service"));
  }

  private static JsonObject readyAt(Instant heartbeat) {
    return JsonParser.parseString(
            """
            {"metadata": {"name": "%s", "creationTimestamp": "%s"}, "status": {"conditions": [
              {"type": "Ready", "status": "True", "lastHeartbeatTime": "%s"}]}}
            """
                .formatted(NODE, heartbeat, heartbeat))
        .getAsJsonObject();
  }

  @Test
  void approve_requestsOfEarlierKubelets_areHeldAndTheLatestApproved() {
    kubeletStarted = FakeClock.START.plusSeconds(100);
    for (int i = 0; i < 4; i++) {
      api.add(
          RequestFixture.client(NODE, Keys.p256())
              .named("earlier-" + i)
              .created(FakeClock.START.plusSeconds(20L * i)));
    }
    Kubelet.on(api, NODE, IP);
    api.add(
        RequestFixture.client(NODE, Keys.p256())
            .named("living")
            .created(FakeClock.START.plusSeconds(102)));
    api.afterApproval = api.afterApproval.andThen(csr -> servingWasAskedFor(kubeletStarted));
    CsrReport report = run().carryOut(approver(host).build());
    assertThat(api.approved()).containsExactlyInAnyOrder("living", "serving-of-master-3");
    assertThat(report.leftPending())
        .hasSize(4)
        .allSatisfy(r -> assertThat(r.decision().toString()).contains("living-kubelet"));
  }

  @Test
  void approve_twoOfTheRunningKubeletsTime_isRefused() {
    Kubelet.on(api, NODE, IP).asksForClient();
    api.add(RequestFixture.client(NODE, Keys.p256()).named("of-a-token-holder"));
    RefusedException refused = failure(RefusedException.class, approver(host));
    assertThat(refused.code()).isEqualTo(Code.CSR_AMBIGUOUS);
    assertThat(api.writes()).isEmpty();
  }

  @Test
  void approve_kubeletRestartsAfterTheApproval_isApprovedAgainAndReported() {
    api.add(RequestFixture.client(NODE).named("first"));
    Kubelet kubelet = Kubelet.on(api, NODE, IP);
    api.afterApproval =
        csr -> {
          if (JsonDocument.text(csr, "metadata", "name").equals("first")) {
            api.issue("first");
            kubeletStarted = FakeClock.START.plusSeconds(30);
            api.add(
                RequestFixture.client(NODE, Keys.p256())
                    .named("second")
                    .created(FakeClock.START.plusSeconds(31)));
          } else {
            kubelet.accept(csr);
            servingWasAskedFor(kubeletStarted);
          }
        };
    CsrReport report = run().carryOut(approver(host).build());
    assertThat(report.approvedAgain()).extracting(JudgedRequest::name).containsExactly("second");
    assertThat(report.toString()).contains("approved again: client of master-3");
    assertThat(api.approved()).containsExactly("first", "second", "serving-of-master-3");
  }

  @Test
  void approve_hostThatCannotBeAsked_waitsAndSaysSo() {
    when(host.run(any()))
        .thenThrow(
            new RefusedException(new Refusal(Code.HOST_UNREACHABLE, "no answer", "look"), null));
    Kubelet.on(api, NODE, IP).asksForClient();
    RuntimeException failed =
        failure(RuntimeException.class, approver(host).clientLimit(Duration.ofMinutes(1)));
    assertThat(failed).hasMessageContaining("could not be checked");
    assertThat(api.writes()).isEmpty();
  }

  @Test
  void approve_newestAllowed_takesItAfterTheRivalWaitAndSaysSo() {
    api.add(RequestFixture.client(NODE, Keys.p256()).named("older"));
    Kubelet.on(api, NODE, IP);
    api.add(
        RequestFixture.client(NODE, Keys.p256())
            .named("newest")
            .created(FakeClock.START.plusSeconds(1)));
    CsrReport report = run().carryOut(approver().allowNewest().build());
    assertThat(api.approved()).containsExactly("newest", "serving-of-master-3");
    assertThat(report.forced()).containsExactly("allowNewest()");
    assertThat(clock.elapsed()).isGreaterThan(Duration.ofSeconds(9));
  }

  @Test
  void approve_newestAllowedButTwoOfOneSecond_isRefused() {
    api.add(RequestFixture.client(NODE, Keys.p256()).named("one"));
    api.add(RequestFixture.client(NODE, Keys.p256()).named("other"));
    RefusedException refused = failure(RefusedException.class, approver().allowNewest());
    assertThat(refused.code()).isEqualTo(Code.CSR_AMBIGUOUS);
  }

  private void servingWasAskedFor(Instant at) {
    api.requests.values().stream()
        .filter(r -> JsonDocument.text(r, "metadata", "name").startsWith("serving"))
        .forEach(
            r -> r.getAsJsonObject("metadata").addProperty("creationTimestamp", at.toString()));
  }

  private CommandResult kubelet() {
    Duration age = Duration.between(kubeletStarted, clock.now());
    double up = 10_000;
    double ticks = (up - age.toMillis() / 1000.0) * 100;
    return new CommandResult(
        0, "kubelet %.0f 100 %.2f%n".formatted(ticks, up) + keys, "", Duration.ZERO);
  }
}
