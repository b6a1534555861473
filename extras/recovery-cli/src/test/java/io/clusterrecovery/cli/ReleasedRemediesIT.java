package io.clusterrecovery.cli;

import static io.clusterrecovery.cli.TypedCommands.answering;
import static io.clusterrecovery.cli.TypedCommands.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.ssh.LocalHost;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.internal.release.Checkout;
import io.clusterrecovery.testkit.internal.release.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's command continues the remedies, lifts the fences and restores the backups of each release
 * that has them. Each test ends with three healthy members.
 */
// Takes about 300 s: for each release, the two commands run about 40 times.
@Tag("released")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ParameterizedClass
@MethodSource("releases")
@SuppressWarnings("NullAway.Init") // Set before the tests of each release.
@Tag("long")
class ReleasedRemediesIT {
  private static final String FENCE =
      "/etc/systemd/system/etcd.service.d/10-cluster-recovery-fence.conf";
  private static final Path KEY =
      Checkout.module("backup")
          .resolve("src/test/resources/io/clusterrecovery/backup/format-1/key.txt");

  @Parameter Release release = Release.THIRD;

  private Lab lab;
  private TypedCommands typed;
  private ReleasedCommands released;

  static List<Release> releases() {
    return Release.THIRD.andLater();
  }

  @BeforeParameterizedClassInvocation
  void boot(Release each, @TempDir Path folder) throws Exception {
    lab =
        Lab.builder()
            .hosts("master-0", "master-1", "master-2")
            .etcd(LabBuilder.ETCD_VERSION)
            .start();
    typed = new TypedCommands(lab, folder);
    released = new ReleasedCommands(each, lab, folder);
    released.recover(0, "init", "master-0", "-o", "site.yaml");
    addBackups(folder);
    etcdctl("put", "state", "early");
    released.recover(0, "backup", "take", "site.yaml");
    released.recover(0, "save", "site.yaml", "snapshot.db");
  }

  @BeforeEach
  void write() {
    etcdctl("put", "state", "late");
  }

  @AfterEach
  void requireHealth() {
    assertThat(etcdctl("endpoint", "status", "--cluster").lines()).hasSize(3);
    assertThat(lab.hosts()).allSatisfy(host -> host.script("test ! -e " + FENCE).orThrow());
  }

  @AfterParameterizedClassInvocation
  void leave() {
    typed.close();
    lab.close();
  }

  @ParameterizedTest
  @CsvSource({
    "0, diagnose site.yaml",
    "0, rehearse master-0 snapshot.db",
    "0, remove site.yaml master-2 --plan",
    "0, rewind site.yaml --snapshot=snapshot.db --plan",
    "4, plan site.yaml --survivor=master-0 --own-data",
    "0, backup take site.yaml",
    "0, backup list site.yaml",
    "0, backup verify site.yaml --age-key=key.txt",
    "0, backup prune site.yaml --keep=9 --yes"
  })
  void json_releasedField_isStillThere(int status, String line) throws Exception {
    released.assertFieldsAreKept(status, typed, (line + " --json").split(" ", -1));
  }

  /** A backup that is too old gives a finding, whose fields count too. */
  @Test
  void check_releasedField_isStillThere() throws Exception {
    assumeTrue(release.compareTo(Release.FIFTH) >= 0, "earlier releases have no check");

    released.assertFieldsAreKept(
        1, typed, "check", "site.yaml", "--age-key=key.txt", "--max-age=1s", "--json");
  }

  @Test
  void save_releasedField_isStillThere() throws Exception {
    String was = released.recover(0, "save", "site.yaml", "was.db", "--json");
    typed.recover("save", "site.yaml", "now.db", "--json");

    assertThat(JsonFields.of(typed.out())).containsAll(JsonFields.of(was));
  }

  @Test
  void resume_releasedRewindToAReleasedBackup_isDone() throws Exception {
    etcdctl("put", "state", "in the backup");
    String backup =
        released
            .recover(0, "backup", "take", "site.yaml")
            .replaceAll("(?s).*?(\\S+\\.tar\\.zst\\.age).*", "$1");
    write();
    String run =
        killedAtTheFence("rewind", "site.yaml", "--age-key=key.txt", "--snapshot=" + backup);

    typed.recover("resume", run);

    assertThat(etcdctl("get", "state")).contains("in the backup");
  }

  @Test
  void resume_releasedReplacement_isDone() throws Exception {
    String run = killedAtTheFence("replace", "site.yaml", "master-2");
    released.assertFieldsAreKept(1, typed, "diagnose", "site.yaml", "--json");

    typed.recover("resume", run);

    assertThat(etcdctl("get", "state")).contains("late");
  }

  @Test
  void rollback_releasedRewind_startsAllMembersAgain() throws Exception {
    String run = killedAtTheFence("rewind", "site.yaml", "--snapshot=snapshot.db");

    answering("yes\n", () -> typed.recover("rollback", run));

    assertThat(etcdctl("get", "state")).contains("late");
  }

  private String killedAtTheFence(String... line) throws Exception {
    return released.killedAt(lab.host("master-2"), FENCE, line);
  }

  private static void addBackups(Path folder) throws Exception {
    KeyPair signer = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    Base64.Encoder base64 = Base64.getEncoder();
    Files.copy(KEY, folder.resolve("key.txt"));
    Files.writeString(
        folder.resolve("signing.pem"),
        "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
            .formatted(base64.encodeToString(signer.getPrivate().getEncoded())));
    Files.writeString(
        folder.resolve("site.yaml"),
        "\nbackup: {store: backups, recipients: [%s], signingKey: signing.pem, signers: [%s], clusterUid: billing}\n"
            .formatted(
                Files.readString(KEY).replaceAll("(?s).*public key: (\\S+).*", "$1"),
                base64.encodeToString(signer.getPublic().getEncoded())),
        StandardOpenOption.APPEND);
  }

  /** Repeats the call while the members elect a leader. */
  private String etcdctl(String... arguments) {
    String[] all =
        with(
            arguments,
            "--endpoints=" + lab.etcd().endpoint(lab.host("master-0")),
            "--cacert=" + lab.etcd().ca(),
            "--cert=" + lab.etcd().cert(),
            "--key=" + lab.etcd().key());
    return RunContext.builder()
        .listener(EventListener.NONE)
        .build()
        .await(
            Wait.named("an answer of etcd", Duration.ofMinutes(1)),
            () -> {
              try (LocalHost here = LocalHost.create()) {
                CommandResult result =
                    here.run(Command.of(lab.bin().resolve("etcdctl").toString(), all));
                return result.succeeded()
                    ? Poll.done(result.text())
                    : Poll.notYet(result.summary());
              }
            });
  }
}
