package io.clusterrecovery.etcd.internal.platform.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.RestoreMethod.Gate;
import io.clusterrecovery.etcd.RestoreMethod.OwnDataOrder;
import io.clusterrecovery.etcd.SystemdEtcd;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemdOwnDataTest {
  private static final URI PEER = URI.create("https://10.0.0.10:2380");
  private static final String ROOM = "free=200000000 used=1000";

  /** The leftovers of an interrupted attempt decide the remaining changes. */
  @ParameterizedTest
  @CsvSource({
    "member=yes tool=etcdutl, stop replay restore-aside move-aside move-in start",
    "member=yes aside=yes tool=etcdutl, stop replay restore-aside move-aside move-in start",
    "member=yes, stop copy force move-aside move-in start",
    "member=yes aside=yes, stop copy force move-aside move-in start",
    "aside=yes moved=yes, stop move-in start",
    "member=yes aside=yes moved=yes, stop move-aside move-in start",
    "member=yes moved=yes, start"
  })
  void plan_byWhatIsOnTheHost_hasWhatIsLeftToDo(String facts, String changes) {
    Plan plan = plan(facts + " " + ROOM, "3.6.16", false);

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.changes())
        .extracting(Change::id)
        .isEqualTo(Arrays.stream(changes.split(" ", -1)).map("restore/%s@h"::formatted).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "3.6.16, true, free=200000000 used=1000, ''",
    "3.5.16, false, free=200000000 used=1000, ETCD_CONFIG_UNSUPPORTED",
    "3.5.16, true, free=200000000 used=1000 tool=etcdutl, ''",
    "3.6.16, false, free=200000000 used=40000000 database=30000000, ''",
    "3.6.16, false, free=200000000 used=40000000 database=30000000 tool=etcdutl, DISK_FULL",
    "3.6.5, true, free=200000000 used=1000, ETCD_CONFIG_UNSUPPORTED",
    "unknown, false, free=200000000 used=1000, ETCD_CONFIG_UNSUPPORTED",
    "3.6.16, false, free=200000000 used=100000000, DISK_FULL",
    "3.6.16, false, free=200000000 used=100000000 left=90000000, ''"
  })
  void plan_whatWouldFail_isRefused(String version, boolean learners, String room, String code) {
    assertThat(plan("member=yes " + room, version, learners).refusals())
        .extracting(refusal -> refusal.code().name())
        .isEqualTo(code.isEmpty() ? List.of() : List.of(code));
  }

  /** An earlier attempt's copy needs neither room nor a program any more. */
  @Test
  void plan_copyThatIsReady_needsNothing() {
    assertThat(plan("aside=yes moved=yes free=0", "unknown", false).refusals()).isEmpty();
  }

  @Test
  void plan_unitThatIsNotThere_isRefusedForThatAlone() {
    RecordingHost host = new RecordingHost("h").prints("systemctl show", "LoadState=not-found\n");

    assertThat(plan(host, false).refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.ETCD_CONFIG_UNSUPPORTED);
  }

  private static Plan plan(String facts, String version, boolean learners) {
    RecordingHost host =
        new RecordingHost("h")
            .prints(
                "--initial-cluster-token",
                facts.replace(" ", "\n")
                    + "\ndata=yes\nisolates=yes\nlooked=yes\n"
                    + "addresses=10.0.0.10\nresolved=10.0.0.10\n")
            .prints("\"$path\" --version", "/usr/bin/etcd\netcd Version: " + version + "\n")
            .prints("links=$((", "end 0 /var/lib/etcd\n")
            .prints(
                "systemctl show",
                "LoadState=loaded\nActiveState=active\n"
                    + "Environment=ETCD_NAME=m0 ETCD_DATA_DIR=/var/lib/etcd\n");
    return plan(host, learners);
  }

  private static Plan plan(RecordingHost host, boolean learners) {
    EtcdCluster etcd = EtcdCluster.at(URI.create("http://127.0.0.1:1")).build();
    Plan.Builder plan = Plan.of("restore", "h");
    SystemdEtcd.unit("etcd")
        .prepareOwnData(
            new OwnDataOrder(host, etcd, "m0", PEER, learners, new OpenGate()),
            RunContext.standalone(),
            plan);
    return plan.build();
  }

  /** Nothing is carried out here. */
  private record OpenGate() implements Gate {
    @Override
    public List<Change> changes() {
      return List.of();
    }

    @Override
    public void pass(RunContext run) {}
  }
}
