package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Outages whose cause is not where the symptom is, on one host with etcd, and one that joins it.
 */
// Takes about 160 s: the command runs about 20 times.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class HiddenCausesIT {
  private static final String SNAPSHOT = " --snapshot " + OutageLab.SNAPSHOT;
  private static final String DIAGNOSE = "diagnose master-0" + SNAPSHOT;
  private static final String RESTORE = "run master-0 --accept-member-list-of-snapshot" + SNAPSHOT;
  private static final String MOUNT = "mount --bind /srv/disk /var/lib/etcd";
  private static OutageLab lab;

  @BeforeAll
  static void boot(@TempDir Path reports) throws IOException {
    System.setProperty("launch.root", Checkout.file("").toString());
    lab = new OutageLab(Outages.ETCD_ALONE, reports, System.out);
  }

  @AfterAll
  static void close() {
    lab.close();
  }

  @BeforeEach
  void saveAndWrite() {
    lab.await("a write", () -> lab.etcdctl("master-0").run("put", "state", "early"));
    lab.saveSnapshot();
    lab.etcdctl("master-0").run("put", "state", "late");
  }

  @ParameterizedTest
  @Order(1) // etcd founds a cluster only with its first settings
  @ValueSource(booleans = {false, true})
  void diagnose_diskIsNotMounted_keepsItsDataAlsoIfItIsMountedTooEarly(boolean early) {
    lab.whileStopped(
        "mkdir -p /srv; mv /var/lib/etcd /srv/disk; mkdir -m 700 /var/lib/etcd; echo 'LABEL=etcd-disk /var/lib/etcd ext4 nofail 0 2' >> /etc/fstab",
        0);
    assertState("");

    String screen = type(DIAGNOSE).screen();
    assertThat(screen).contains("/var/lib/etcd is not mounted").doesNotContain("recover run");
    lab.on(early ? MOUNT : "true", 0);
    follow(screen);
    if (!early) {
      assertThat(type(DIAGNOSE).screen()).contains("is not mounted").doesNotContain("recover run");
      lab.on(MOUNT, 0);
    }
    follow(type(DIAGNOSE).screen());

    assertState("late");
    lab.whileStopped(
        "umount /var/lib/etcd; rm -r /var/lib/etcd; mv /srv/disk /var/lib/etcd; sed -i /etcd-disk/d /etc/fstab",
        0);
  }

  @Test
  void run_hostHasThreeObstacles_namesEach() {
    lab.stop(0);
    lab.on(Outages.BAD_DATABASE + "; mv /usr/local/bin/etcdutl /root", 0);
    assertSays(DIAGNOSE, "the plan refuses", "no restore tool");
    lab.on("mv /root/etcdutl /usr/local/bin", 0);

    lab.whileStopped("echo ETCD_HEARTBEAT_INTERVAL=9000 >> /etc/etcd/etcd.env", 0);
    lab.awaitOn("journalctl -u etcd | grep -q '5 times'", 0);
    assertSays(RESTORE + " --plan", "WARNING: The survivor's etcd has last ended", "heartbeat");
    lab.stop(0);
    lab.on("sed -i /INTERVAL=9000/d /etc/etcd/etcd.env", 0);

    lab.on("printf '%s - as 4000000\\n' root '*' > /etc/security/limits.d/small.conf", 0);
    assertSays(RESTORE, "exit status 2: failed to open database", "cannot allocate memory");
    lab.on("rm /etc/security/limits.d/small.conf", 0);
    lab.recover("resume " + lab.lastRun());
    assertState("early");
  }

  @Test
  void check_settingHasChangedSinceTheStart_failsOnlyOnRequest() {
    String check = "check master-0 --metrics check.prom";
    lab.recover(check + " --require-proven-start");
    assertThat(lab.folder().resolve("check.prom"))
        .content()
        .containsPattern("unproven_starts.*} 0");
    lab.on("echo ETCD_SNAPSHOT_COUNT=5000 >> /etc/etcd/etcd.env", 0);

    assertThat(type(check).status()).isZero();
    assertThat(type(check + " --require-proven-start").status()).isOne();
    assertThat(lab.folder().resolve("check.prom"))
        .content()
        .containsPattern("unproven_starts.*} 1");
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void diagnose_restoredByHandWithoutFlags_keepsEachSideWithOneCommand() {
    lab.recover("add master-0 --new master-1=" + lab.lab().create("master-1").address());
    lab.saveSnapshot();
    lab.whileStopped(
        "set -e; cd /var/lib/etcd; mv member old; etcdutl snapshot restore old/snap/db --skip-hash-check --data-dir new; mv new/member .; rm -r old new",
        0);
    lab.await("a second cluster", () -> lab.etcdctl("master-0").run("put", "state", "restored"));

    String screen = type(DIAGNOSE).screen();
    String old =
        OutageDrill.firstCommands(
                screen.substring(screen.indexOf("To keep the cluster on master-1")))
            .get(0);
    assertThat(old).contains("--discard");
    OutageLab.require(lab.type(old + " --plan"));
    follow(screen.substring(screen.indexOf("To keep the cluster on master-0")));

    assertThat(lab.etcdctl("master-1").run("get", "state")).contains("restored");
    lab.recover("diagnose master-0");
  }

  private static void follow(String screen) {
    List<String> commands = OutageDrill.firstCommands(screen);
    assertThat(commands).isNotEmpty().noneMatch(line -> line.matches("(?s).* (mv|kill|stop) .*"));
    commands.forEach(line -> OutageLab.require(lab.type(line)));
  }

  private static void assertSays(String arguments, String... words) {
    assertThat(type(arguments).screen().replaceAll("\\s+", " "))
        .contains(words)
        .doesNotContain("main.main");
  }

  private static void assertState(String value) {
    lab.await("a read", () -> lab.etcdctl("master-0").run("get", "state"));
    assertThat(lab.etcdctl("master-0").run("get", "state", "--print-value-only").strip())
        .isEqualTo(value);
  }

  private static OutageLab.Typed type(String arguments) {
    return lab.type("recover " + arguments + " --ssh-config " + lab.lab().sshConfig());
  }
}
