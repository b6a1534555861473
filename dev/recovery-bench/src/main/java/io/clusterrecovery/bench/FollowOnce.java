package io.clusterrecovery.bench;

import io.clusterrecovery.backup.AgeKey;
import io.clusterrecovery.backup.Backup;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.backup.RestorePoint;
import io.clusterrecovery.backup.S3Store;
import io.clusterrecovery.examples.LibraryLogs;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.testkit.internal.aws.SeaweedServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A process that opens a backup at its newest point, or follows for a minute. */
public final class FollowOnce {
  static final String FOLLOW = "follow";
  static final String FOLDER = "folder";

  /** The file that gets the longest time between two saved points, in milliseconds. */
  static final String LAG = "lag.txt";

  static final Duration FOLLOWING = Duration.ofMinutes(1);

  private FollowOnce() {}

  /**
   * Takes one of these words or the URL of S3, the folder with site file and key, and the SSH
   * configuration.
   */
  public static void main(String[] words) throws IOException {
    LibraryLogs.onlyWarnings();
    Path folder = Path.of(words[1]);
    try (ClusterDescription cluster =
        ClusterDescription.reader()
            .sshConfig(Path.of(words[2]))
            .read(folder.resolve(BackupOnce.SITE))) {
      switch (words[0]) {
        case FOLLOW -> follow(ClusterBackups.of(cluster), folder);
        case FOLDER -> open(ClusterBackups.of(cluster), folder);
        default -> {
          try (S3Store s3 = s3At(URI.create(words[0]))) {
            open(ClusterBackups.of(cluster, new DistantStore(s3, Duration.ofMillis(25))), folder);
          }
        }
      }
    }
    System.out.println(InspectOnce.peakHeap() + " " + BackupOnce.peakResident());
  }

  static S3Store s3At(URI server) {
    System.setProperty("aws.accessKeyId", SeaweedServer.ADMIN);
    System.setProperty("aws.secretAccessKey", SeaweedServer.SECRET);
    return S3Store.at(URI.create("s3://bench/backups"))
        .endpoint(server)
        .region(SeaweedServer.REGION)
        .build();
  }

  private static void open(ClusterBackups backups, Path folder) {
    Backup backup = backups.list().getFirst();
    RestorePoint point =
        backups
            .opener(backup.name())
            .key(AgeKey.read(folder.resolve(BackupOnce.KEY)))
            .open()
            .point();
    if (point.revision() != backup.revision() + BusyDay.CHANGES) {
      throw new IllegalStateException("changes are missing: " + point + " " + point.gap());
    }
  }

  /** A point is saved only when it has all changes up to its time, so a lag delays it. */
  private static void follow(ClusterBackups backups, Path folder) throws IOException {
    List<Long> saved = new ArrayList<>();
    backups
        .follower()
        .onStatus(status -> {
          status
              .problem()
              .ifPresent(why -> {
                throw new IllegalStateException(why.toString());
              });
          saved.add(System.currentTimeMillis());
          if (saved.getLast() - saved.getFirst() > FOLLOWING.toMillis()) {
            Thread.currentThread().interrupt();
          }
        })
        .build()
        .follow();
    Thread.interrupted();
    long lag =
        IntStream.range(1, saved.size())
            .mapToLong(i -> saved.get(i) - saved.get(i - 1))
            .max()
            .orElseThrow();
    Files.writeString(folder.resolve(LAG), Long.toString(lag));
  }
}
