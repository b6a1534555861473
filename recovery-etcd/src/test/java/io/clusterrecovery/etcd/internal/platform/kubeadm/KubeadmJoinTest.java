package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.DetachedCommand;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.FolderHost;
import io.clusterrecovery.etcd.KubeadmJoin;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.RunHere;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which hosts may join by kubeadm, and by which configurations. */
class KubeadmJoinTest {
  private static final String TOKEN = "abcdef.0123456789abcdef";
  private static final HostData NONE = new HostData.None();
  private static final HostData OLD = new HostData.Of(new WalHead("9", "c"));
  private static final HostData OF_ONE = new HostData.Of(new WalHead("1", "c"));

  @Test
  void check_kubeadmThatCannotRun_saysSo(@TempDir Path folder) throws IOException {
    Files.write(folder.resolve("kubeadm"), new byte[] {0x7f, 'E', 'L', 'F', 0, 0})
        .toFile()
        .setExecutable(true);
    RemoteHost host = mock(RemoteHost.class);
    when(host.name()).thenReturn("h");
    when(host.run(any()))
        .thenAnswer(call ->
            RunHere.run(
                Command.of(
                    "sh",
                    "-c",
                    "PATH=$0:$PATH; " + call.<Command>getArgument(0).arguments().get(2),
                    folder.toString())));

    assertThat(KubeadmHost.check("m", host))
        .singleElement()
        .satisfies(refusal -> assertThat(refusal.code()).isEqualTo(Code.TOOL_MISSING))
        .satisfies(refusal -> assertThat(refusal.found()).startsWith("kubeadm cannot run on h"));
  }

  @Test
  void check_clientPortIsTaken_isRefused() {
    RemoteHost host = mock(RemoteHost.class);
    when(host.run(any()))
        .thenReturn(
            new CommandResult(0, "kubeadm\nport 094B 00000000\nlooked\n", "", Duration.ZERO));

    assertThat(KubeadmHost.check("m", host)).singleElement().asString().contains("its port 2379");
  }

  @Test
  void checkNew_dataWithoutALog_isRefusedUnlessTheSdkHasBegunTheJoin() {
    RemoteHost host = mock(RemoteHost.class);
    when(host.run(any()))
        .thenAnswer(call ->
            new CommandResult(
                0,
                call.<Command>getArgument(0).arguments().contains("data=/data")
                    ? "#section data /data\nmember=yes\n#section log /data/member/wal\n#section end\nlooked\n"
                    : "kubeadm\nlooked\n",
                "",
                Duration.ZERO));

    assertThat(KubeadmStart.checkNew("m", host, "/data"))
        .singleElement()
        .asString()
        .contains("the data has no log");

    when(host.find(any())).thenReturn(Optional.of(mock(DetachedCommand.class)));
    assertThat(KubeadmStart.checkNew("m", host, "/data")).isEmpty();
  }

  @Test
  void check_searchForPortsIsKilled_isRefused() {
    RemoteHost host = mock(RemoteHost.class);
    when(host.run(any()))
        .thenReturn(new CommandResult(0, "kubeadm\n", "", Duration.ZERO))
        .thenReturn(new CommandResult(137, "", "Killed", Duration.ZERO));

    assertThat(KubeadmHost.check("m", host))
        .singleElement()
        .asString()
        .contains("COMMAND_FAILED", "Killed");
  }

  @ParameterizedTest
  @CsvSource({
    // stage, data, kubeadm there, joined, etcd runs, job there: refused with, or left over
    "NEW,       none,  true,  false, false, false, '',                   ''",
    "NEW,       none,  false, false, false, false, TOOL_MISSING,         ''",
    "NEW,       none,  true,  true,  false, false, MEMBER_ALREADY_THERE, ''",
    "NEW,       none,  true,  false, true,  false, MEMBER_ALREADY_THERE, ''",
    "NEW,       old,   true,  false, false, false, '',                   data of member 9",
    "NEW,       old,   true,  true,  false, false, MEMBER_ALREADY_THERE, data of member 9",
    "NEW,       old,   true,  true,  true,  true,  '',                   data of member 9",
    "NEW,       none,  true,  true,  false, true,  '',                   an earlier kubeadm join",
    "NEW,       ofOne, true,  true,  true,  true,  MEMBER_ALREADY_THERE, an earlier kubeadm join",
    "UNSTARTED, none,  true,  false, false, false, '',                   ''",
    "UNSTARTED, none,  true,  true,  true,  true,  '',                   ''",
    "LEARNER,   ofOne, true,  true,  true,  true,  '',                   ''",
    "VOTER,     ofOne, true,  true,  true,  false, '',                   ''"
  })
  void host_eachShape_isRefusedOrClearedFirst(
      Stage stage,
      String data,
      boolean kubeadm,
      boolean joined,
      boolean etcd,
      boolean job,
      String refused,
      String left) {
    HostData held = data.equals("none") ? NONE : data.equals("old") ? OLD : OF_ONE;
    Optional<Refusal> noKubeadm =
        KubeadmHost.noKubeadm("h", kubeadm ? List.of("kubeadm") : List.of());
    KubeadmHost host = new KubeadmHost(joining(stage), held, noKubeadm, joined, etcd, job, false);

    assertThat(host.refusals().stream().map(Refusal::code).distinct().map(Code::toString))
        .isEqualTo(refused.isEmpty() ? List.of() : List.of(refused));
    assertThat(host.leftover().isPresent()).isEqualTo(!left.isEmpty());
    assertThat(host.leftover().orElse("")).contains(left);
  }

