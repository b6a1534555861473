package io.clusterrecovery.bench;

import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.bench.BackupOnce.Job;
import io.clusterrecovery.drill.LabTools;
import io.clusterrecovery.drill.Launch;
import io.clusterrecovery.drill.Tool;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.LabHost;
import io.etcd.jetcd.Client;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A master with a large etcd, and a folder with a site file and keys from which it is backed up.
 */
final class BackupStage implements AutoCloseable {
  static final int HEAP_MEBIBYTES = 128;

  private static final String MASTER = "master-0";
  private static final String UID = "0b5e55ed-0000-4000-8000-000000000001";
  private static final double MOST_LOAD = 0.2;

  private static final String NAMESPACE =
      """
      {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"kube-system","uid":"%s"}}\
      """
          .formatted(UID);

  /** Makes the keys, and prints the site file's section. */
  private static final String KEYS =
      """
      age-keygen -o "$KEY"
      age-keygen -y "$KEY" > recipient.txt
      openssl genpkey -algorithm ed25519 -out signing.pem
      echo "
      backup:
        store: $STORE
        recipients: [$(cat recipient.txt)]
        signingKey: signing.pem
        signers: [$(openssl pkey -in signing.pem -pubout | sed -n 2p)]
        clusterUid: $CLUSTER"
      """;

  /**
   * The SDK's way: TLS inside an SSH tunnel with the SDK's cipher, and zstd's level 3 on all cores.
   * etcdctl writes only to a file. That file is in memory, which is faster than a disk, and leaves
   * no secret there.
   */
  private static final String BY_HAND =
      """
      memory=$(mktemp -d -p /dev/shm)
      trap 'rm -r "$memory"; ssh -F "$SSH_CONFIG" -S tunnel -O exit "$MASTER"' EXIT
      ssh -F "$SSH_CONFIG" -c aes128-gcm@openssh.com -o ExitOnForwardFailure=yes -f -N -M -S tunnel \
        -L "127.0.0.1:12379:$ETCD" "$MASTER"
      etcdctl --endpoints https://127.0.0.1:12379 snapshot save "$memory/plain.db"
      zstd -q -T0 -c "$memory/plain.db" | age -R recipient.txt -o by-hand.zst.age
      sync by-hand.zst.age .
      """;

  /** Only a restore checks the SHA-256 at the end of a snapshot. */
  private static final String OPEN_BOTH =
      """
      age -d -i "$KEY" "$STORE"/*.age | zstd -dq | tar -xO snapshot_backup.db > ours.db
      age -d -i "$KEY" by-hand.zst.age | zstd -dq > theirs.db
      etcdutl snapshot restore ours.db --data-dir restored > /dev/null
      ours=$(etcdutl snapshot status ours.db)
      theirs=$(etcdutl snapshot status theirs.db)
      rm -r ours.db theirs.db restored
      [ "$ours" = "$theirs" ] || { echo "the snapshots differ: $ours; $theirs" >&2; exit 1; }
      """;

  /**
   * The resources that a process of the SDK has used.
   *
   * @param heap its heap at the fullest, in MiB
   * @param resident all its memory at the most, in MiB
   */
  record Use(double seconds, double heap, double resident) {}

  private final Lab lab;
  private final Path folder;
  private final Tool bash;

  private BackupStage(Lab lab) throws IOException {
    this.lab = lab;
    this.folder = Files.createDirectory(lab.directory().resolve("bench"));
    this.bash =
        new Tool(
            Path.of("bash"),
            Map.of(
                "PATH",
                lab.bin() + ":" + System.getenv("PATH"),
                "ETCDCTL_CACERT",
                lab.etcd().ca().toString(),
                "ETCDCTL_CERT",
                lab.etcd().cert().toString(),
                "ETCDCTL_KEY",
                lab.etcd().key().toString(),
                "ETCD",
                lab.etcd().endpoint(lab.host(MASTER)).getAuthority(),
                "SSH_CONFIG",
                lab.sshConfig().toString(),
                "MASTER",
                MASTER,
                "CLUSTER",
                UID,
                "KEY",
                BackupOnce.KEY,
                "STORE",
                BackupOnce.STORE));
  }

  static BackupStage open(Path snapshot) throws IOException {
    Lab lab = Lab.builder().hosts(MASTER).etcd(LabBuilder.ETCD_VERSION).etcdRunning(false).start();
    try {
      BackupStage stage = new BackupStage(lab);
      stage.fill(snapshot);
      stage.describeSite();
      return stage;
    } catch (IOException | RuntimeException e) {
      lab.close();
      throw e;
    }
  }

  private void fill(Path snapshot) {
    LabTools tools = new LabTools(lab);
    LabHost master = lab.host(MASTER);
    try (SshHost ssh = tools.ssh(master)) {
      new SnapshotContent(snapshot).found(master, ssh);
    }
    SnapshotContent.awaitServing(master);
    tools.etcdctl(List.of(master)).run("put", "/registry/namespaces/kube-system", NAMESPACE);
  }

  private void describeSite() throws IOException {
    String site = ClusterDescription.reader().sshConfig(lab.sshConfig()).siteFile(MASTER);
    Files.writeString(folder.resolve(BackupOnce.SITE), site + type(KEYS));
  }

  /** Runs the SDK in a new JVM, with the collector of {@code recover}. Only one backup is kept. */
  Use run(Job job) {
    if (job == Job.TAKE || job == Job.TAKE_SLOWLY) {
      clear(BackupOnce.STORE);
    }
    return run(BackupOnce.class, job.name());
  }

  /** Likewise for a program that ends with the bytes of its heap and of its process. */
  Use run(Class<?> program, String job) {
    long start = System.nanoTime();
    List<String> printed =
        new Tool(Launch.JAVA, Map.of())
            .run(
                "-Xmx" + HEAP_MEBIBYTES + "m",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName(),
                job,
                folder.toString(),
                lab.sshConfig().toString())
            .lines()
            .toList();
    double seconds = (System.nanoTime() - start) / 1e9;
    String[] bytes = printed.getLast().split(" ", -1);
    return new Use(seconds, mebibytes(bytes[0]), mebibytes(bytes[1]));
  }

  /** {@return the seconds that a backup by hand takes} */
  double byHand() throws Exception {
    clear("by-hand.zst.age");
    return Timed.seconds(() -> type(BY_HAND)).measure();
  }

  /** Fails unless the usual tools open the backups of both sides, and find the same data. */
  void checkBothBackups() {
    type(OPEN_BOTH);
  }

  Path folder() {
    return folder;
  }

  /** {@return a client of the master's etcd} */
  Client client() {
    return EtcdCluster.at(lab.etcd().endpoint(lab.host(MASTER)))
        .tls(lab.etcd().ca(), lab.etcd().cert(), lab.etcd().key())
        .build()
        .client();
  }

  /** {@return the SDK's backup} */
  Path backup() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve(BackupOnce.STORE))) {
      return files.filter(ClusterBackups::isBackup).findFirst().orElseThrow();
    }
  }

  /** Lets a side begin with nothing on its way to the disk. */
  private void clear(String earlier) {
    type("rm -rf " + earlier + "; sync");
    QuietMachine.await(MOST_LOAD);
  }

  private String type(String script) {
    return bash.run("-euo", "pipefail", "-c", "cd \"$0\"\n" + script, folder.toString());
  }

  private static double mebibytes(String bytes) {
    return Long.parseLong(bytes) / (double) (1 << 20);
  }

  @Override
  public void close() {
    lab.close();
  }
}
