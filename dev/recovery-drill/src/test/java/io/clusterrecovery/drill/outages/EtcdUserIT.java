package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.drill.Tool;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The diagnosis and the remedies on three hosts whose etcd demands a user with a password. */
// Takes about 240 s: a replacement, a restore and a rewind.
@Tag("long")
class EtcdUserIT {
  private static final String PASSWORD = "lab-only";
  private static final String USER = "--user=root:" + PASSWORD;

  private static OutageLab lab;

  @BeforeAll
  static void boot(@TempDir Path reports) throws IOException {
    System.setProperty("launch.root", Checkout.file("").toString());
    lab = new OutageLab(Outages.ETCD, reports, System.out);
    Tool etcdctl = lab.etcdctl("master-0");
    lab.await("a write", () -> etcdctl.run("put", "kept", "yes"));
    etcdctl.run("user", "add", "root:" + PASSWORD);
    etcdctl.run("user", "grant-role", "root", "root");
    etcdctl.run("auth", "enable");
    StringBuilder site = new StringBuilder("platform: systemd\netcd: {user: root}\nmasters:\n");
    for (String line : etcdctl.run(USER, "member", "list").lines().toList()) {
      String[] member = line.split(", ", -1);
      site.append(
          "  %1$s: {address: %2$s, ssh: %1$s, peerUrl: '%3$s', roles: [etcd]}\n"
              .formatted(member[2], lab.lab().host(member[2]).address(), member[3]));
    }
    Files.writeString(lab.folder().resolve("site.yaml"), site);
  }

  @AfterAll
  static void close() {
    lab.close();
  }

  @AfterEach
  void requireAllMembers() {
    for (String host : lab.members()) {
      assertThat(lab.etcdctl(host).run(USER, "get", "kept")).contains("yes");
    }
  }

  @Test
  void diagnose_untilUserAndPasswordAreRight_saysWhatIsMissing() {
    assertEnds("", "diagnose master-0", 1, "cannot tell whether etcd has quorum", "'user:'");
    assertEnds("", "diagnose site.yaml", 1, "no password", "RECOVER_ETCD_PASSWORD");
    assertEnds("wrong", "diagnose site.yaml", 1, "Check the name and the password");
    assertEnds(PASSWORD, "diagnose site.yaml", 0);
  }

  @Test
  void replace_isKilled_diagnosisAdvisesNoOtherRemedy() {
    lab.type(
        line(PASSWORD, "replace site.yaml master-2 --details"),
        screen -> screen.matches("(?s).*Type yes.*as learner.*"));

    List<String> advised =
        lab.type(line(PASSWORD, "diagnose site.yaml"))
            .screen()
            .lines()
            .filter(text -> text.startsWith("  recover "))
            .toList();

    assertThat(advised)
        .satisfiesExactly(
            first -> assertThat(first).startsWith("  recover resume 2"),
            second -> assertThat(second).contains("--abandon"));
    OutageLab.require(lab.type("RECOVER_ETCD_PASSWORD=" + PASSWORD + advised.get(0)));
  }

  @Test
  void run_survivorCannotCheckThePasswordWithoutQuorum_restores() {
    lab.stop(1, 2);
    lab.on("rm -rf /var/lib/etcd/member", 1, 2);

    // An etcd that runs and gives no status may have committed more than its files show.
    assertEnds(PASSWORD, "diagnose site.yaml", 1, "--own-data");
    assertEnds(PASSWORD, "run site.yaml --own-data --survivor master-0", 0);
  }

  @Test
  void rewind_toASavedSnapshot_dropsTheLaterWrite() {
    lab.etcdctl("master-0").run(USER, "snapshot", "save", lab.folder().resolve("s.db").toString());
    lab.etcdctl("master-0").run(USER, "put", "late", "yes");

    assertEnds(PASSWORD, "rewind site.yaml --snapshot s.db", 0);

    assertThat(lab.etcdctl("master-0").run(USER, "get", "late")).isBlank();
  }

  private static String line(String password, String arguments) {
    return "RECOVER_ETCD_PASSWORD=%s recover %s --ssh-config %s"
        .formatted(password, arguments, lab.lab().sshConfig());
  }

  private static void assertEnds(String password, String arguments, int status, String... words) {
    OutageLab.Typed typed = lab.type(line(password, arguments));
    String screen = typed.screen().replaceAll("\\s+", " ");
    assertThat(words).allSatisfy(word -> assertThat(screen).contains(word));
    assertThat(screen).doesNotContain(PASSWORD);
    assertThat(typed.status()).isEqualTo(status);
  }
}
