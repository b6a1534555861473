package io.clusterrecovery.backup;

import static java.util.Objects.requireNonNull;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Secret;
import io.clusterrecovery.backup.internal.archive.ArchiveReader;
import io.clusterrecovery.backup.internal.archive.ArchiveWriter;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.archive.Places;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.backup.internal.archive.SigningKey;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.internal.shared.files.Sha256;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * A site with a folder as its store. Its backups have the content of the one of format 1, under any
 * name. No host is reached.
 */
public final class TestSite implements AutoCloseable {
  static final String UID = "032af8da-2e85-4e15-9f7f-631d386a98d4";
  static final Path FORMAT_1 =
      Checkout.module("backup").resolve("src/test/resources/io/clusterrecovery/backup/format-1");
  static final String STORED = "032af8da-20261226T201747Z-r686.tar.zst.age";
  static final AgeKey KEY = AgeKey.read(FORMAT_1.resolve("key.txt"));

  private static final Path SNAPSHOT =
      Checkout.module("backup").resolve("target/format-1-" + ProcessHandle.current().pid() + ".db");

  public static final Contents CONTENTS =
      new ArchiveReader(
              STORED,
              Places.of(List.of("etcd"), List.of()),
              true,
              Map.of(Contents.SNAPSHOT, SNAPSHOT))
          .read(FORMAT_1.resolve(STORED), KEY.keys(), read -> {});

  static {
    SNAPSHOT.toFile().deleteOnExit();
  }

  final Path store;
  final SigningKey signing;
  final FakeClock clock = new FakeClock();

  private final Path folder;
  private final List<ClusterDescription> opened = new ArrayList<>();

  TestSite(Path folder) throws IOException, GeneralSecurityException {
    this.folder = folder;
    this.store = Files.createDirectories(folder.resolve("store"));
    this.signing = newSigningKey(folder.resolve("signing.pem"));
  }

  static SigningKey newSigningKey(Path file) throws IOException, GeneralSecurityException {
    byte[] key =
        KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
    return SigningKey.read(
        Files.writeString(
            file,
            "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
                .formatted(Base64.getEncoder().encodeToString(key))));
  }

  static AgeKey newAgeKey() throws GeneralSecurityException {
    return AgeKey.of(
        Secret.of(new X25519KeyPairGenerator().generateKeyPair().getPrivate().toString()));
  }

  ClusterBackups backups() throws IOException {
    return backups(
        "{store: store, signers: ['%s'], clusterUid: %s}".formatted(signing.signer(), UID));
  }

  ClusterBackups backups(String section) throws IOException {
    return ClusterBackups.of(cluster(section));
  }

  ClusterDescription cluster(String section) throws IOException {
    opened.add(
        ClusterDescription.read(
            Files.writeString(
                folder.resolve("site.yaml"),
                "platform: kubeadm\nmasters: {master-0: 10.0.102.10}\nbackup: " + section)));
    return opened.getLast();
  }

  RunContext run() {
    return RunContext.builder().clock(clock).build();
  }

  /** {@return the contents of a backup of that cluster, taken so many hours ago} */
  Contents contents(String uid, int hoursAgo, boolean stale, List<MasterFile> files) {
    return contents(uid, hoursAgo, stale, files, CONTENTS.manifest().revision());
  }

  /** {@return a new backup whose name has the very revision of its snapshot} */
  Path addExact(int hoursAgo) throws IOException {
    long revision = Snapshot.inspect(SNAPSHOT).contents().revision();
    return add(contents(UID, hoursAgo, false, CONTENTS.of("master-0"), revision), signing);
  }

  private Contents contents(
      String uid, int hoursAgo, boolean stale, List<MasterFile> files, long revision) {
    Manifest was = CONTENTS.manifest();
    return new Contents(
        new Manifest(
            1,
            uid,
            clock.now().minus(Duration.ofHours(hoursAgo)).toString(),
            revision,
            stale,
            was.platform(),
            was.member(),
            was.versions(),
            List.of(),
            was.hosts(),
            List.of()),
        files,
        CONTENTS.kubeadm());
  }

  /** {@return a new backup of this cluster} */
  Path add(int hoursAgo) throws IOException {
    return add(contents(UID, hoursAgo, false, CONTENTS.of("master-0")), signing);
  }

  /** {@return a new backup of this cluster with just these files, taken an hour ago} */
  Path addWith(List<MasterFile> files) throws IOException {
    return add(contents(UID, 1, false, files), signing);
  }

  Path add(Contents contents, SigningKey signer) throws IOException {
    Path file = store.resolve(contents.manifest().name().toString());
    try (OutputStream out = Files.newOutputStream(file);
        ArchiveWriter archive = new ArchiveWriter(out, KEY.recipients(), contents)) {
      archive.addSnapshot(
          new ByteArrayInputStream(Files.readAllBytes(SNAPSHOT)), Files.size(SNAPSHOT));
      archive.finish();
    }
    sign(file, contents.manifest(), signer);
    return file;
  }

  static void sign(Path file, Manifest manifest, SigningKey signer) throws IOException {
    Files.writeString(
        signature(file),
        SignatureFile.of(manifest, Files.size(file), Sha256.hex(Files.readAllBytes(file)), signer)
            .text());
  }

  static Path signature(Path backup) {
    return Path.of(backup + ".sig");
  }

  static String name(Path backup) {
    return String.valueOf(backup.getFileName());
  }

  static void flipBit(Path file, int at) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[at] ^= 1;
    Files.write(file, bytes);
  }

  /** {@return the files in this process's private folders, but for their locks} */
  static List<String> privateFiles() throws IOException {
    List<String> names = new ArrayList<>();
    try (DirectoryStream<Path> folders =
        Files.newDirectoryStream(
            Path.of(System.getProperty("java.io.tmpdir")),
            "cluster-recovery-private-" + ProcessHandle.current().pid() + "-*")) {
      folders.forEach(each ->
          names.addAll(
              List.of(requireNonNull(each.toFile().list((in, name) -> !name.equals("lock"))))));
    }
    return names;
  }

  @Override
  public void close() {
    opened.forEach(ClusterDescription::close);
  }
}
