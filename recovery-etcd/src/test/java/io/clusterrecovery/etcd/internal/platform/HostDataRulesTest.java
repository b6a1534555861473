package io.clusterrecovery.etcd.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.platform.HostDataRules.Verdict;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostDataRulesTest {
  private static final URI PEER = URI.create("https://two.test:2380");

  @Test
  void verdict_noData_isFresh() {
    assertThat(verdict(new HostData.None(), false)).isEqualTo(new Verdict.Fresh());
  }

  @Test
  void verdict_runningWithoutData_isRefused() {
    assertThat(verdict(new HostData.None(), true)).isInstanceOf(Verdict.Refused.class);
  }

  /** Data of this cluster but of no member is what {@code --force-new-cluster} leaves. */
  @ParameterizedTest
  @CsvSource({"9, c", "1, other"})
  void verdict_ofNoMemberOfThisCluster_isOldUnlessItsEtcdRuns(String member, String cluster) {
    assertThat(verdict(of(member, cluster), false))
        .isEqualTo(new Verdict.Old("data of member " + member + " of cluster " + cluster));
    assertThat(verdict(of(member, cluster), true)).isInstanceOf(Verdict.Refused.class);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void verdict_ofAVoter_isNeverTouched(boolean running) {
    assertThat(verdict(of("1", "c"), running))
        .isInstanceOfSatisfying(
            Verdict.Refused.class,
            refused -> {
              assertThat(refused.why().code()).isEqualTo(Code.MEMBER_ALREADY_THERE);
              assertThat(refused.why().found()).contains("has the data of member one (1)");
            });
  }

  @Test
  void verdict_itsOwnDataWhileInFlight_isFresh() {
    EtcdMember two = new EtcdMember("2", "", List.of(PEER), List.of(), Role.LEARNER);

    assertThat(new HostDataRules(joining(two), of("2", "c"), false).verdict())
        .isEqualTo(new Verdict.Fresh());
  }

  @Test
  void verdict_unreadable_isRefused() {
    assertThat(verdict(new HostData.Unreadable("it has no log"), false))
        .isInstanceOfSatisfying(
            Verdict.Refused.class,
            refused -> assertThat(refused.why().found()).contains("it has no log"));
  }

  @ParameterizedTest
  @CsvSource({
    "1, true, false, true",
    "1, false, false, false",
    "1, true, true, false",
    "2, true, false, false"
  })
  void oldData_ofAVoter_isMovedOnlyAsAFencedCopy(
      String id, boolean fenced, boolean running, boolean moved) {
    EtcdMember two = new EtcdMember("2", "two", List.of(PEER), List.of(), Role.VOTER);
    Plan.Builder plan = Plan.of("start", "two");

    assertThat(
            new HostDataRules(joining(two), of(id, "c"), running).oldData(fenced, plan).isPresent())
        .isEqualTo(moved);
    assertThat(plan.build().refusals()).hasSize(moved ? 0 : 1);
  }

  private static HostData of(String member, String cluster) {
    return new HostData.Of(new WalHead(member, cluster));
  }

  private static Verdict verdict(HostData data, boolean running) {
    EtcdMember other = FakeEtcd.member("3", "three", Role.VOTER);
    return new HostDataRules(joining(other), data, running).verdict();
  }

  private static JoiningMember joining(EtcdMember other) {
    EtcdMember one = FakeEtcd.member("1", "one", Role.VOTER);
    return new JoiningMember(
        "two", PEER, new RecordingHost("host-two"), Stage.NEW, "c", List.of(one, other));
  }
}
