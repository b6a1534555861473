package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.OpenShift4Scripts;
import io.clusterrecovery.site.ClusterHost.Role;
import io.clusterrecovery.site.internal.cluster.HostAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterDescriptionTest {
  @TempDir Path folder;

  @Test
  void read_rolesAndMemberNames_areKeptApartFromNodes() throws IOException {
    try (ClusterDescription cluster =
        read(
            """
            platform: systemd
            etcd: {tls: false}
            masters:
              node1: {address: 10.0.0.1, member: etcd1, roles: [etcd], alsoAt: [192.168.0.1]}
              node2: {address: 10.0.0.2, roles: [api]}
              node3: 10.0.0.3
            """)) {
      assertThat(cluster.unwrap().etcdHosts())
          .extracting(ClusterHost::member)
          .containsExactly("etcd1", "node3");
      assertThat(cluster.hosts())
          .filteredOn(host -> host.runs(Role.API))
          .extracting(ClusterHost::name)
          .containsExactly("node2", "node3");
      assertThat(cluster.host("node1").master().addresses()).contains("192.168.0.1");
      assertThatThrownBy(() -> MasterChange.of(cluster).replace("node2"))
          .hasMessageContaining("has no etcd member");
    }
  }

  @Test
  void read_snapshotFolder_hasTwoNamesAndIsNoUrl() throws IOException {
    String site = "platform: systemd\nmasters: {a: 10.0.0.1}\n";
    try (ClusterDescription named = read(site + "snapshotFolder: kept");
        ClusterDescription old = read(site + "backups: s3://b")) {
      assertThat(named.unwrap().document().snapshotFolder()).contains(folder.resolve("kept"));
      assertThat(named.unwrap().document().snapshotFolderWarning()).isEmpty();
      assertThat(old.unwrap().document().snapshotFolderWarning().orElseThrow())
          .contains(folder + "/s3:/b");
    }
    assertThatThrownBy(() -> read(site + "snapshotFolder: s3://b")).hasMessageContaining("'store'");
    assertThatThrownBy(() -> read(site + "snapshotFolder: a\nbackups: b"))
        .hasMessageContaining("only one");
  }

  @Test
  void findKnown_firstLabel_countsOnlyIfUnique() throws IOException {
    try (ClusterDescription cluster =
        read(
            "platform: systemd\nmasters: {a.east.test: 10.0.0.1, b.east.test: 10.0.0.2, b.west.test: 10.0.0.3}")) {
      assertThat(cluster.unwrap().findKnown("a").map(ClusterHost::name)).contains("a.east.test");
      assertThat(cluster.unwrap().findKnown("a.east")).isEmpty();
      assertThat(cluster.unwrap().findKnown("b")).isEmpty();
    }
  }

  @Test
  void read_noHostWithEtcd_isRefused() {
    assertThatThrownBy(
            () -> read("platform: systemd\nmasters: {a: {address: 10.0.0.1, roles: [api]}}"))
        .isInstanceOf(InvalidSiteException.class)
        .hasMessageContaining("no master has the role etcd");
  }

  @Test
  void change_thatDoesNotFitThePlatform_isRefusedBeforeAnyHostIsReached() throws IOException {
    String masters = "\nmasters: {a: 192.0.2.1, b: 192.0.2.2, c: 192.0.2.3}";
    try (ClusterDescription openShift = read("platform: openshift4" + masters);
        ClusterDescription kubeadm = read("platform: kubeadm" + masters)) {
      assertThatThrownBy(() -> MasterChange.of(openShift).remove("c").build())
          .isInstanceOfSatisfying(
              RefusedException.class,
              e -> assertThat(e.code()).isEqualTo(Code.PLATFORM_UNSUPPORTED))
          .hasMessageContaining("OpenShift's documentation");
      assertThatThrownBy(() ->
              MasterChange.of(openShift)
                  .replaceMachine("c")
                  .add(new Master("d", "192.0.2.4"))
                  .build())
          .hasMessageContaining("not both");
      assertThatThrownBy(() -> MasterChange.of(kubeadm).replaceMachine("c"))
          .hasMessageContaining("no Machines");
    }
  }

  /** That file can be given once. */
  @Test
  void onSite_secondFileOfABackup_isTheOneThatIsRestored() throws IOException {
    try (ClusterDescription cluster = read("platform: openshift4\nmasters: {a: 10.0.0.1}")) {
      Path given = folder.resolve("files.tar.gz");
      OpenShift4Scripts scripts =
          (OpenShift4Scripts)
              cluster
                  .platform()
                  .onSite(
                      cluster.unwrap().document().platformSettings(),
                      cluster.host("a").master(),
                      given)
                  .orElseThrow()
                  .restoreMethod(mock(RecoverySite.class));

      assertThatThrownBy(() -> scripts.staticResources(Path.of("another.tar.gz")))
          .hasMessage("staticResources was already set to '%s'", given);
    }
  }

  @Test
  void target_hostThatSshCallsOtherwise_isFoundByItsAddress() throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("config"),
            "Host cp10\n  HostName 10.0.0.10\nhost cp1 first\r\n  HostName 10.0.0.1\r\nHost b\n  HostName b.example.com\nHost *\n  Port 2222\n");
    HostAccess access =
        HostAccess.of(Optional.of(config), Optional.empty(), Set.of(), target -> null);

    assertThat(access.route("a", "10.0.0.1").target()).isEqualTo("cp1");
    assertThat(access.route("b", "10.0.0.2").name()).contains("b");
    assertThat(access.route("", "10.0.0.3").target()).isEqualTo("10.0.0.3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Host local*;Port 2222 | 127.0.0.1 | localhost:2222",
        "Host local*;Port 2222;HostName 10.0.0.1 | 10.0.0.1 | 10.0.0.1:2222",
        "Host local*;Port 2222 | 10.0.0.1 | localhost:2222",
        "Host local*;Port 2222 | {address: 127.0.0.1, ssh: 127.0.0.1} | 127.0.0.1",
        "Host local*;User ops;Host 127.*;Port 23 | 127.0.0.1 | 127.0.0.1:23",
        "Host *;Port 2222 | 127.0.0.1 | 127.0.0.1:2222"
      })
  void connect_blockForTheName_isTriedUnlessTheAddressIsMeant(
      String config, String master, String dialled) throws IOException {
    Files.writeString(folder.resolve("config"), config.replace(';', '\n'));

    try (ClusterDescription cluster =
        read("platform: kubeadm\nssh: {config: config}\nmasters: {localhost: " + master + "}")) {
      assertThat(cluster.connect("localhost").toString()).contains("@" + dialled + " ");
      assertThat(cluster.unwrap().connections().unusedSettings(cluster.host("localhost")))
          .isEmpty();
    }
  }

  /**
   * The expected names are those of release fb3dfa33, which has stored them in the ids of changes.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Host local*;User ops | localhost: 127.0.0.1 | 127.0.0.1",
        "Host local*;User ops;Port 2222 | localhost: 127.0.0.1 | 127.0.0.1",
        "Host local*;User ops;Host *;Port 2222 | localhost: 127.0.0.1 | 127.0.0.1:2222",
        "Host local*;User ops | localhost: {address: 127.0.0.1, ssh: localhost} | localhost",
        "Host local*;User ops | other: 10.0.0.1 | 127.0.0.1",
        "Host local*;User ops;Port 2222 | other: 10.0.0.1 | localhost:2222"
      })
  void host_reachedByItsName_isCalledAsInStoredRuns(String config, String masters, String name)
      throws IOException {
    Files.writeString(folder.resolve("config"), config.replace(';', '\n'));
    Master master = new Master("localhost", "127.0.0.1");

    try (ClusterDescription cluster =
        read("platform: kubeadm\nssh: {config: config}\nmasters: {" + masters + "}")) {
      assertThat(cluster.unwrap().connections().host(master).toString())
          .startsWith("ops@localhost");
      assertThat(cluster.unwrap().connections().host(master).name()).isEqualTo(name);
      assertThat(cluster.unwrap().connections().briefly(master).name()).isEqualTo(name);
    }
  }

  private ClusterDescription read(String text) throws IOException {
    return ClusterDescription.read(Files.writeString(folder.resolve("site.yaml"), text));
  }

  @ParameterizedTest
  @CsvSource({
    "'', ops@127.0.0.1",
    "Host m.invalid;HostName 127.0.0.2, ops@m.invalid",
    "ProxyCommand false, ops@m.invalid"
  })
  void target_aliasOfAColleague_isTheAddressUnlessItMayLeadSomewhere(String config, String target)
      throws IOException {
    Files.writeString(folder.resolve("config"), config.replace(';', '\n'));
    try (ClusterDescription cluster =
        read(
            "platform: kubeadm\nssh: {config: config}\nmasters: {m: {address: 127.0.0.1, ssh: ops@m.invalid}}")) {
      assertThat(cluster.unwrap().connections().target(cluster.host("m").master()))
          .isEqualTo(target);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "masters: {a: {address: 10.0.0.1, instance: i-0a}, b: 10.0.0.2}\n# kept\nplatform: kubeadm",
        "# 😀\r\nmasters: # kept\r\n    a:\r\n      address: 10.0.0.1\r\n      instance: i-0a\r\n    b: 10.0.0.2 # old\r\nplatform: kubeadm",
        "masters:\n  a: {address: 10.0.0.1, instance: i-0a}\n  b: 10.0.0.2\n\n# kept\nplatform: kubeadm\n",
        "# kept\nplatform: kubeadm\nmasters:\n  a: {address: 10.0.0.1, instance: i-0a}\n  b: 10.0.0.2",
        "# kept\nplatform: kubeadm\nmasters:\n  a: {address: 10.0.0.1, instance: i-0a, ssh: &x m}\n  b: 10.0.0.2\nssh: {user: *x}"
      })
  void rewritten_anyStyle_changesOnlyTheMasters(String text) throws IOException {
    try (ClusterDescription old = read(text);
        ClusterDescription now =
            read(old.unwrap().document().rewritten(List.of(old.host("a"))).text())) {
      assertThat(now.hosts()).containsExactly(old.host("a"));
      assertThat(now.text()).contains("instance: i-0a", text.contains("&") ? "user:" : "# kept");
    }
  }
}