  @ParameterizedTest
  @CsvSource({
    "JoinConfiguration, two,   10.0.0.2, true,  ''",
    "JoinConfiguration, '',    '',       true,  ''",
    "JoinConfiguration, three, 10.0.0.2, true,  registers the node 'three'",
    "JoinConfiguration, two,   10.0.0.3, true,  advertises the address 10.0.0.3",
    "JoinConfiguration, two,   10.0.0.2, false, has no section controlPlane",
    "InitConfiguration, two,   10.0.0.2, true,  is not a JoinConfiguration"
  })
  void configuration_ofAnotherMember_isRefusedAndTellsNoSecret(
      String kind, String name, String address, boolean controlPlane, String told) {
    String text =
        """
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: %s
        discovery:
          bootstrapToken:
            token: %s
        nodeRegistration:
          name: '%s'
        """
            .formatted(kind, TOKEN, name);
    String more =
        controlPlane
            ? "controlPlane:\n  localAPIEndpoint:\n    advertiseAddress: '%s'\n".formatted(address)
            : "";

    Optional<Refusal> against =
        JoinConfigurationRules.against(Secret.of(text + more), joining(Stage.NEW));

    assertThat(against.isPresent()).isEqualTo(!told.isEmpty());
    assertThat(against.map(Refusal::found).orElse("")).contains(told).doesNotContain(TOKEN);
  }

  @Test
  void configuration_thatIsNoYaml_isRefusedAndTellsNoSecret() {
    Secret broken = Secret.of("token: [" + TOKEN + "\n  - : {");

    assertThat(JoinConfigurationRules.against(broken, joining(Stage.NEW)).orElseThrow().found())
        .contains("is not a JoinConfiguration")
        .doesNotContain(TOKEN);
  }

  @Test
  void host_takenOver_isClearedUnlessItsMemberIsListed() {
    KubeadmHost damaged =
        new KubeadmHost(
            joining(Stage.NEW),
            new HostData.Unreadable("no log"),
            Optional.empty(),
            true,
            true,
            false,
            true);
    assertThat(damaged.refusals()).isEmpty();
    assertThat(damaged.leftover()).contains("damaged data");

    assertThat(
            new KubeadmHost(joining(Stage.NEW), OF_ONE, Optional.empty(), true, true, false, true)
                .refusals())
        .singleElement()
        .asString()
        .contains("still in the member list");
  }

  /** kubeadm wants an empty folder, which a file system of its own never is. */
  @ParameterizedTest
  @CsvSource({
    "'', false",
    "lost+found, true",
    "lost+found recovery-20261221-060000, true",
    "lost+found member, false",
    "member, false"
  })
  void join_whatIsInTheDataDirectory_decidesWhetherTheCheckIsIgnored(
      String held, boolean ignored, @TempDir Path folder) throws Exception {
    Path data = Files.createDirectories(folder.resolve("lib/etcd"));
    for (String name : held.isEmpty() ? new String[0] : held.split(" ", -1)) {
      Files.createDirectory(data.resolve(name));
    }

    Path configuration = Files.writeString(folder.resolve("join.yaml"), TOKEN);

    String printed = join(folder, "echo \"$@\"", configuration.toString(), data.toString()).out();

    String check = " --ignore-preflight-errors=DirAvailable-" + data.toString().replace('/', '-');
    assertThat(printed.strip())
        .isEqualTo("join --config " + configuration + (ignored ? check : ""));
    assertThat(configuration).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void join_howeverKubeadmEnds_revokesAfterwardsAndKeepsItsStatus(
      int status, @TempDir Path folder) {

    String none = folder.resolve("none").toString();
    Path seen = folder.resolve("seen");
    String revoke = "echo $1 $2 > " + seen + "; exit 1";

    CommandResult ended =
        join(folder, "echo joined; exit " + status, none, none, revoke, "api", "two");

    assertThat(ended.exitStatus()).isEqualTo(status);
    assertThat(ended.out().lines()).containsExactly("joined", KubeadmJob.NOT_REVOKED);
    assertThat(seen).hasContent("api two");
  }

  /** kubeadm does not choose between two sockets by itself. */
  @ParameterizedTest
  @ValueSource(strings = {"unix:///run/containerd/containerd.sock", ""})
  void reset_configurationThatNamesTheRuntimesSocket_handsItOver(String socket) {
    RecordingHost host = new RecordingHost("host-two");
    Secret configuration =
        Secret.of(
            "kind: JoinConfiguration\nnodeRegistration: {criSocket: '%s'}\n".formatted(socket));

    new KubeadmJob(host, "two")
        .reset("/copy", false, List.of(), JoinConfigurationRules.criSocket(configuration));

    assertThat(host.commands())
        .singleElement()
        .asString()
        .endsWith(
            "--force --skip-phases=remove-etcd-member"
                + (socket.isEmpty() ? "" : " --cri-socket=" + socket));
  }

  @Test
  void dataDirectory_relative_isRefused() {
    KubeadmJoin join = KubeadmJoin.configuredBy(member -> Secret.of(""));

    assertThatThrownBy(() -> join.dataDirectory("var/lib/etcd"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("'var/lib/etcd' is not an absolute path");
  }

  /** Runs the real script with that script as kubeadm. */
  private static CommandResult join(Path folder, String kubeadm, String... arguments) {
    return new FolderHost(folder).program("kubeadm", kubeadm).sh(KubeadmJob.JOIN, arguments);
  }

  private static JoiningMember joining(Stage stage) {
    return new JoiningMember(
        "two",
        URI.create("https://10.0.0.2:2380"),
        new RecordingHost("host-two"),
        stage,
        "c",
        List.of(FakeEtcd.member("1", "one", EtcdMember.Role.VOTER)));
  }
}
