package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Change;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.internal.csr.Kubelet;
import io.clusterrecovery.k8s.internal.csr.RequestFixture;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Kubelets whose first certificate gets its key on their host. */
class HostCertificatesTest extends ApproverSetup {
  private static final KeyPair KEY = Keys.p256();
  private static final String OURS = "cluster-recovery-" + digest(KEY).substring(0, 32);

  private final RemoteHost host = mock();
  private boolean keyMade;
  private boolean installed;
  private int statusOfKey;
  private int statusOfInstallation;

  @BeforeEach
  void answer() {
    when(host.name()).thenReturn(IP);
    when(host.run(any())).thenAnswer(call -> run(call.getArgument(0)));
    Kubelet.on(api, NODE, IP);
  }

  @Test
  void approve_kubeletWithoutCertificate_isGivenOneWithoutAWait() {
    api.add(RequestFixture.client(NODE, Keys.p256()).named("of-the-kubelet-or-a-stranger"));
    RunContext run = run();
    List<String> changes =
        List.of(
            "request-certificate/master-3",
            "approve-csr/master-3/client",
            "restart-kubelet/master-3",
            "approve-csr/master-3/serving");
    assertThat(run().plan(approver(host).build()).changes())
        .extracting(Change::id)
        .isEqualTo(changes);

    run.carryOut(approver(host).build());

    assertThat(installed).isTrue();
    assertThat(api.approved()).containsExactly(OURS, "serving-of-master-3");
    assertThat(clock.elapsed()).isLessThan(Duration.ofSeconds(2));
    assertThat(run.changed()).extracting(Change::id).containsExactlyInAnyOrderElementsOf(changes);
  }

  /** Somebody with a bootstrap token may have asked before the kubelet did. */
  @Test
  void approve_clientThatMayNotRequest_waitsForRivalsOfTheKubeletsRequest() {
    api.denied.add("create");
    api.add(RequestFixture.client(NODE, Keys.p256()).named("of-the-kubelet"));
    run().carryOut(approver(host).build());
    assertThat(keyMade).isFalse();
    assertThat(api.approved()).containsExactly("of-the-kubelet", "serving-of-master-3");
    assertThat(clock.elapsed()).isGreaterThan(Duration.ofSeconds(9));
  }

  @Test
  void approve_hostThatCannotMakeAKey_goesByTheKubeletsRequest() {
    statusOfKey = 127;
    api.add(RequestFixture.client(NODE, Keys.p256()).named("of-the-kubelet"));
    run().carryOut(approver(host).build());
    assertThat(api.approved()).containsExactly("of-the-kubelet", "serving-of-master-3");
  }

  /** The program was killed between the two. */
  @Test
  void approve_certificateIssuedButNotInstalled_isInstalled() {
    keyMade = true;
    api.add(
        RequestFixture.client(NODE, KEY).named(OURS).by("kubernetes-admin", List.of("any-group")));
    api.approveByCluster(OURS);
    RunContext run = run();
    run.carryOut(approver(host).build());
    assertThat(installed).isTrue();
    assertThat(run.changed()).extracting(Change::id).containsExactly("restart-kubelet/master-3");
  }

  @Test
  void approve_installationFails_isTriedAgain() {
    statusOfInstallation = 1;
    api.add(RequestFixture.client(NODE, Keys.p256()).named("of-the-kubelet"));
    Duration mended = Duration.ofSeconds(20);
    api.beforeEachList =
        fake -> statusOfInstallation = clock.elapsed().compareTo(mended) > 0 ? 0 : 1;
    run().carryOut(approver(host).build());
    assertThat(installed).isTrue();
    assertThat(clock.elapsed()).isBetween(mended, mended.plusSeconds(10));
  }

  private CommandResult run(Command command) {
    String script = String.join(" ", command.arguments());
    if (script.contains("openssl req")) {
      keyMade = statusOfKey == 0;
      String request = Pkcs10s.pem(KEY, RequestFixture.subject(NODE));
      return result(statusOfKey, "Welcome to this host.\n" + request);
    }
    if (script.contains("kubelet-client-updated")) {
      installed = statusOfInstallation == 0;
      return result(statusOfInstallation, "");
    }
    String look = "kubelet 100 100 1001\n" + (installed ? "" : "no certificate\n");
    String file = installed ? "kubelet-client-current.pem" : "kubelet-client-recovery.key";
    return result(0, keyMade ? look + "key " + file + " " + digest(KEY) + " -\n" : look);
  }

  private static CommandResult result(int status, String out) {
    return new CommandResult(status, out, "", Duration.ZERO);
  }
}
