package io.clusterrecovery.cli;

import static io.clusterrecovery.cli.TypedCommands.answering;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.drill.LabTools;
import io.clusterrecovery.drill.Tool;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.LabExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Three members of real etcd reach their quota: by history, by present keys, and with one down. */
// Takes about 120 s: the database is filled three times.
@Tag("long")
class FreeSpaceIT {
  @RegisterExtension
  static final LabExtension LAB =
      LabExtension.of(Lab.builder().hosts("a", "b", "c").etcd(LabBuilder.ETCD_VERSION));

  private static final String[] FREE = {"run", "core@a", "--free-space"};
  private static final String VALUE = "x".repeat(100_000);

  @TempDir Path folder;

  @Test
  void freeSpace_endsTheAlarm_unlessTheKeysDoNotFitOrQuorumIsAtRisk(Lab lab) throws Exception {
    for (String name : List.of("a", "b", "c")) {
      lab.host(name)
          .script(
              "echo ETCD_QUOTA_BACKEND_BYTES=4000000 >> /etc/etcd/etcd.env; systemctl restart etcd")
          .orThrow();
    }
    Tool etcdctl = new LabTools(lab).etcdctl(List.of(lab.host("a")));
    try (TypedCommands typed = new TypedCommands(lab, folder)) {
      etcdctl.run("put", "kept", "value");
      fill(etcdctl, false);
      assertThat(typed.status("diagnose", "core@a")).isNotZero();
      assertThat(typed.out()).contains("recover run core@a --free-space").doesNotContain("etcdctl");
      String leader = findLeader(lab);
      answering("yes\n", () -> typed.recover(FREE));
      assertThat(typed.out().lines().filter(line -> line.contains("The database on")).toList())
          .hasSize(3)
          .last()
          .asString()
          .contains("on %s now".formatted(leader));
      assertThat(etcdctl.run("get", "kept")).contains("value");
      typed.recover("diagnose", "core@a");

      fill(etcdctl, true);
      answering("yes\n", () -> assertThat(typed.status(FREE)).isNotZero());
      assertThat(typed.out() + typed.err()).contains("DATABASE_FULL", "Delete objects");
      etcdctl.run("del", "--prefix", "large");

      lab.host("c").powerOff();
      answering("yes\n", () -> assertThat(typed.status(FREE)).isNotZero());
      assertThat(typed.out() + typed.err()).contains("MEMBERSHIP_UNHEALTHY");
      answering("yes\n", () -> typed.recover("remove", "core@a", "c"));
      answering("yes\n", () -> typed.recover(FREE));
      assertThat(etcdctl.run("put", "after", "value")).contains("OK");
    }
  }

  private static void fill(Tool etcdctl, boolean newKeys) {
    try {
      for (int i = 0; i < 200; i++) {
        etcdctl.run("put", "large" + (newKeys ? i : 0), VALUE);
      }
    } catch (IllegalStateException full) {
      assertThat(full).hasMessageContaining("database space exceeded");
    }
    assertThat(etcdctl.run("alarm", "list")).contains("NOSPACE");
  }

  private static String findLeader(Lab lab) {
    return Stream.of("a", "b", "c")
        .filter(name ->
            new LabTools(lab)
                .etcdctl(List.of(lab.host(name)))
                .run("endpoint", "status")
                .contains(", true, "))
        .findFirst()
        .orElseThrow();
  }
}
