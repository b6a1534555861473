package io.clusterrecovery.etcd.internal.memberdata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.KubernetesBytes;
import io.clusterrecovery.etcd.ObjectChange;
import io.clusterrecovery.etcd.RunHere;
import io.clusterrecovery.etcd.internal.snapshot.RecentChanges;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.testkit.internal.etcdfiles.BoltBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads a host's own database by commands. */
class HostDatabaseTest {
  private static final int LATEST = 600;

  @TempDir Path folder;
  private final RemoteHost host = mock(RemoteHost.class);
  private final List<String> commands = new ArrayList<>();
  private byte[] database = {};

  /** The length of the output's end that the host keeps. */
  private int kept = 4 << 20;

  @BeforeEach
  void write() throws Exception {
    when(host.run(any())).thenAnswer(call -> runHere(call.getArgument(0)));
    byte[] namespace = KubernetesBytes.namespace("uid-1", Instant.EPOCH.plusSeconds(9));
    EtcdBytes etcd =
        new EtcdBytes()
            .put(1, "/registry/things/0", "x")
            .put(2, "/registry/namespaces/kube-system", namespace)
            .meta("consistent_index", EtcdBytes.number(777));
    for (int i = 3; i <= LATEST; i++) {
      etcd.put(i, "/registry/things/" + i, "x".repeat(6000));
    }
    database = etcd.done();
    save(database);
  }

  @Test
  void read_large_tellsMembersIdentityAndProgressFromAFewBlocks() throws Exception {
    HostDatabase data = HostDatabase.read(host, folder.toString());

    assertThat(data.members()).extracting(EtcdMember::name).containsExactly("m0");
    assertThat(data.identity()).contains(new ClusterIdentity("/registry", "uid-1"));
    assertThat(data.revision()).isEqualTo(LATEST);
    assertThat(data.consistentIndex()).isEqualTo(777);
    assertThat(database).hasSizeGreaterThan(50 << 16);
    assertThat(commands).hasSizeLessThan(12);
  }

  /** Somebody has labelled the namespace late, and compaction has removed the older revision. */
  @Test
  void read_namespaceFarFromTheStart_isFoundAllTheSame() throws Exception {
    EtcdBytes etcd = new EtcdBytes();
    for (int i = 1; i <= 900; i++) {
      boolean namespace = i == 500;
      String key = namespace ? "/registry/namespaces/kube-system" : "/registry/things/" + i;
      byte[] value =
          namespace
              ? KubernetesBytes.namespace("uid-late", Instant.EPOCH)
              : "x".repeat(6000).getBytes(StandardCharsets.UTF_8);
      etcd.put(i, key, value);
    }
    save(etcd.done());

    HostDatabase data = HostDatabase.read(host, folder.toString());

    assertThat(data.identity()).contains(new ClusterIdentity("/registry", "uid-late"));
    assertThat(data.revision()).isEqualTo(900);
  }

  /** A block for each of them would be more than the SDK reads. */
  @Test
  void read_pagesAllOverALargeFile_fetchesThemTogether() throws Exception {
    EtcdBytes etcd = new EtcdBytes().scattered();
    for (int i = 1; i <= 1500; i++) {
      etcd.put(i, "/registry/things/" + i, "x");
    }
    save(etcd.done());

    assertThat(HostDatabase.read(host, folder.toString()).revision()).isEqualTo(1500);
    assertThat(commands).hasSizeLessThan(20);
  }

  @Test
  void writtenSince_aRevision_namesWhatCameLater() throws Exception {
    assertThat(HostDatabase.writtenSince(host, folder.toString(), LATEST - 2, key -> true))
        .containsExactly("/registry/things/599", "/registry/things/600");
    assertThat(HostDatabase.writtenSince(host, folder.toString(), LATEST, key -> true)).isEmpty();
    assertThat(commands).hasSizeLessThan(12);
  }

  @Test
  void changesSince_aRevision_fetchesItsPagesTogether() throws Exception {
    RecentChanges changes = HostDatabase.changesSince(host, folder.toString(), LATEST - 150);

    assertThat(changes.objects("/registry"))
        .hasSize(150)
        .contains(new ObjectChange("things", "600", ObjectChange.What.CREATED))
        .doesNotContain(new ObjectChange("things", "450", ObjectChange.What.CREATED));
    assertThat(commands).hasSizeLessThan(12);
  }

