package io.clusterrecovery.cli;

import io.clusterrecovery.Outcome;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RehearsalResult;
import io.clusterrecovery.etcd.SnapshotRehearsal;
import io.clusterrecovery.ssh.SshHost;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "rehearse",
    sortOptions = false,
    description = {
      "Prove that a snapshot can be restored: serve it by a scratch etcd on a host.",
      "Does not touch the host's own etcd, and deletes its files afterwards."
    })
final class RehearseCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "HOST", description = "A host with etcd, as ssh calls it.")
  String target = "";

  @Parameters(index = "1", paramLabel = "SNAPSHOT", description = "The file. It can be packed.")
  Path file = Path.of("");

  @Mixin SnapshotKey key = new SnapshotKey();

  @Mixin BackupPoint point = new BackupPoint();
  @Mixin RehearsalOptions options = new RehearsalOptions();

  @Mixin SshOptions ssh = new SshOptions();
  @Mixin Output output = new Output();

  @Override
  public Integer call() {
    try (SshHost host = ssh.host(target)) {
      SnapshotRehearsal.Builder rehearsal =
          SnapshotRehearsal.on(host)
              .fromSnapshot(
                  point.open(key, output, RemedyArguments.snapshot(file).orElseThrow()).getFirst());
      options.apply(rehearsal);
      RehearsalResult result =
          RunContext.builder().listener(output.progress()).build().carryOut(rehearsal.build());
      output.print(
          new Facts()
              .add("outcome", "state", Outcome.DONE, "restored and served")
              .add("revision", "revision", result.revision())
              .add("keys", "keys", result.keys())
              .add("millis", "took", result.took().toMillis(), result.took().toSeconds() + " s")
              .add("tool", "restored by", result.tool())
              .add("server", "served by", result.server()));
      return 0;
    }
  }
}
