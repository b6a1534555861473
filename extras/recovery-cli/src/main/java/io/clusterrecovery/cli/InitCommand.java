package io.clusterrecovery.cli;

import io.clusterrecovery.OwnerOnly;
import io.clusterrecovery.cli.platform.CliPlatform;
import io.clusterrecovery.cli.platform.CliPlatforms;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.ssh.SshHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "init",
    description = {
      "Write a site file by looking at one master. Its etcd need not run.",
      "Comments say what could not be found. Changes nothing on the master."
    })
final class InitCommand implements Callable<Integer> {
  @Spec CommandSpec command = CommandSpec.create();
  @Mixin SshOptions ssh = new SshOptions();

  @Parameters(paramLabel = "HOST", description = "A master, as ssh calls it.")
  String target = "";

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
    String text = describe();
    if (file == null) {
      Output.escaping(command.commandLine().getOut()).printf("%s", text);
    } else {
      Files.createFile(file, OwnerOnly.file(file));
      Files.writeString(file, text);
      command
          .commandLine()
          .getOut()
          .println("Written to %s. Read it, and fill in what it lacks.".formatted(file));
    }
    return 0;
  }

  private String describe() {
    try (SshHost host = ssh.host(target)) {
      CliPlatform platform = CliPlatforms.on(host).orElseThrow(() -> UnknownMaster.of(host));
      List<EtcdMember> members = EtcdMember.listedOn(host, platform.method());
      MasterLook look = MasterLook.at(host, platform.kubeconfig());
      return new NewSiteFile(target, host, ssh, platform, members, look).text();
    }
  }
}