  /** Such as the release secrets of Helm. The last size needs more than one command for a page. */
  @ParameterizedTest
  @ValueSource(ints = {700_000, 1_500_000, 3_500_000})
  void read_largeValues_fetchesThemInPieces(int size) throws Exception {
    EtcdBytes etcd = new EtcdBytes();
    for (int i = 1; i <= 9; i++) {
      etcd.put(i, "/registry/secrets/a/release.v" + i, new byte[size]);
    }
    save(etcd.done());

    assertThat(HostDatabase.read(host, folder.toString()).revision()).isEqualTo(9);
    assertThat(HostDatabase.writtenSince(host, folder.toString(), 1, key -> true)).hasSize(8);
    assertThat(HostDatabase.writtenSince(host, folder.toString(), 1, key -> false)).isEmpty();
    assertThat(HostDatabase.changesSince(host, folder.toString(), 1).objects("/registry"))
        .contains(new ObjectChange("secrets", "a/release.v2", ObjectChange.What.CREATED));
  }

  @Test
  void read_outputCutOff_saysSo() {
    kept = 4096;

    assertThatThrownBy(() -> HostDatabase.read(host, folder.toString()))
        .hasMessageContaining("the host's output was cut off");
    assertThatThrownBy(() ->
            HostCommands.runChecked(
                host, "reading zeros", Command.of("head", "-c", "5000", "/dev/zero")))
        .hasMessageContaining("904 bytes more than the SDK keeps");
  }

  @Test
  void changesSince_damagedAnywhere_failsAsAFileThatCannotBeRead() throws Exception {
    EtcdBytes etcd = new EtcdBytes();
    for (int i = 1; i <= 40; i++) {
      etcd.put(i, "/registry/things/" + i, "x");
    }
    byte[] whole = etcd.done();
    Random random = new Random(7);
    int failed = 0;
    for (int i = 0; i < 30; i++) {
      byte[] damaged = whole.clone();
      int page = random.nextInt(2, whole.length / BoltBytes.PAGE);
      damaged[page * BoltBytes.PAGE + random.nextInt(120)] ^= (byte) random.nextInt(1, 256);
      save(damaged);
      try {
        HostDatabase.changesSince(host, folder.toString(), 5);
      } catch (IOException e) {
        failed++;
      }
    }

    assertThat(failed).isGreaterThan(10);
  }

  /** As after a power failure: bbolt goes on from the other one. */
  @Test
  void read_oneMetaPageDamaged_goesByTheOther() throws Exception {
    for (int meta = 0; meta < 2; meta++) {
      byte[] damaged = database.clone();
      damaged[meta * BoltBytes.PAGE + 70] ^= 1;
      save(damaged);

      assertThat(HostDatabase.read(host, folder.toString()).revision()).isEqualTo(LATEST);
    }
  }

  @Test
  void read_nothingThere_fails() throws Exception {
    Files.delete(folder.resolve("member/snap/db"));

    assertThatThrownBy(() -> HostDatabase.read(host, folder.toString()))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("db");
  }

  @Test
  void read_cutShort_fails() throws Exception {
    save(Arrays.copyOf(database, database.length / 2));

    assertThatThrownBy(() -> HostDatabase.read(host, folder.toString()))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cut short");
    assertThatThrownBy(() -> HostDatabase.changesSince(host, folder.toString(), 3))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cut short");
  }

  @Test
  void read_writtenToMeanwhile_fails() {
    doAnswer(
            call -> {
              CommandResult result = runHere(call.getArgument(0));
              byte[] later = database.clone();
              later[BoltBytes.PAGE - 1] ^= (byte) commands.size();
              save(later);
              return result;
            })
        .when(host)
        .run(any());

    assertThatThrownBy(() -> HostDatabase.read(host, folder.toString()))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("etcd writes to the database");
    assertThatThrownBy(() -> HostDatabase.changesSince(host, folder.toString(), LATEST - 2))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("etcd writes to the database");
  }

  private void save(byte[] bytes) throws IOException {
    Path file = folder.resolve("member/snap/db");
    Files.createDirectories(file.getParent());
    Files.write(file, bytes);
  }

  private CommandResult runHere(Command command) {
    commands.add(command.toString());
    CommandResult whole = RunHere.run(command);
    int dropped = Math.max(0, whole.out().length() - kept);
    return new CommandResult(
        whole.exitStatus(),
        null,
        whole.out().substring(dropped),
        whole.err(),
        dropped,
        whole.took());
  }
}
