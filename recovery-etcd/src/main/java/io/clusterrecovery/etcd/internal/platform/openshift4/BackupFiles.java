package io.clusterrecovery.etcd.internal.platform.openshift4;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.snapshot.ArchiveEntries;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * The file that {@code cluster-backup.sh} writes beside a snapshot: the newest revisions of the
 * control plane's pods.
 *
 * @param file where it is on this machine
 * @param pods the manifests in it, by their file names
 * @param apiServer the manifest, configuration and keys of the API server, by the paths that {@code
 *     cluster-restore.sh} unpacks them to
 */
record BackupFiles(Path file, Map<String, OpenShift4Pod> pods, Map<String, byte[]> apiServer) {
  private static final Pattern SNAPSHOT = Pattern.compile("snapshot_(.+)[.]db([.]\\w+)?");

  /** Manifests are small; what is larger is none. */
  private static final int LARGEST = 1 << 20;

  /**
   * A backup has one revision with three such files; the limit keeps any other archive out of
   * memory.
   */
  private static final int MOST_OF_API_SERVER = 30;

  /** Reads the manifests. */
  BackupFiles {
    pods = Map.copyOf(pods);
    apiServer = Map.copyOf(apiServer);
  }

  /** {@return the API server's manifest, if the backup has one} */
  Optional<byte[]> apiServerManifest() {
    return apiServer.entrySet().stream()
        .filter(each -> each.getKey().endsWith(ApiServerRevision.MANIFEST))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /**
   * {@return the file that belongs to a snapshot}
   *
   * @param given the caller's own; otherwise it is beside the snapshot, with the same date
   */
  static BackupFiles of(Snapshot snapshot, Optional<Path> given) {
    Path file =
        given
            .or(() -> beside(PrivateFolder.original(snapshot.file())))
            .or(() -> beside(Path.of(PrivateFolder.origin(snapshot.file()))))
            .orElseThrow(() -> missing(snapshot));
    try {
      return read(file);
    } catch (IOException e) {
      throw refused(
          Code.FILE_UNREADABLE,
          "The backup's file %s cannot be read: %s.".formatted(file, FailureText.of(e, file)),
          "Copy it again from where cluster-backup.sh wrote it.",
          e);
    }
  }

  /** {@return the file with the same date as a snapshot's, which can be packed, if it is there} */
  static Optional<Path> beside(Path snapshot) {
    Matcher name = SNAPSHOT.matcher(String.valueOf(snapshot.getFileName()));
    return name.matches()
        ? Optional.of(
                snapshot.resolveSibling("static_kuberesources_%s.tar.gz".formatted(name.group(1))))
            .filter(Files::isRegularFile)
        : Optional.empty();
  }

  private static RefusedException missing(Snapshot snapshot) {
    return refused(
        Code.FILE_UNREADABLE,
        "There is no static_kuberesources_DATE.tar.gz with the same date beside %s."
            .formatted(PrivateFolder.origin(snapshot.file())),
        "cluster-backup.sh writes both files. Copy the second one there too, or give it with %s."
            .formatted(Setting.STATIC_RESOURCES));
  }

  private static BackupFiles read(Path file) throws IOException {
    Map<String, OpenShift4Pod> pods = new TreeMap<>();
    Map<String, byte[]> apiServer = new TreeMap<>();
    try (InputStream in =
        new GZIPInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      new ArchiveEntries()
          .readTar(
              in,
              (path, content) -> {
                String name = path.substring(path.lastIndexOf('/') + 1);
                String unpacked = "/etc/kubernetes/" + path;
                boolean isManifest = OpenShift4Files.CONTROL_PLANE.contains(name);
                boolean ofApiServer =
                    isOfApiServer(unpacked) && apiServer.size() < MOST_OF_API_SERVER;
                byte[] bytes =
                    isManifest || ofApiServer ? content.readNBytes(LARGEST + 1) : new byte[0];
                if (isManifest && bytes.length <= LARGEST) {
                  OpenShift4Pod.parse(bytes).ifPresent(pod -> pods.put(name, pod));
                }
                if (ofApiServer && bytes.length <= LARGEST) {
                  apiServer.put(unpacked, bytes);
                }
              });
    }
    return new BackupFiles(file, pods, apiServer);
  }

  private static boolean isOfApiServer(String path) {
    Matcher folder = ApiServerRevision.FOLDER.matcher(path);
    return folder.lookingAt()
        && List.of(
                "/" + ApiServerRevision.MANIFEST, ApiServerRevision.CONFIG, ApiServerRevision.KEYS)
            .contains(path.substring(folder.end()));
  }
}
