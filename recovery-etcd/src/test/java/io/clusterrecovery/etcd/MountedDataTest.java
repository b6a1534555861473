package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.RestoreMethod.Order;
import io.clusterrecovery.etcd.RestoreMethod.OwnDataOrder;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Seen;
import io.clusterrecovery.testkit.FakeSignerPods;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each way to put other data in place, on each platform, looks at what is mounted there. */
class MountedDataTest {
  private static final URI PEER = URI.create("https://m0.test:2380");
  private static final String MANIFEST =
      """
      kind: Pod
      spec:
        containers:
        - command: [etcd, --name=m0, --data-dir=/var/lib/etcd]
          image: registry.k8s.io/etcd:3.6.16-0
          volumeMounts: [{mountPath: /var/lib/etcd, name: data}]
        volumes: [{name: data, hostPath: {path: /var/lib/etcd}}]
      """;

  private static final RecordingHost HOST =
      new RecordingHost("h")
          .prints(
              "s/^/mount /", "mount 36 35 8:17 / /var/lib/etcd/member/wal rw - ext4 /dev/sdb1 rw\n")
          .prints("links=$((", "end 0 /var/lib/etcd\n")
          .prints("openshift-recovery-tools", OpenShift41Seen.good().text())
          .prints("--initial-cluster-token", "data=yes\nmember=yes\nmoved=yes\nlooked=yes\n")
          .prints(
              "systemctl show",
              "LoadState=loaded\nEnvironment=ETCD_NAME=m0 ETCD_DATA_DIR=/var/lib/etcd\n")
          .holds("/etc/kubernetes/manifests/etcd.yaml", MANIFEST);

  interface Preparation {
    void prepare(RunContext run, Plan.Builder plan);
  }

  static Stream<Named<Preparation>> prepare_logOnADiskOfItsOwn_isRefused() {
    Order order =
        new Order(HOST, SnapshotFixture.whole("00"), "m0", PEER, "token", 0, new OpenGate());
    EtcdCluster etcd = EtcdCluster.at(URI.create("http://127.0.0.1:1")).build();
    OwnDataOrder own = new OwnDataOrder(HOST, etcd, "m0", PEER, false, new OpenGate());
    JoiningMember joining =
        new JoiningMember(
            "m0",
            PEER,
            HOST,
            Stage.NEW,
            "c",
            List.of(FakeEtcd.member("1", "one", EtcdMember.Role.VOTER)));
    SystemdEtcd systemd = SystemdEtcd.unit("etcd");
    KubeadmStaticPods kubeadm = KubeadmStaticPods.ofHost();
    MemberStarter script =
        OpenShift41.memberRecover(EtcdSigner.on(HOST, new FakeSignerPods()).hostname("m0").build());
    RunId undone = RunContext.standalone().runId();
    return Stream.of(
        named("restore, systemd", (run, plan) -> systemd.prepare(order, run, plan)),
        named("restore, kubeadm", (run, plan) -> kubeadm.prepare(order, run, plan)),
        named("own data, systemd", (run, plan) -> systemd.prepareOwnData(own, run, plan)),
        named("own data, kubeadm", (run, plan) -> kubeadm.prepareOwnData(own, run, plan)),
        named(
            "restore, OpenShift 4.1",
            (run, plan) -> OpenShift41.scripts().prepare(order, run, plan)),
        named("growth, systemd", (run, plan) -> systemd.prepareStart(joining, run, plan)),
        named(
            "growth, kubeadm",
            (run, plan) ->
                KubeadmJoin.configuredBy(m -> Secret.of("")).prepareStart(joining, run, plan)),
        named("growth, OpenShift 4.1", (run, plan) -> script.prepareStart(joining, run, plan)),
        named("rollback, systemd", (run, plan) -> systemd.prepareUndo(HOST, undone, run, plan)),
        named("rollback, kubeadm", (run, plan) -> kubeadm.prepareUndo(HOST, undone, run, plan)));
  }

  @ParameterizedTest
  @MethodSource
  void prepare_logOnADiskOfItsOwn_isRefused(Preparation preparation) {
    Plan.Builder plan = Plan.of("any", "h");

    preparation.prepare(RunContext.standalone(), plan);

    assertThat(plan.build().refusals())
        .extracting(Refusal::found)
        .anySatisfy(
            found -> assertThat(found).contains("/var/lib/etcd/member/wal is a mount point"));
  }

  /** Nothing is carried out here. */
  private record OpenGate() implements RestoreMethod.Gate {
    @Override
    public List<Change> changes() {
      return List.of();
    }

    @Override
    public void pass(RunContext run) {}
  }
}
