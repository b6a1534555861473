package io.clusterrecovery.etcd;

import io.clusterrecovery.Event;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.ssh.SshHost;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A restore in a process of its own, which may run with the jars of the first release: it uses
 * nothing that came later.
 */
final class RestoreProcess {
  /** The exit status of a planned death. */
  static final int KILLED = 9;

  private RestoreProcess() {}

  /**
   * Restores what {@link SystemdSurvivor} has lost.
   *
   * @param words the host's address, SSH key and known hosts; etcd's CA, certificate and key;
   *     snapshot and journal; the id of the change after which to die, without the host
   */
  public static void main(String[] words) {
    try (SshHost host =
        SshHost.at(words[0])
            .user("core")
            .identity(Path.of(words[1]))
            .knownHosts(Path.of(words[2]))
            .build()) {
      EtcdCluster etcd =
          EtcdCluster.at(URI.create("https://" + words[0] + ":2379"))
              .tls(Path.of(words[3]), Path.of(words[4]), Path.of(words[5]))
              .callLimit(Duration.ofSeconds(2))
              .build();
      Runbook.Builder book =
          Runbook.named("restore")
              .journal(Path.of(words[7]))
              .listener(event -> dieAfter(words[8], event));
      book.step(
          "restore quorum",
          QuorumRestorer.on(host)
              .oldMembersWatch(Duration.ofMillis(1))
              .withoutSafetySnapshots()
              .etcd(etcd)
              .fromSnapshot(Path.of(words[6]))
              .acceptLossOfNewerData()
              .member("a", URI.create("https://etcd-0.lab.test:2380"))
              .lost("b", "c")
              .method(SystemdEtcd.unit("etcd"))
              .build());
      System.out.println(book.build().run().orThrow());
    }
    System.exit(0);
  }

  private static void dieAfter(String id, Event event) {
    if (event instanceof Event.ChangeFinished ended && ended.change().id().startsWith(id + "@")) {
      Runtime.getRuntime().halt(KILLED);
    }
  }
}
