package io.clusterrecovery.etcd.internal.platform.openshift41;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MemberRecoverHostTest {
  private static final URI PEER = URI.create("https://etcd-1.example.test:2380");
  private static final Set<String> ALL =
      Set.of(
          MemberRecoverHost.SCRIPT,
          "/usr/local/share/openshift-recovery/template/etcd-generate-certs.yaml.template",
          "/etc/etcd/etcd.conf",
          "manifest of etcd");
  private static final EtcdMember OTHER = FakeEtcd.member("a", "one", EtcdMember.Role.VOTER);

  @Test
  void refusals_masterOfOpenShift41_areNone() {
    assertThat(host(Stage.NEW, new HostData.None(), ALL, "etcd-1.example.test").refusals())
        .isEmpty();
    assertThat(host(Stage.NEW, new HostData.None(), ALL, "").refusals()).isEmpty();
  }

  @Test
  void refusals_anyOtherHost_areAllTold() {
    assertThat(codes(host(Stage.NEW, data("c", "a"), Set.of(), "etcd-2.example.test")))
        .containsExactly(
            Code.TOOL_MISSING,
            Code.TOOL_MISSING,
            Code.TOOL_MISSING,
            Code.TOOL_MISSING,
            Code.MEMBER_ALREADY_THERE,
            Code.NAME_RESOLUTION);
  }

  @Test
  void refusals_memberThatVotes_areNone() {
    assertThat(host(Stage.VOTER, data("c", "a"), Set.of(), "other").refusals()).isEmpty();
  }

  @Test
  void leftover_dataOfAnotherCluster_hasToGoFirst() {
    assertThat(host(Stage.NEW, data("old", "b"), ALL, "").leftover())
        .contains("data of member b of cluster old");
    assertThat(host(Stage.NEW, new HostData.None(), ALL, "").leftover()).isEmpty();
    assertThat(host(Stage.VOTER, data("old", "b"), ALL, "").leftover()).isEmpty();
  }

  private static List<Code> codes(MemberRecoverHost host) {
    return host.refusals().stream().map(Refusal::code).toList();
  }

  private static HostData data(String cluster, String member) {
    return new HostData.Of(new WalHead(member, cluster));
  }

  private static MemberRecoverHost host(
      Stage stage, HostData data, Set<String> there, String name) {
    JoiningMember joining =
        new JoiningMember("two", PEER, new RecordingHost("host-two"), stage, "c", List.of(OTHER));
    return new MemberRecoverHost(
        joining,
        data,
        there,
        name,
        new ReleaseScripts(new HostAnswers("")),
        Optional.empty(),
        false,
        false);
  }
}
