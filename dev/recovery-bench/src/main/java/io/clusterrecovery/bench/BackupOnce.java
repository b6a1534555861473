package io.clusterrecovery.bench;

import io.clusterrecovery.Clock;
import io.clusterrecovery.backup.AgeKey;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.backup.FolderStore;
import io.clusterrecovery.examples.LibraryLogs;
import io.clusterrecovery.site.ClusterDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A process that takes or verifies one backup, and tells how much memory it has taken. */
public final class BackupOnce {
  static final String SITE = "site.yaml";
  static final String KEY = "key.txt";
  static final String STORE = "backups";

  private static final long SLOW_BYTES_A_SECOND = 2_000_000;

  /** Longer than the limits of silence that SSH, gRPC and the SDK have. */
  private static final Duration SLOW_TIME = Duration.ofMinutes(1);

  enum Job {
    TAKE("taking into a folder"),
    TAKE_SLOWLY("taking into a slow store"),
    STORED("verifying to level STORED"),
    WHOLE("verifying to level WHOLE"),
    SERVED("verifying to level SERVED");

    private final String words;

    Job(String words) {
      this.words = words;
    }

    String words() {
      return words;
    }
  }

  private BackupOnce() {}

  /** Takes the job, the folder with site file and key, and the SSH configuration. */
  public static void main(String[] words) throws IOException {
    LibraryLogs.onlyWarnings();
    Path folder = Path.of(words[1]);
    try (ClusterDescription cluster =
        ClusterDescription.reader().sshConfig(Path.of(words[2])).read(folder.resolve(SITE))) {
      System.out.println(carryOut(Job.valueOf(words[0]), cluster, folder));
    }
    System.out.println(InspectOnce.peakHeap() + " " + peakResident());
  }

  private static Object carryOut(Job job, ClusterDescription cluster, Path folder) {
    ClusterBackups backups = ClusterBackups.of(cluster);
    return switch (job) {
      case TAKE -> backups.taker().take();
      case TAKE_SLOWLY ->
          ClusterBackups.of(
                  cluster,
                  new SlowStore(
                      FolderStore.at(folder.resolve(STORE)),
                      SLOW_BYTES_A_SECOND,
                      SLOW_TIME,
                      Clock.system()))
              .taker()
              .take();
      case STORED -> backups.verifier().build().verify().orThrow();
      case WHOLE ->
          backups.verifier().key(key(folder)).withoutScratchEtcd().build().verify().orThrow();
      case SERVED -> backups.verifier().key(key(folder)).build().verify().orThrow();
    };
  }

  private static AgeKey key(Path folder) {
    return AgeKey.read(folder.resolve(KEY));
  }

  /** The bytes of the whole process at its largest: zstd and Netty work outside the heap. */
  static long peakResident() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/status")).stream()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
        .sum();
  }
}
