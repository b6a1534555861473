package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdLab;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.host.EtcdLog;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.memberdata.DataCheck;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.platform.systemd.SystemdRuntime;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.etcd.internal.setup.ApiServers;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.LabHost;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The inventory of a real host, and the settings and data that are read from it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HostInventoryIT {
  private static final String MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";

  private EtcdLab lab;
  private LabHost host;
  private SshHost ssh;

  @BeforeAll
  void boot() {
    lab = EtcdLab.of("a");
    host = lab.lab.host("a");
    ssh = lab.ssh(host);
  }

  @AfterAll
  void stop() {
    ssh.close();
    lab.close();
  }

  @AfterEach
  void clean() {
    host.script(
            """
            systemctl stop vault.socket pretended-server 2>/dev/null
            rm -rf /etc/kubernetes/manifests /etc/kubernetes/enc.yaml /run/vault.sock /run/server
            rm -f /run/systemd/system/*-server.service /var/lib/kubelet/config.yaml
            systemctl daemon-reload
            """)
        .orThrow();
  }

  @Test
  void unitFiles_overrideOrDropInThatIsNotLoaded_refusesUntilTheReload() {
    String unit =
        "printf '[Service]\\nExecStart=/bin/sleep infinity\\n' > /%s/systemd/system/edited.service";
    host.script(unit.formatted("lib") + " && systemctl start edited").orThrow();
    SystemdRuntime runtime = SystemdRuntime.read(ssh, "edited", List.of(), "/unused");
    String dropIn =
        "cd /run/systemd/system && mkdir edited.service.d && echo '[Unit]' > edited.service.d/a.conf";

    for (String edit : List.of(unit.formatted("etc"), dropIn)) {
      host.script(edit).orThrow();
      assertThat(runtime.startRefusals(true))
          .singleElement()
          .asString()
          .contains("changed on disk");

      host.script("systemctl daemon-reload").orThrow();
      assertThat(runtime.startRefusals(true)).isEmpty();
    }
  }

  /** Since systemd 255, that enabling sets NeedDaemonReload of all units. */
  @Test
  void unitFiles_anotherUnitWasEnabledWithoutAReload_refusesOnlyAfterAnEdit() {
    for (String edit :
        List.of("touch kept.service", "touch kept.service.d/a.conf", "rm kept.service.d/a.conf")) {
      host.script(
              """
              set -e; cd /etc/systemd/system; mkdir -p kept.service.d; echo '[Unit]' > kept.service.d/a.conf
              printf '[Service]\\nExecStart=/bin/sleep infinity\\n[Install]\\nWantedBy=rescue.target\\n' | tee kept.service > other.service
              systemctl disable other; systemctl start kept; systemctl enable --no-reload other
              """)
          .orThrow();
      SystemdRuntime runtime = SystemdRuntime.read(ssh, "kept", List.of(), "/unused");
      assertThat(runtime.startRefusals(true)).isEmpty();

      host.script("cd /etc/systemd/system && " + edit).orThrow();
      assertThat(runtime.startRefusals(true))
          .singleElement()
          .asString()
          .contains("changed on disk");
    }
  }

  @Test
  void of_hostWithoutApiServer_saysSo() {
    assertThat(HostEncryptionObserver.of(ssh, HostInventory.readPrograms(ssh)))
        .isEqualTo(new HostEncryption.NoApiServer());
  }

  @Test
  void of_manifestWithoutFlag_isNone() {
    manifest("--etcd-servers=https://127.0.0.1:2379");

    assertThat(HostEncryptionObserver.of(ssh, HostInventory.readPrograms(ssh)))
        .isEqualTo(new HostEncryption.None());
  }

  @Test
  void of_manifestWithFlag_readsTheFileAndAsksTheSocket() {
    manifest("--encryption-provider-config=/etc/kubernetes/enc.yaml");
    assertThat(HostEncryptionObserver.of(ssh, HostInventory.readPrograms(ssh)))
        .isInstanceOf(HostEncryption.Unread.class);
    configuration();

    assertThat(read().silent()).containsExactly("vault");
    assertThat(read().config().keys()).containsExactly("aescbc:key1");

    host.run("touch", "/run/vault.sock").orThrow();
    assertThat(read().silent()).as("a file is no socket").containsExactly("vault");
    listen();
    assertThat(read().silent()).isEmpty();
    assertThat(read().config().plugins()).isEqualTo(Map.of("vault", "unix:///run/vault.sock"));
  }

  @Test
  void of_runningProcess_isFound() {
    configuration();
    host.script(
            """
            systemd-run --unit=pretended-server bash -c \
              'exec -a /usr/local/bin/kube-apiserver bash -c "sleep 300; true" server \
                --encryption-provider-config=/etc/kubernetes/enc.yaml'
            """)
        .orThrow();

    assertThat(read().file()).isEqualTo("/etc/kubernetes/enc.yaml");
  }

  /** As in a container, whose volumes have other paths than the host's folders. */
  @Test
  void of_processThatSeesTheFileAtAnotherPath_readsWhatItSees() {
    configuration();
    host.script(
            """
            systemd-run --unit=pretended-server \
              --property=BindReadOnlyPaths=/etc/kubernetes/enc.yaml:/run/server/enc.yaml bash -c \
              'exec -a /usr/local/bin/kube-apiserver bash -c "sleep 300; true" server \
                --encryption-provider-config=/run/server/enc.yaml'
            """)
        .orThrow();

    assertThat(read().config().keys()).containsExactly("aescbc:key1");
  }

  @Test
  void read_ownDataOfARunningEtcd_saysWhatItsClientSays() throws Exception {
    lab.etcdctl(java.util.List.of(host), "put", "/a", "b");
    lab.etcdctl(java.util.List.of(host), "defrag");

    HostDatabase data =
        HostDatabase.read(ssh, SystemdEtcd.unit("etcd").dataDirectory(ssh).orElseThrow());

    URI endpoint = lab.lab.etcd().endpoint(host);
    EtcdCluster cluster =
        EtcdCluster.at(endpoint)
            .tls(lab.lab.etcd().ca(), lab.lab.etcd().cert(), lab.lab.etcd().key())
            .callLimit(Duration.ofSeconds(30))
            .build();
    try (EtcdClient client = EtcdEndpoints.of(cluster).connect(endpoint)) {
      assertThat(data.members()).isEqualTo(client.members());
      assertThat(data.revision()).isEqualTo(client.status().revision());
    }
  }

  @Test
  void of_stoppedUnitOfAnyNameWithEnvironmentFiles_readsTheFlag() {
    configuration();
    host.script(
            """
            mkdir -p /run/server
            printf 'ARGS="--encryption-provider-config /etc/kubernetes/enc.yaml"\\r\\n' > '/run/server/a b.env'
            printf '[Service]\\nEnvironmentFile=/run/server/*.env\\nExecStart=/opt/kube-apiserver $ARGS "--a=b c"\\n' \
              > /run/systemd/system/1st_api-server.service
            systemctl daemon-reload
            """)
        .orThrow();

    assertThat(read().config().keys()).containsExactly("aescbc:key1");
    assertThat(ApiServers.on(ssh).values("a")).containsExactly("b c");

    host.script("rm /run/server/*; mkdir /run/server/a.env").orThrow();
    assertThat(HostEncryptionObserver.of(ssh, HostInventory.readPrograms(ssh)))
        .asString()
        .contains("a.env is not a regular file");
  }

  @Test
  void manifests_inTheKubeletsOwnFolder_areAbsentUnreadableOrInvalid() {
    host.script(
            """
            mkdir -p /run/server/folder /var/lib/kubelet && cd /run/server
            echo 'staticPodPath: /run/server' > /var/lib/kubelet/config.yaml
            echo '[' | tee .hidden > 'in valid'
            mkfifo pipe
            """)
        .orThrow();

    assertThat(HostInventory.readPrograms(ssh).manifests())
        .map(file -> PodManifest.failureOf(file).orElseThrow().replaceFirst(":.*", ""))
        .containsExactly(
            "/run/server/in valid is not a valid manifest of a pod",
            "/run/server/pipe is not a regular file of at most 256 KiB");
  }

  @Test
  void quota_fileThatNothingLoads_doesNotCount() {
    host.script("echo ETCD_QUOTA_BACKEND_BYTES=8589934592 > /etc/etcd/etcd.env.bak").orThrow();

    assertThat(DatabaseQuota.of(ssh)).contains(DatabaseQuota.OF_ETCD);
    assertThat(EtcdInstance.on(ssh, Optional.empty()))
        .map(etcd -> etcd.invocation().origin() + " " + etcd.settings().memberName())
        .containsExactly("PROCESS a", "UNIT a");
  }

  @Test
  void dataCheck_logOutsideTheDataDirectory_isDamagedOnlyIfItIsLost() {
    host.script(
            """
            cat > /run/systemd/system/pretended-server.service <<END
            [Service]
            Type=notify
            ExecStart=$(command -v etcd) --data-dir /srv/data --wal-dir /srv/log --listen-peer-urls http://127.0.0.1:3380 \
              --listen-client-urls http://127.0.0.1:3379 --advertise-client-urls http://127.0.0.1:3379
            END
            systemctl daemon-reload && systemctl start pretended-server
            """)
        .orThrow();
    assertThat(checked().open()).isTrue();
    assertThat(checked().owner()).isPresent();

    host.script("systemctl stop pretended-server").orThrow();
    assertThat(checked().data()).isEqualTo(MemberHealth.Data.SOUND);
    assertThat(EtcdInstance.dataIn(ssh, "/srv/data")).isInstanceOf(HostData.Of.class);

    host.script("rm -r /srv/log").orThrow();
    assertThat(checked().data()).isEqualTo(MemberHealth.Data.LOG_DAMAGED);

    clean();
    assertThat(checked().data()).as("without settings").isEqualTo(MemberHealth.Data.UNKNOWN);
  }

  private DataCheck checked() {
    return DataCheck.of(ssh, () -> Optional.of("/srv/data"), () -> EtcdLog.EMPTY);
  }

  private HostEncryption.Read read() {
    return (HostEncryption.Read) HostEncryptionObserver.of(ssh, HostInventory.readPrograms(ssh));
  }

  private void manifest(String flag) {
    host.script(
            "mkdir -p /etc/kubernetes/manifests && printf '{kind: Pod, spec: {containers: [{command: [kube-apiserver, \"%s\"]}]}}' '"
                + flag
                + "' > "
                + MANIFEST)
        .orThrow();
  }

  private void configuration() {
    host.script(
            """
            mkdir -p /etc/kubernetes && cat > /etc/kubernetes/enc.yaml <<'END'
            kind: EncryptionConfiguration
            resources:
            - resources: [secrets]
              providers:
              - aescbc: {keys: [{name: key1, secret: c2VjcmV0}]}
              - kms: {apiVersion: v2, name: vault, endpoint: "unix:///run/vault.sock"}
            END
            """)
        .orThrow();
  }

  private void listen() {
    host.script(
            """
            rm -f /run/vault.sock
            printf '[Socket]\\nListenStream=/run/vault.sock\\nAccept=yes\\n' \
              > /run/systemd/system/vault.socket
            printf '[Service]\\nExecStart=/bin/cat\\nStandardInput=socket\\n' \
              > '/run/systemd/system/vault@.service'
            systemctl daemon-reload && systemctl start vault.socket
            """)
        .orThrow();
  }
}
