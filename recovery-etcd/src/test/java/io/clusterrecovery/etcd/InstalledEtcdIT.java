package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.EtcdInstallation;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.LabHost;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** etcd as installers set it up is restored on one host, and grows on others. */
class InstalledEtcdIT {
  private static final URI PEER = URI.create("https://etcd-0.lab.test:2380");

  /** The installations differ most from the lab's own, so that one short run shows most faults. */
  @Test
  void recover_flagsAndThenAConfigurationFile_areUnderstood(@TempDir Path folder) throws Exception {
    try (EtcdLab lab =
        installed(List.of("a"), EtcdInstallation.FLAGS, EtcdInstallation.DEBIAN_CONFIG_FILE)) {
      LabHost survivor = lab.lab.host("a");
      GhostVoter ghost = new GhostVoter(lab, survivor);
      Path snapshot = save(lab, survivor, folder);
      ghost.add();

      restore(lab, survivor, settings -> ghost.lostIn(settings), snapshot);

      assertThat(grow(lab, survivor, "d").voters()).isEqualTo(2);
    }
  }

  @Tag("long")
  @ParameterizedTest
  @EnumSource
  void recover_twoOfThreeHostsAreLost_threeVotersAgain(
      EtcdInstallation installation, @TempDir Path folder) throws Exception {
    try (EtcdLab lab = installed(List.of("a", "b", "c"), installation)) {
      LabHost survivor = lab.lab.host("a");
      Path snapshot = save(lab, survivor, folder);
      List.of("b", "c").forEach(name -> lab.lab.host(name).powerOff());

      restore(lab, survivor, settings -> settings.lost("b", "c"), snapshot);

      assertThat(grow(lab, survivor, "d").voters()).isEqualTo(2);
      assertThat(grow(lab, survivor, "e").voters()).isEqualTo(3);
      assertThat(lab.etcdctl(List.of(survivor), "get", "/before", "--print-value-only"))
          .isEqualTo("v");
      assertThat(survivor.script("systemctl restart etcd && systemctl is-active etcd").orThrow())
          .isEqualTo("active");
    }
  }

  private interface Loss {
    QuorumRestorerBuilder in(QuorumRestorerBuilder settings);
  }

  private static EtcdLab installed(List<String> hosts, EtcdInstallation... installations) {
    return EtcdLab.in(
        Lab.builder()
            .hosts(hosts.toArray(String[]::new))
            .etcd(LabBuilder.ETCD_VERSION)
            .etcdInstalledBy(installations)
            .start());
  }

  private static Path save(EtcdLab lab, LabHost host, Path folder) throws Exception {
    Path snapshot = folder.resolve("snapshot.db");
    lab.etcdctl(List.of(host), "put", "/before", "v");
    lab.etcdctl(List.of(host), "snapshot", "save", snapshot.toString());
    return snapshot;
  }

  private static void restore(EtcdLab lab, LabHost survivor, Loss loss, Path snapshot) {
    try (SshHost ssh = lab.ssh(survivor)) {
      RestoreResult restored =
          loss.in(
                  QuorumRestorer.on(ssh)
                      .oldMembersWatch(Duration.ofMillis(1))
                      .withoutSafetySnapshots()
                      .etcd(lab.cluster(survivor))
                      .fromSnapshot(snapshot)
                      .acceptLossOfNewerData()
                      .member("a", PEER)
                      .method(SystemdEtcd.unit("etcd")))
              .build()
              .restore();
      assertThat(restored.member().name()).isEqualTo("a");
    }
  }

  private static Membership grow(EtcdLab lab, LabHost first, String name) {
    LabHost host = lab.lab.create(name);
    try (SshHost ssh = lab.ssh(host);
        SshHost survivor = lab.ssh(first)) {
      Membership grown =
          MemberExpander.on(lab.cluster(first))
              .lookForOldClusterFrom(survivor)
              .add(name, EtcdLab.peer(host), ssh)
              .build()
              .expand();
      assertNothingIsLeft(host);
      return grown;
    }
  }

  /** The settings for the join are gone, and etcd starts again without them. */
  private static void assertNothingIsLeft(LabHost host) {
    assertThat(
            host.script(
                    """
                    find /run/systemd/system /run/cluster-recovery* /var/lib/cluster-recovery \\
                      -name '90-cluster*' -o -name 'etcd.yaml' 2>/dev/null
                    systemctl show etcd --property=DropInPaths
                    """)
                .orThrow())
        .isEqualTo("DropInPaths=");
    assertThat(host.script("systemctl restart etcd && systemctl is-active etcd").orThrow())
        .isEqualTo("active");
  }
}
