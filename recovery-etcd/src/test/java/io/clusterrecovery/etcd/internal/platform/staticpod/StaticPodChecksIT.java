package io.clusterrecovery.etcd.internal.platform.staticpod;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdLab;
import io.clusterrecovery.etcd.KubeadmStaticPods;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.MemberStarter.Start;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.internal.memberdata.KubeadmSurvivor;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A fenced master of kubeadm gets the same checks as a host with systemd. */
// Takes about 80 s: the kubelet pauses before each restart of a crashing etcd.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@Tag("long")
class StaticPodChecksIT {
  private static final String FENCE = "/var/lib/cluster-recovery/fencing";
  private static final String MANIFEST = FENCE + "/manifests/etcd.yaml";

  private final KubeadmStaticPods method = KubeadmStaticPods.ofHost();
  private KubeadmSurvivor master;

  @BeforeAll
  void boot(@TempDir Path folder) {
    master = KubeadmSurvivor.start(folder);
  }

  @BeforeEach
  void fence() {
    RunContext run = RunContext.builder().runId(new RunId("fencing")).build();
    method.prepareFence(master.ssh(), run, Plan.of("fence", "")).accept(run);
  }

  @AfterAll
  void stop() {
    master.close();
  }

  @Test
  @Order(1)
  void prepareStart_listenAddressThatTheHostLacks_isRefused() {
    edit("s|--listen-peer-urls=|&https://192.0.2.1:2380,|");
    assertThat(joinRefusals(peerUrl()))
        .singleElement()
        .asString()
        .contains("is set to listen on 192.0.2.1");

    edit("s|https://192.0.2.1:2380,||");
    assertThat(joinRefusals(peerUrl())).isEmpty();
  }

  @Test
  @Order(2)
  void prepareStart_peerCertificateOfAnotherAddress_isRefused() {
    assertThat(joinRefusals(URI.create("https://127.0.0.9:2380")))
        .singleElement()
        .asString()
        .contains("The certificate of member master-0");
  }

  @Test
  @Order(2)
  void prepareStart_peerPortOfAnotherProgram_isRefused() {
    assertThat(joinRefusals(URI.create("https://" + master.host().address() + ":22")))
        .singleElement()
        .asString()
        .contains("a program listens on its peer port 22");
  }

  @Test
  @Order(3)
  void plan_survivorThatAnotherRunHasFenced_namesACureThatWorks() {
    QuorumRestorer restorer = master.ownDataRestorer(master.ssh()).build();
    assertThat(restorer.plan().refusals())
        .filteredOn(refusal -> refusal.code() == Code.ETCD_CONFIG_UNSUPPORTED)
        .singleElement()
        .asString()
        .contains(
            FENCE + "/manifests to /etc/kubernetes/manifests",
            "delete " + FENCE + "/fence-kubelet");

    master
        .host()
        .script("cd " + FENCE + " && mv manifests/* /etc/kubernetes/manifests && rm fence-kubelet")
        .orThrow();

    assertThat(restorer.plan().refusals())
        .extracting(Refusal::code)
        .doesNotContain(Code.ETCD_CONFIG_UNSUPPORTED);
  }

  @Test
  @Order(4)
  void failure_etcdThatEndsAtEachStart_quotesItsError() {
    Start start = prepareStart(peerUrl(), Plan.of("join", ""));
    start.clear();
    start.start(List.of("gone=https://127.0.0.1:1", "master-0=" + peerUrl()));
    assertThat(start.failure()).isEmpty();

    String failure =
        RunContext.standalone()
            .await(
                Wait.named("etcd's failure", Duration.ofMinutes(3)),
                () -> start.failure().map(Poll::done).orElse(Poll.notYet("etcd may start")));

    assertThat(failure).contains("restarts", "cannot fetch cluster info");
  }

  private List<Refusal> joinRefusals(URI peerUrl) {
    Plan.Builder plan = Plan.of("join", "");
    prepareStart(peerUrl, plan);
    return plan.build().refusals();
  }

  private Start prepareStart(URI peerUrl, Plan.Builder plan) {
    JoiningMember member =
        new JoiningMember("master-0", peerUrl, master.ssh(), Stage.NEW, "1", List.of());
    return method.prepareStart(member, RunContext.standalone(), plan);
  }

  private URI peerUrl() {
    return EtcdLab.peer(master.host());
  }

  private void edit(String expression) {
    master.host().run("sed", "-i", expression, MANIFEST).orThrow();
  }
}
