package io.clusterrecovery.cli;

import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EncryptedBy;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.KubernetesContents;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotContents;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "inspect",
    description = "Check a snapshot of etcd, and show what is in it. Changes nothing.")
final class InspectCommand implements Callable<Integer> {
  @Mixin Output output = new Output();

  @Parameters(
      paramLabel = "SNAPSHOT",
      description =
          "A snapshot or a backup. A snapshot can be packed: gzip, zstd, bzip2, xz, lz4, tar, zip.")
  Path file = Path.of("");

  @Mixin SnapshotKey key = new SnapshotKey();

  @Mixin BackupPoint point = new BackupPoint();

  @Override
  public Integer call() {
    Snapshot snapshot = Snapshot.inspect(point.open(key, output, file).getFirst());
    snapshot.release();

    output.print(facts(snapshot, file));
    return 0;
  }

  static String describe(EncryptedBy way) {
    return way.provider().equals("identity")
        ? "none for %s of the Secrets".formatted(way.objects())
        : way.phrase();
  }

  static Facts facts(Snapshot snapshot, Path file) {
    SnapshotContents contents = snapshot.contents();
    KubernetesContents kubernetes = contents.kubernetes();
    String packed = snapshot.file().equals(file) ? "" : " (unpacked)";
    boolean checked = snapshot.checksum() == Snapshot.Checksum.MATCHES;
    return new Facts()
        .add(
            "checksum",
            "state",
            snapshot.checksum().name(),
            checked
                ? "undamaged: its checksum matches"
                : "no damage seen, but no checksum: a restore needs --accept-snapshot-without-checksum")
        .add("file", "file", file.toString())
        .add(
            "bytes",
            "size",
            snapshot.size(),
            String.format(Locale.ROOT, "%,d bytes%s", snapshot.size(), packed))
        .add(
            "newestChange",
            "newest change",
            kubernetes.newest().map(Object::toString).orElse(""),
            kubernetes
                .newest()
                .map(Object::toString)
                .orElse(
                    kubernetes.encryption().isEmpty()
                        ? "unknown"
                        : "unknown: a restore needs --accept-snapshot-age"))
        .add(
            "cluster", "cluster", kubernetes.identity().map(id -> "kube-system has " + id.phrase()))
        .add("revision", "revision", contents.revision())
        .add("keys", "keys", contents.keys())
        // etcd stores no patch number (UpdateClusterVersionIfNeeded in version/monitor.go).
        .add(
            "etcdVersion",
            "etcd",
            contents.clusterVersion().orElse(""),
            contents
                .clusterVersion()
                .map(version -> version.replaceFirst("\\.0$", ""))
                .orElse("unknown"))
        .addAll("members", "members", snapshot.members().stream().map(EtcdMember::phrase).toList())
        .addAll(
            "encryption",
            "encryption",
            kubernetes.encryption().stream().map(EncryptedBy::phrase).toList(),
            kubernetes.encryption().stream().map(InspectCommand::describe).toList())
        .addAll("alarms", "alarms", contents.alarms())
        .field("clusterUid", kubernetes.identity().map(ClusterIdentity::uid).orElse(null))
        .field("memberDetails", snapshot.members())
        .field("encryptionDetails", kubernetes.encryption())
        .add("sha256", "sha256", snapshot.sha256(), snapshot.sha256() + packed);
  }
}
