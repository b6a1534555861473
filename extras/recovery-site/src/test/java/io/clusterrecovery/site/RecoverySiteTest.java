package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verify;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Master;
import io.clusterrecovery.Provisioner;
import io.clusterrecovery.RecoveryOrder;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.LoadBalancerUpdater;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.testkit.FakeDns;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.FakeTargets;
import io.kubernetes.client.openapi.ApiClient;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.route53.Route53Client;

/** Nothing here is reached: a recovery is put together without I/O. */
class RecoverySiteTest {
  private static final Master SURVIVOR = new Master("master-0", "192.0.2.10");
  private static final Master NEW = new Master("master-3", "192.0.2.13");
  private static final SitePlatform SYSTEMD = SitePlatform.of(SystemdEtcd.unit("etcd"));

  private static final String RESTORED =
      "restore quorum, release the controllers, free locks of dead leaders, ";

  private static final String LAST = ", try the cluster's endpoint";

  private final List<String> asked = new ArrayList<>();

  @Test
  void runbook_leastDescription_hasWhatEveryRecoveryNeeds() {
    assertThat(steps(described(SYSTEMD).masters(NEW)))
        .isEqualTo(
            RESTORED
                + "wait for the API, approve certificate requests, wait for the nodes, grow etcd, clean the cluster");
  }

  @Test
  void runbook_wholeDescription_hasEachPartInThePlatformsOrder() {
    RecoverySiteBuilder description =
        described(SYSTEMD)
            .masters(provisioner(), "master-3")
            .dns(FakeDns.zone("example.com"), "etcd-0", "etcd-1")
            .balancer(FakeTargets.of("192.0.2.10"))
            .backupsIn(Path.of("backups"));
    assertThat(steps(description))
        .isEqualTo(
            RESTORED
                + "wait for the API, get new masters, approve certificate requests, wait for the nodes, correct DNS, correct the load"
                + " balancer, grow etcd, clean the cluster, take a fresh backup");
  }

  @Test
  void runbook_eachPlatformOnAws_submitsFirst_andWaitsForTheBalancerAfterTheBackup() {
    for (SitePlatform platform :
        List.of(
            SYSTEMD,
            KubeadmPlatform.joiningBySurvivor(member -> ""),
            OpenShift41Platform.signedBy(signer -> signer.hostname("master-0")),
            OpenShift4Platform.scripts())) {
      RecoverySiteBuilder description =
          described(platform)
              .masters(NEW)
              .dns(DnsUpdater.on(mock(Route53Client.class)).zone("Z1").asPort())
              .balancer(
                  LoadBalancerUpdater.on(mock(ElasticLoadBalancingV2Client.class))
                      .targetGroupNamed("api")
                      .asPort())
              .backupsIn(Path.of("backups"));

      assertThat(steps(description))
          .startsWith(
              "restore quorum, correct DNS, release the controllers, correct DNS for clients, register the new targets, free locks of dead leaders, wait for the API")
          .contains(
              "wait for DNS, grow etcd",
              "clean the cluster, take a fresh backup, wait for the clients' DNS, correct the load balancer");
    }
  }

  @Test
  void runbook_orderIsGiven_winsOverThePlatforms() {
    assertThat(steps(described(SYSTEMD).masters(NEW).order(RecoveryOrder.SIDE_BY_SIDE)))
        .isEqualTo(RESTORED + "let new masters take part, clean the cluster");
  }

  @Test
  void runbook_kubeadm_letsMastersJoinOneByOne() {
    SitePlatform kubeadm = KubeadmPlatform.joining(member -> Secret.of("configuration"));
    assertThat(steps(described(kubeadm).masters(provisioner(), "a", "b")))
        .contains("forget lost masters")
        .contains(
            "grow etcd: a, approve certificate requests: a, wait for kubeadm join: a,"
                + " grow etcd: b, approve certificate requests: b, wait for kubeadm join: b");
  }

  @Test
  void runbook_withoutNewMasters_restoresAndCleans() {
    for (SitePlatform platform :
        List.of(SYSTEMD, KubeadmPlatform.joiningBySurvivor(member -> ""))) {
      assertThat(steps(described(platform).withoutNewMasters()))
          .isEqualTo(RESTORED + "wait for the API, wait for the nodes, clean the cluster");
    }
  }

  @Test
  void runbook_openShift41_growsWithASigner() {
    SitePlatform openShift = OpenShift41Platform.signedBy(signer -> signer.hostname("master-0"));
    assertThat(steps(described(openShift).masters(NEW)))
        .endsWith("wait for the nodes, grow etcd with a signer, clean the cluster");
  }

