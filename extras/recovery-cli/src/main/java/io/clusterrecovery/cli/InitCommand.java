package io.clusterrecovery.cli;

import io.clusterrecovery.internal.shared.files.OwnerOnly;
import io.clusterrecovery.site.ClusterDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "init",
    description = {
      "Write a site file by looking at one master. Its etcd need not run.",
      "Comments say what could not be found. Changes nothing on the master."
    })
final class InitCommand implements Callable<Integer> {
  @Mixin Output output = new Output();
  @Mixin SshOptions ssh = new SshOptions();
  @Mixin ScopeOptions scope = ssh.scope;

  @Parameters(
      paramLabel = SiteArgument.LABEL,
      description = "A master, as ssh calls it; or a site file, whose copy gets today's masters.")
  SiteArgument site = new SiteArgument("", Path.of(""));

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "A new file. Without it, the text is printed.")
  @Nullable Path file;

  @Override
  public Integer call() throws IOException {
    if (file != null && Files.exists(file)) {
      throw new IllegalArgumentException(file + " exists already; name another file");
    }
    String text = site.isFile() ? updated() : ssh.reader().siteFile(site.typed());
    if (file != null) {
      Files.createFile(file, OwnerOnly.file(file));
      Files.writeString(file, text);
    }
    if (output.json) {
      output.print(
          new Facts().field("file", file == null ? null : file.toString()).field("text", text));
    } else {
      output
          .out()
          .printf(
              "%s",
              file == null
                  ? text
                  : "Written to %s. Read it, and fill in what it lacks.%n".formatted(file));
    }
    return 0;
  }

  private String updated() {
    try (ClusterDescription cluster = site.open(ssh.reader(), Optional.empty())) {
      return cluster.text();
    }
  }
}
