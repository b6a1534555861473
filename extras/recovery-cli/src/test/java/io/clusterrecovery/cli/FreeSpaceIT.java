package io.clusterrecovery.cli;

import static io.clusterrecovery.cli.TypedCommands.answering;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.LabExtension;
import io.clusterrecovery.testkit.LabHost;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Three members of real etcd reach their quota: by history, by present keys, and with one down. */
// Takes about 120 s: the command runs eight times.
@Tag("long")
class FreeSpaceIT {
  @RegisterExtension
  static final LabExtension LAB =
      LabExtension.of(Lab.builder().hosts("a", "b", "c").etcd(LabBuilder.ETCD_VERSION));

  private static final String[] FREE = {"run", "core@a", "--free-space"};
  private static final String ETCDCTL =
      "etcdctl --cacert /etc/etcd/pki/ca.crt --cert /etc/etcd/pki/peer.crt --key /etc/etcd/pki/peer.key --endpoints https://127.0.0.1:2379";

  @TempDir Path folder;

  @Test
  void freeSpace_endsTheAlarm_unlessTheKeysDoNotFitOrQuorumIsAtRisk(Lab lab) throws Exception {
    setQuota(lab, 4_000_000);
    LabHost first = lab.host("a");
    try (TypedCommands typed = new TypedCommands(lab, folder)) {
      etcdctl(first, "put kept value");
      fill(first, "large");
      assertThat(typed.status("diagnose", "core@a")).isNotZero();
      assertThat(typed.out()).contains("recover run core@a --free-space").doesNotContain("etcdctl");
      String leader = findLeader(lab);
      answering("yes\n", () -> typed.recover(FREE));
      typed.recover("report");
      typed.recover("report", typed.out().split(" ", 2)[0], "--json");
      // The report has the changes in their order, and then the plan.
      assertThat(
              Pattern.compile("space/defragment@(\\w)")
                  .matcher(typed.out())
                  .results()
                  .map(found -> found.group(1))
                  .distinct())
          .hasSize(3)
          .endsWith(leader);
      assertThat(etcdctl(first, "get kept")).contains("value");
      typed.recover("diagnose", "core@a");

      fill(first, "large$i");
      setQuota(lab, 2_000_000);
      answering("yes\n", () -> assertThat(typed.status(FREE)).isNotZero());
      assertThat(typed.out() + typed.err()).contains("DATABASE_FULL", "Delete objects");
      etcdctl(first, "del --prefix large");

      lab.host("c").powerOff();
      answering("yes\n", () -> assertThat(typed.status(FREE)).isNotZero());
      assertThat(typed.out() + typed.err()).contains("MEMBERSHIP_UNHEALTHY");
      answering("yes\n", () -> typed.recover("remove", "core@a", "c"));
      answering("yes\n", () -> typed.recover(FREE));
      assertThat(etcdctl(first, "put after value")).contains("OK");
    }
  }

  private static void setQuota(Lab lab, int bytes) {
    for (LabHost host : lab.hosts()) {
      host.script(
              "echo ETCD_QUOTA_BACKEND_BYTES=%s >> /etc/etcd/etcd.env; systemctl restart etcd"
                  .formatted(bytes))
          .orThrow();
    }
  }

  private static void fill(LabHost host, String key) {
    host.script(
            "for i in $(seq 200); do head -c 100000 /dev/zero | tr '\\0' x | %s put %s || break; done"
                .formatted(ETCDCTL, key))
        .orThrow();
    assertThat(etcdctl(host, "alarm list")).contains("NOSPACE");
  }

  private static String findLeader(Lab lab) {
    return lab.hosts().stream()
        .filter(host -> etcdctl(host, "endpoint status").contains(", true, "))
        .findFirst()
        .orElseThrow()
        .name();
  }

  private static String etcdctl(LabHost host, String arguments) {
    return host.script(ETCDCTL + " " + arguments).orThrow();
  }
}
