package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mockStatic;

import io.clusterrecovery.Change;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.HostState;
import io.clusterrecovery.Link;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.KubeadmJoin;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.shared.EtcdDiagnoser;
import io.clusterrecovery.etcd.internal.shared.KubeadmCertificates;
import io.clusterrecovery.etcd.internal.status.CertificateDates;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KubeadmGuardsTest {
  private final FakeClock clock = new FakeClock();
  private final FakeEtcd etcd = new FakeEtcd(clock);
  private final RunContext run = RunContext.builder().clock(clock).build();
  private final FakeHost host = FakeHost.named("m0");

  KubeadmGuardsTest() {
    host.on("").does(new RecordingHost("m0")::run);
    host.on("host-facts.sh").prints("looked=yes\n");
  }

  @Test
  void start_configurationOfAnotherNode_runsNoKubeadm() {
    MemberStarter.Start start = joinAs("three");

    assertThatThrownBy(() -> start.start(List.of()))
        .hasMessageContaining("registers the node 'three'");

    assertThat(new KubeadmJob(host, "two").exists()).isFalse();
  }

  @Test
  void start_kubeadmWasStartedBefore_doesNotWriteItsConfigurationAgain() {
    MemberStarter.Start start = joinAs("two");

    start.start(List.of());
    start.start(List.of());

    assertThat(host.commands()).extracting(HostScripts::nameOf).containsOnlyOnce("write-file.sh");
  }

  @Test
  void renew_kubeadmLeavesTheOldCertificate_restartsNothing() {
    assertThatThrownBy(() -> renew(Duration.ofDays(1))).hasMessageContaining("has not renewed");

    assertThat(run.changed()).extracting(Change::id).containsExactly("renew/certificates@m0");
  }

  /** Otherwise the restart of the next master would take the quorum. */
  @Test
  void renew_etcdDoesNotServeAfterItsRestart_fails() {
    host.on("systemctl stop kubelet")
        .does(stop -> {
          etcd.silence("one");
          return new CommandResult(0, "", "", Duration.ZERO);
        });

    assertThatThrownBy(() -> renew(RenewableCertificate.YEAR)).hasMessageContaining("serves again");
  }

  @Test
  void renew_shownPlan_runs() {
    withCertificate(
        RenewableCertificate.YEAR,
        () ->
            PlanContract.by(clock)
                .assertRuns(
                    "KubeadmCertificates", () -> KubeadmCertificates.on(host, etcd.cluster())));
  }

  @Test
  void ended_shownPlan_runs() {
    host.start("kubeadm-join-two", Command.of("kubeadm", "join"));

    PlanContract.by(clock)
        .assertRunsReadOnly(
            "KubeadmJoin.ended(String, RemoteHost)", () -> KubeadmJoin.ended("two", host));
  }

  @Test
  void watching_shownPlan_runs() {
    host.start("kubeadm-join-two", Command.of("kubeadm", "join"));

    PlanContract.by(clock)
        .assertRunsReadOnly(
            "EtcdDiagnoser.watching(RecoveryStep, List, Part[])",
            () ->
                EtcdDiagnoser.watching(
                    KubeadmJoin.ended("two", host), List.of(host), Link.Part.NODE));
  }

  private MemberStarter.Start joinAs(String node) {
    Secret configuration =
        Secret.of(
            "kind: JoinConfiguration\nnodeRegistration: {name: %s}\ncontrolPlane: {}\n"
                .formatted(node));
    return KubeadmStart.prepare(
        new MemberStarter.JoiningMember(
            "two", FakeEtcd.peer("two"), host, MemberStarter.Stage.UNSTARTED, "c", List.of()),
        new JoinSource.Given(member -> configuration),
        Optional.empty(),
        "/var/lib/etcd",
        run,
        Plan.of("grow", "two"));
  }

  private void renew(Duration leftAfterwards) {
    withCertificate(
        leftAfterwards, () -> run.carryOut(KubeadmCertificates.on(host, etcd.cluster())));
  }

  private void withCertificate(Duration leftAfterwards, Runnable renewal) {
    CertificateDates old = endingIn(Duration.ofDays(1));
    try (var dates = mockStatic(CertificateDates.class);
        var renewable = mockStatic(RenewableCertificates.class)) {
      dates
          .when(() -> CertificateDates.of(any(), any()))
          .thenAnswer(call ->
              host.commands().stream()
                      .map(HostScripts::nameOf)
                      .anyMatch("renew-certificates.sh"::equals)
                  ? endingIn(leftAfterwards)
                  : old);
      renewable
          .when(() -> RenewableCertificates.read(host, "/etc/kubernetes/pki", false))
          .thenReturn(
              List.of(
                  new RenewableCertificate(
                      "apiserver",
                      "apiserver.crt",
                      "RSA-2048",
                      "RSA-2048",
                      RenewableCertificate.YEAR)));
      renewal.run();
    }
  }

  private CertificateDates endingIn(Duration time) {
    return new CertificateDates(
        clock.now(),
        List.of(
            new HostState.CertificateSpan(
                "apiserver.crt", "CN=api", Instant.EPOCH, clock.now().plus(time))));
  }
}
