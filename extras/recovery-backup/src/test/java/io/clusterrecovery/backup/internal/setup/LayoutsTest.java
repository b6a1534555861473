package io.clusterrecovery.backup.internal.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.backup.internal.archive.ArchiveReader;
import io.clusterrecovery.backup.internal.archive.ArchiveWriter;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.archive.Places;
import io.clusterrecovery.backup.internal.collect.MasterFiles;
import io.clusterrecovery.backup.internal.collect.Omissions;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.internal.shared.files.Sha256;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.master.MasterPaths;
import io.clusterrecovery.site.ClusterHost;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Backs generated layouts up and installs them again, with the real scripts in a temporary folder.
 * Only systemd's answer is imitated.
 */
// Takes about 52 s: each layout runs the real scripts.
@Tag("rounds")
@Tag("rest")
class LayoutsTest {
  private static final ClusterHost MASTER =
      new ClusterHost(
          new Master("m", "10.0.0.1"),
          "m",
          Set.of(ClusterHost.Role.ETCD),
          "m",
          Optional.empty(),
          Optional.empty());

  @TempDir Path folder;
  private Path root;
  private Places places;

  @BeforeEach
  void choosePlaces() throws IOException {
    root = folder.toRealPath().resolve("host");
    places = new Places(List.of(root + "/etc/etcd"), List.of("etcd"), List.of());
  }