  @Test
  void runbook_openShift4_letsOperatorsGrowEtcd() {
    SitePlatform openShift = OpenShift4Platform.scripts();
    String growth =
        "wait for the nodes, grow etcd by its operator, redeploy"
            + " operators, clean the cluster, renew OVN-Kubernetes on the workers";
    assertThat(steps(described(openShift).masters(NEW)))
        .isEqualTo(
            RESTORED
                + "wait for the API, forget lost masters, renew OVN-Kubernetes, approve certificate requests, "
                + growth);
    assertThat(steps(described(openShift).replacingMachines()))
        .endsWith("renew OVN-Kubernetes, get new masters, " + growth);
    assertThat(steps(described(openShift).withoutNewMasters()))
        .endsWith(
            "renew OVN-Kubernetes, wait for the nodes, clean the cluster, renew OVN-Kubernetes on the workers");
  }

  @Test
  void plan_endpointIsALostMaster_warnsUnlessANewMasterHasItsAddress() {
    assertThat(warnings(described(SYSTEMD).masters(NEW)))
        .anyMatch(warning -> warning.contains("192.0.2.11:6443 leads to the lost master master-1"));
    assertThat(warnings(described(SYSTEMD).masters(new Master("master-3", "192.0.2.11"))))
        .noneMatch(warning -> warning.contains("endpoint"));
  }

  /** The restore is refused at once, because its snapshot is missing. */
  private static List<String> warnings(RecoverySiteBuilder description) {
    try (RecoverySite site = description.build()) {
      ((FakeHost) site.host(SURVIVOR))
          .file(
              "/etc/kubernetes/admin.conf",
              "clusters: [{cluster: {server: 'https://192.0.2.11:6443'}}]");
      return site.runbook("r").build().plan().warnings();
    }
  }

  @Test
  void plan_survivorCannotInviteWithKubeadm_isRefusedBeforeTheRestore() {
    try (RecoverySite site =
        described(KubeadmPlatform.joiningBySurvivor(member -> ""))
            .masters(provisioner(), NEW.name())
            .build()) {
      ((FakeHost) site.host(SURVIVOR))
          .on("")
          .does(command ->
              new CommandResult(
                  0,
                  HostScripts.nameOf(command).equals("can-invite.sh")
                      ? "/etc/kubernetes/admin.conf\n"
                      : "#section pods\n#section end\nlooked\n",
                  "",
                  Duration.ZERO));

      assertThat(site.runbook("r").build().plan().refusals())
          .anyMatch(why ->
              why.found()
                  .contains(
                      "has no /etc/kubernetes/admin.conf, so it cannot let a new master join"));
    }
  }

  @Test
  void build_mastersAndMachines_isRefused() {
    RecoverySiteBuilder description = described(SYSTEMD).masters(NEW).replacingMachines();
    assertThatThrownBy(description::build)
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("set masters(…) or replacingMachines(), not both");
  }

  @Test
  void runbook_signerLacksASetting_isRefusedBeforeTheRun() {
    try (RecoverySite site =
        described(OpenShift41Platform.signedBy(signer -> {})).masters(NEW).build()) {
      assertThatThrownBy(() -> site.runbook("r"))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("hostname");
    }
  }

  @Test
  void runbook_snapshotAndOwnData_isRefusedBeforeTheRun() {
    try (RecoverySite site =
        described(SYSTEMD).masters(NEW).restoring(QuorumRestorerBuilder::fromOwnData).build()) {
      assertThatThrownBy(() -> site.runbook("r"))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("fromOwnData");
    }
  }

  @Test
  void restorer_otherMasterIsLeft_stopsItTooButLocksNoLostHost() {
    Master left = new Master("master-4", "192.0.2.14");
    try (RecoverySite site = described(SYSTEMD).remaining(left).withoutNewMasters().build()) {
      assertThat(site.restorer().hosts()).containsExactly(site.host(SURVIVOR), site.host(left));
      assertThat(asked).contains("master-1", "master-2");
    }
  }

  /** A host that is renewed already cannot be given once more. */
  @Test
  void recovery_openShift4_renewsTheNetworkOfAllMastersThatAreLeft() {
    Master left = new Master("master-4", "192.0.2.14");
    for (Master master : List.of(SURVIVOR, left)) {
      SitePlatform again =
          OpenShift4Platform.scripts()
              .ovn(renewal -> renewal.host(master.name(), FakeHost.named("again")));
      try (RecoverySite site = described(again).remaining(left).withoutNewMasters().build()) {
        assertThatThrownBy(site::recovery)
            .hasMessage("the host of %s was given already", master.name());
      }
    }
  }

