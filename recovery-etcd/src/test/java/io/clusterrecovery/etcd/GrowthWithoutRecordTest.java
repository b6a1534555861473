package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.testkit.FakeClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A growth that cannot read which members a restore has dropped. */
class GrowthWithoutRecordTest {
  private final FakeClock clock = new FakeClock();
  private final FakeEtcd etcd = new FakeEtcd(clock);

  @ParameterizedTest
  @CsvSource({
    // etcd, revision, refused
    "3.6.4,  999999999,  false",
    "3.6.4,  1000000002, true",
    "3.5.10, 2,          false",
    "3.5.9,  2,          true",
    "3.4.23, 2,          true"
  })
  void plan_withoutAnyHost_refusesOnlyIfTheClusterMayBeRestored(
      String version, long revision, boolean refused) {
    etcd.version = version;
    etcd.revision = revision;

    assertThat(plan(growing()).refusals())
        .hasSize(refused ? 1 : 0)
        .allMatch(why -> why.next().contains("lookForOldClusterFrom"));
  }

  @Test
  void plan_afterEitherAdvice_refusesNothing() {
    Plan forced = plan(growing().keepClusterOf("one"));

    assertThat(forced.refusals()).isEmpty();
    assertThat(forced.forced()).containsExactly("keepClusterOf(\"one\")");
    assertThat(plan(growing().lookForOldClusterFrom(new RecordingHost("host-one"))).refusals())
        .isEmpty();
  }

  @Test
  void plan_onlyHostCannotBeRead_isRefused() {
    RecordingHost broken = new RecordingHost("host-one").fails("begun", 1);

    assertThat(plan(growing(broken)).refusals())
        .singleElement()
        .matches(why -> why.found().contains("could not read on host-one"));
    assertThat(plan(growing(broken, new RecordingHost("other"))).refusals()).isEmpty();
  }

  @Test
  void plan_recordIsDamaged_isRefused() {
    String path = "/var/lib/cluster-recovery/inherited-places";

    assertThat(plan(growing(new RecordingHost("host-one").holds(path, "[{"))).refusals())
        .singleElement()
        .matches(why -> why.found().contains("is damaged: " + path + " on host-one"));
  }

  private MemberExpander.Builder growing(RemoteHost... hosts) {
    return MemberExpander.on(etcd.cluster(hosts))
        .add("two", FakeEtcd.peer("two"), new RecordingHost("host-two"))
        .starter((member, _, _) -> new FakeStart(etcd, member.name()));
  }

  private Plan plan(MemberExpander.Builder expander) {
    return RunContext.builder().clock(clock).build().plan(expander.build());
  }
}