  static LongStream seeds() {
    return LongStream.range(0, Boolean.getBoolean("allRounds") ? 60 : 8);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void install_anyLayout_bringsEachFileBackOrNamesTheGap(long seed) throws Exception {
    GeneratedLayout layout = new GeneratedLayout(root, seed);
    Contents backup = writeAndRead(take(layout), true);

    Path before = installOnEmptyHost(layout, backup);

    assertThat(backup.manifest().gaps()).hasSameSizeAs(layout.unfit);
    assertThat(Omissions.gaps(backup)).isEmpty();
    for (Path file : layout.needed) {
      if (layout.unfit.contains(file)) {
        assertThat(backup.manifest().gaps()).anyMatch(gap -> gap.contains(file.toString()));
      } else if (layout.linked.contains(file)) {
        assertThat(mode(file) & 7).isZero();
      } else {
        assertThat(file).hasSameBinaryContentAs(before.resolve(root.relativize(file)));
        for (Path part = root.relativize(file); part != null; part = part.getParent()) {
          assertThat(mode(root.resolve(part))).as("%s", part).isEqualTo(mode(before.resolve(part)));
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void install_oldBackupWithoutFoldersAndOneKey_namesThatKeyAndClosesTheOthers(long seed)
      throws Exception {
    GeneratedLayout layout = new GeneratedLayout(root, seed);
    Contents old = asOld(take(layout), layout.keys.get(0), "");

    installOnEmptyHost(layout, old);

    assertThat(Omissions.lacking(old, old.manifest().hosts().get(0)))
        .hasSameElementsAs(
            layout.keys.stream().filter(Files::notExists).map(Path::toString).toList());
    assertThat(layout.keys)
        .filteredOn(Files::exists)
        .allSatisfy(key -> assertThat(mode(key) & 7).isZero());
  }

  @Test
  void protect_oldBackupOfAUnitWithAUser_letsThatUserReadItsKey() throws IOException {
    GeneratedLayout layout = new GeneratedLayout(root, 0);
    MasterFile key =
        new MasterFile(
            "m",
            layout.keys.get(0).toString(),
            0644,
            "root:root",
            Secret.of("-----BEGIN EC PRIVATE KEY-----"));

    assertThat(new Permissions(asOld(take(layout), root, "etcd")).protect(key))
        .extracting(MasterFile::mode, MasterFile::owner)
        .containsExactly(0640, "etcd:root");
  }

  @Test
  void read_fileOutsideThePlacesWithoutAProvenSignature_isRefused() throws IOException {
    Contents backup = take(new GeneratedLayout(root, 0));

    assertThatThrownBy(() -> writeAndRead(backup, false))
        .hasMessageContaining("outside its places");
  }

  @ParameterizedTest
  @CsvSource({
    "/etc/pki/tls/private/k, true",
    "/usr/local/etc/k, true",
    "/etc/ssl/certs/etcd.pem, true",
    "/var/lib/etcd/k, true",
    "/run/secrets/k, true",
    "/etc/resolv.conf, false",
    "/etc/ssl/certs/ca-certificates.crt, false",
    "/run/cluster-recovery/join.env, false"
  })
  void isWanted_table(String path, boolean wanted) {
    assertThat(MasterPaths.isWanted(path)).isEqualTo(wanted);
  }

  private Contents take(GeneratedLayout layout) {
    MasterFiles read = MasterFiles.read(MASTER, host(layout), mock(RestoreMethod.class), places, 1);
    return contents(read.host(), read.files(), read.gaps());
  }

  /** {@return the folder that has the old files now} */
  private Path installOnEmptyHost(GeneratedLayout layout, Contents backup) throws IOException {
    Path before = Files.move(root, folder.resolve("before"));
    new EmptyHost(host(layout)).install(backup.files(), new Permissions(backup));
    return before;
  }

  private static Contents asOld(Contents backup, Path without, String user) {
    Manifest.Unit unit = backup.manifest().hosts().get(0).units().get(0);
    return contents(
        new Manifest.Host(
            "m",
            "",
            "",
            "",
            List.of(),
            false,
            "",
            "",
            List.of(new Manifest.Unit("etcd", unit.file(), unit.program(), user, true)),
            List.of(),
            Manifest.Layout.UNKNOWN),
        backup.files().stream().filter(file -> !file.path().equals(without.toString())).toList(),
        List.of());
  }

  private static Contents contents(Manifest.Host host, List<MasterFile> files, List<String> gaps) {
    return new Contents(
        new Manifest(
            1,
            "c",
            Instant.EPOCH.toString(),
            1,
            false,
            "systemd",
            "m",
            Map.of(),
            gaps,
            List.of(host),
            List.of()),
        files,
        Optional.empty());
  }

  private Contents writeAndRead(Contents backup, boolean signed) throws Exception {
    KeyPair key = new X25519KeyPairGenerator().generateKeyPair();
    Path file = folder.resolve("backup");
    byte[] emptySnapshot = Sha256.newDigest().digest();
    try (ArchiveWriter archive =
        new ArchiveWriter(
            Files.newOutputStream(file), List.of(key.getPublic().toString()), backup)) {
      archive.addSnapshot(new ByteArrayInputStream(emptySnapshot), emptySnapshot.length);
      archive.finish();
    }
    return new ArchiveReader("backup", places, signed, Map.of())
        .read(file, List.of(Secret.of(key.getPrivate().toString())), read -> {});
  }

  private static int mode(Path path) throws IOException {
    return (int) Files.getAttribute(path, "unix:mode");
  }

  private static RemoteHost host(GeneratedLayout layout) {
    return mock(
        RemoteHost.class,
        call ->
            switch (call.getMethod().getName()) {
              case "run" -> run(call.getArgument(0), layout);
              case "read" -> Optional.of(Files.readAllBytes(Path.of(call.<String>getArgument(0))));
              default -> "m";
            });
  }

  private static CommandResult run(Command command, GeneratedLayout layout) throws Exception {
    if (HostScripts.nameOf(command).contains("inventory")) {
      return new CommandResult(0, layout.inventory(), "", Duration.ZERO);
    }
    Process process = new ProcessBuilder(command.arguments()).redirectErrorStream(true).start();
    try (OutputStream in = process.getOutputStream()) {
      if (command.stdin() != null) {
        in.write(command.stdin().reveal());
      }
    }
    String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new CommandResult(process.waitFor(), printed, "", Duration.ZERO);
  }
}