  @Test
  void expander_namesMembersAsThePlatformDoes() {
    SitePlatform openShift = OpenShift41Platform.signedBy(signer -> signer.hostname("master-0"));
    try (RecoverySite site = described(openShift).masters(NEW).build()) {
      assertThat(site.expander(List.of(NEW)).build().toString()).contains("[etcd-member-master-3]");
    }
  }

  @Test
  void expander_masterWithoutAPeerUrl_isRefused() {
    RecoverySiteBuilder description =
        described(SYSTEMD)
            .masters(NEW)
            .peerUrls(
                URI.create("https://etcd-0.example.com:2380"),
                URI.create("https://etcd-1.example.com:2380"));
    List<Master> strangers = List.of(new Master("master-9", "192.0.2.19"));
    try (RecoverySite site = description.build()) {
      assertThatThrownBy(() -> site.expander(strangers))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessage("peerUrls(…) has none for master-9 at 192.0.2.19");
    }
  }

  @Test
  void host_isAskedForOnce() {
    try (RecoverySite site = described(SYSTEMD).masters(NEW).build()) {
      assertThat(asked).isEmpty();
      RemoteHost host = site.host(SURVIVOR);
      site.runbook("r");
      assertThat(site.host(SURVIVOR)).isSameAs(host);
      assertThat(asked).containsExactly("master-0", "master-1", "master-2", "master-3");
    }
  }

  @Test
  @SuppressWarnings("NullAway") // as a released program may do it
  void runbook_functionKnowsNoLostMasters_isPutTogether() {
    RecoverySiteBuilder description =
        RecoverySite.on(SYSTEMD)
            .survivor(SURVIVOR)
            .lost(new Master("null", "192.0.2.11"), new Master("throws", "192.0.2.12"))
            .hosts(master ->
                switch (master.name()) {
                  case "null" -> null;
                  case "throws" -> throw new IllegalArgumentException("unknown master");
                  default -> host(master);
                })
            .etcd(EtcdCluster.at(URI.create("http://192.0.2.10:2379")).build())
            .kubernetes(new ApiClient())
            .fromSnapshot(Path.of("snapshot.db"))
            .withoutNewMasters();

    assertThat(steps(description)).startsWith(RESTORED);
  }

  @Test
  void close_closesTheHostsThatWereReached() {
    RecoverySite site = described(SYSTEMD).masters(NEW).build();
    RemoteHost reached = site.host(SURVIVOR);
    site.close();
    verify(reached).close();
  }

  @Test
  void build_settingIsMissing_saysWhich() {
    assertThatThrownBy(() -> described(SYSTEMD).build())
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("missing setting: call masters(…)");
  }

  @Test
  void build_peerUrlsOfTooFewMasters_isRefused() {
    RecoverySiteBuilder description =
        described(SYSTEMD).masters(NEW).peerUrls(URI.create("https://etcd-0.example.com:2380"));
    assertThatThrownBy(description::build)
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("peerUrls(…) has 1 URLs for the survivor and 1 new masters");
  }

  @Test
  void setting_givenTwice_isRefused() {
    RecoverySiteBuilder description = described(SYSTEMD);
    Path other = Path.of("other.db");
    assertThatThrownBy(() -> description.fromSnapshot(other))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("fromSnapshot was already set to 'snapshot.db'");
  }

  private RecoverySiteBuilder described(SitePlatform platform) {
    return RecoverySite.on(platform)
        .survivor(SURVIVOR)
        .lost(new Master("master-1", "192.0.2.11"), new Master("master-2", "192.0.2.12"))
        .hosts(this::host)
        .etcd(EtcdCluster.at(URI.create("http://192.0.2.10:2379")).build())
        .kubernetes(new ApiClient())
        .fromSnapshot(Path.of("snapshot.db"));
  }

  private RemoteHost host(Master master) {
    asked.add(master.name());
    return spy(FakeHost.named(master.address()));
  }

  private static String steps(RecoverySiteBuilder description) {
    try (RecoverySite site = description.build()) {
      String steps = site.runbook("r").build().toString().replace("Runbook 'r': ", "");
      assertThat(steps).endsWith(LAST);
      return steps.replace(LAST, "");
    }
  }

  private static Provisioner provisioner() {
    return new Provisioner() {
      @Override
      public Optional<Master> find(String name) {
        return Optional.empty();
      }

      @Override
      public Master make(String name) {
        return new Master(name, "192.0.2.13");
      }
    };
  }
}
