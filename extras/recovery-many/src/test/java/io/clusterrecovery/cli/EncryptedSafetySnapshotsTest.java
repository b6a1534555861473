package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.clusterrecovery.backup.AgeKey;
import io.clusterrecovery.backup.EncryptedSnapshot;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From the restore that encrypts them to the command and the restore that read them. */
class EncryptedSafetySnapshotsTest {
  @TempDir Path folder;
  private final StringWriter screen = new StringWriter();
  private InMemoryCluster cluster;
  private Path snapshot;
  private Path key;

  @BeforeEach
  void loseQuorum() throws Exception {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    snapshot = cluster.saveSnapshot();
    cluster.write("/later");
    cluster.lose("m1", "m2");
    key = newKey("key.txt");
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshot", "own data", "copy"})
  void restore_withProtection_leavesNothingPlain(String source) throws IOException {
    RestoreResult restored = cluster.carryOut(protecting(source));

    assertThat(plainFiles(restored)).isEmpty();
    assertThat(restored.remaining()).noneMatch(task -> task.contains("safety"));
    String before = restored.before().file().orElseThrow().toString();
    assertThat(recover("inspect", before, "--age-key", key.toString())).isZero();
    assertThat(screen.toString()).containsPattern("revision +" + restored.before().revision());
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshot", "own data", "copy"})
  void restore_withoutProtection_namesTheCommandThatDeletesEachFile(String source)
      throws IOException {
    RestoreResult restored = cluster.carryOut(restorer(source).build());

    assertThat(plainFiles(restored)).isNotEmpty();
    assertThat(restored.remaining())
        .filteredOn(task -> task.startsWith("Delete the safety snapshots"))
        .singleElement()
        .asString()
        .endsWith(": rm " + String.join(" ", plainFiles(restored)));
  }

  @Test
  void diff_ofBothEncryptedFiles_namesTheLostKey() {
    RestoreResult restored = cluster.carryOut(protecting("snapshot"));

    assertThat(
            recover(
                "diff",
                restored.after().file().orElseThrow().toString(),
                restored.before().file().orElseThrow().toString(),
                "--age-key",
                key.toString()))
        .isZero();
    assertThat(screen.toString()).contains("/later");
  }

  @Test
  void rollback_afterEncryption_needsNoKey() {
    RestoreResult restored = cluster.carryOut(protecting("snapshot"));

    cluster.carryOut(restorer("snapshot").build().undoing(restored));

    assertThat(cluster.hasQuorum()).isFalse();
  }

  @Test
  void rewind_toTheEncryptedSnapshot_bringsTheLostWriteBack() throws IOException {
    Path before = cluster.carryOut(protecting("snapshot")).before().file().orElseThrow();
    assertThat(cluster.keys()).doesNotContain("/later");

    RestoreResult rewound =
        cluster.carryOut(
            cluster
                .restorer("m0")
                .from(EncryptedSnapshot.of(before, AgeKey.read(key)))
                .lost("m1", "m2")
                .rewind()
                .build());

    assertThat(cluster.keys()).contains("/later");
    assertThat(plainFiles(rewound)).isEmpty();
  }

  @Test
  void inspect_withoutTheRightKey_namesTheCause() throws Exception {
    String before =
        cluster.carryOut(protecting("snapshot")).before().file().orElseThrow().toString();

    assertThat(recover("inspect", before)).isEqualTo(2);
    assertThat(screen.toString()).contains("--age-key");
    assertThat(recover("inspect", before, "--age-key", newKey("other.txt").toString()))
        .isEqualTo(4);
    assertThat(screen.toString()).contains("BACKUP_KEY_WRONG");
  }

  private QuorumRestorer protecting(String source) {
    return restorer(source)
        .protectSafetySnapshots(
            plain -> EncryptedSnapshot.of(plain, AgeKey.read(key)).protect(plain))
        .build();
  }

  private QuorumRestorerBuilder restorer(String source) {
    QuorumRestorerBuilder restorer =
        cluster.restorer("m0").lost("m1", "m2").acceptLossOfNewerData();
    return switch (source) {
      case "snapshot" -> restorer.fromSnapshot(snapshot);
      case "copy" -> restorer.fromDatabaseCopy();
      default -> restorer.fromOwnData();
    };
  }

  private List<String> plainFiles(RestoreResult of) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(Path::toString)
          .filter(file -> file.contains(of.run() + "-") && !file.endsWith(".age"))
          .sorted()
          .toList();
    }
  }

  private Path newKey(String name) throws IOException, GeneralSecurityException {
    return Files.writeString(
        folder.resolve(name),
        new X25519KeyPairGenerator().generateKeyPair().getPrivate().toString());
  }

  private int recover(String... arguments) {
    screen.getBuffer().setLength(0);
    PrintWriter both = new PrintWriter(screen, true);
    return Recover.commandLine(folder).setOut(both).setErr(both).execute(arguments);
  }
}
