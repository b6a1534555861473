package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.FakeHost;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class JoinEndpointTest {
  private final FakeHost host = FakeHost.named("host-two");
  private final FakeHost master = FakeHost.named("host-one");
  private final RunContext run = RunContext.builder().clock(new FakeClock()).build();

  JoinEndpointTest() {
    master.on("inventory.sh").prints(PrintedInventory.of("", "pods="));
    master.on("kubeadm-config").prints("10.0.0.1:6443\n");
    host.on("curl").fails(28, "");
    host.on("ask-resolver.sh").fails(2, "");
    host.on("https://10.0.0.1:6443/version").prints("{}");
  }

  @Test
  void await_endpointIsSilent_refusesUntilTheConfigMapIsCorrected() {
    clusterInfo("10.0.0.9:6443");
    assertThat(planned().warnings()).singleElement().asString().contains("10.0.0.9:6443");
    assertThat(catchThrowableOfType(RefusedException.class, () -> endpoint().await(run)).code())
        .isEqualTo(Code.ENDPOINT_UNREACHABLE);

    clusterInfo("10.0.0.1:6443");
    assertThat(planned().warnings()).isEmpty();
    endpoint().await(run);
  }

  @Test
  void judge_onlyKubeadmsConfigurationIsOld_warns() {
    clusterInfo("10.0.0.1:6443");
    master.on("kubeadm-config").prints("10.0.0.1:6443\nold.example.com\n");

    assertThat(planned().warnings()).singleElement().asString().contains("old.example.com:6443");
  }

  @Test
  void await_balancerAnswersLater_waits() {
    clusterInfo("api.example.com:6443");
    AtomicInteger tries = new AtomicInteger();
    host.on("api.example.com:6443/version")
        .does(
            curl -> new CommandResult(tries.incrementAndGet() < 60 ? 7 : 0, "", "", Duration.ZERO));

    endpoint().await(run);

    assertThat(tries).hasValue(60);
  }

  @Test
  void await_hostHasNoCurl_saysSoAndGoesOn() {
    host.on("curl").fails(127, "curl: not found");

    assertThat(planned().notes()).singleElement().asString().contains("was not tried");
    endpoint().await(run);
  }

  @Test
  void await_endpointIsTheNewHost_doesNotWaitForItself() {
    clusterInfo("10.0.0.2:6443");
    host.on("-t nat").prints("");

    endpoint().await(run);

    assertThat(endpoint().check()).isEmpty();
    assertThat(endpoint().findOwn()).contains("10.0.0.2:6443");
  }

  @Test
  void check_joinThatCannotWork_isRefused() {
    clusterInfo("10.0.0.9:6443");
    assertThat(endpoint().check().map(Refusal::code)).contains(Code.ENDPOINT_UNREACHABLE);

    clusterInfo("10.0.0.2:6443");
    host.on("-t nat").fails(127, "iptables: not found");
    assertThat(endpoint().check().map(Refusal::code)).contains(Code.TOOL_MISSING);
  }

  private void clusterInfo(String server) {
    host.on("10.0.0.1:6443/api/v1/namespaces/kube-public")
        .prints("{\"kubeconfig\": \"- cluster:\\n    server: https://" + server + "\\n  name: \"}");
  }

  private Plan planned() {
    Plan.Builder plan = Plan.of("grow etcd", "two");
    endpoint().judge(plan);
    return plan.build();
  }

  private JoinEndpoint endpoint() {
    URI peer = URI.create("https://10.0.0.2:2380");
    return JoinEndpoint.of(
        new JoiningMember("two", peer, host, Stage.NEW, "c", List.of()),
        Optional.of(new KubeadmMaster(master)));
  }

  @Test
  void check_clusterInfoNeedsALogin_goesByTheMaster() {
    master.on("kubeadm-config").prints("10.0.0.1:6443\n10.0.0.9:6443\n");

    assertThat(endpoint().check().map(Refusal::code)).contains(Code.ENDPOINT_UNREACHABLE);
  }
}
