package io.clusterrecovery.cli;

import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.site.ClusterDescription;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "save",
    sortOptions = false,
    description = {
      "Save a snapshot of a running etcd to this machine, and check it.",
      "Changes nothing on the hosts."
    })
final class SaveCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = SiteArgument.LABEL, description = SiteArgument.DESCRIPTION)
  SiteArgument site = new SiteArgument("", Path.of(""));

  @Parameters(index = "1", paramLabel = "FILE", description = "A new file.")
  Path file = Path.of("");

  @Mixin MasterOption master = new MasterOption();
  @Mixin SshOptions ssh = new SshOptions();
  @Mixin ScopeOptions scope = ssh.scope;
  @Mixin Output output = new Output();

  @Override
  public Integer call() {
    if (Files.exists(file)) {
      throw new IllegalArgumentException(file + " exists already; name another file");
    }
    try (ClusterDescription cluster = site.open(ssh.reader(), Optional.empty(), output.command)) {
      output.print(
          InspectCommand.facts(Snapshot.save(cluster.etcd(master.of(cluster, site)), file), file));
      return 0;
    }
  }
}
