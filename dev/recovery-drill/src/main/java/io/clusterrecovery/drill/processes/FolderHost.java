package io.clusterrecovery.drill.processes;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.DetachedCommand;
import io.clusterrecovery.PrintedLine;
import io.clusterrecovery.RemoteFile;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.TransferProgress;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.Upload;
import io.clusterrecovery.ssh.LocalHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A host that is a folder of this machine. Its commands are run by a real shell, as the user of
 * this process. What belongs to root on a real host is in the folder. Thread-safe.
 */
final class FolderHost implements RemoteHost {
  /** The paths that the SDK reads and writes as root. */
  private static final List<String> OF_ROOT =
      List.of("/var/lib/cluster-recovery", "/etc/kubernetes", "/etc/machine-id");

  private final String name;
  private final Path folder;
  private final LocalHost shell;

  FolderHost(String name, Path folder) {
    this.name = name;
    this.folder = folder;
    this.shell = LocalHost.create();
  }

  @Override
  public String name() {
    return name;
  }

  /** {@return where the host keeps its files} */
  Path folder() {
    return folder;
  }

  @Override
  public CommandResult run(Command command) {
    return shell.run(here(command));
  }

  @Override
  public CommandResult run(Command command, Consumer<PrintedLine> lines) {
    return shell.run(here(command), lines);
  }

  private Command here(Command command) {
    return new Command(
        command.arguments().stream().map(this::here).toList(),
        command.environment(),
        command.directory() == null ? null : here(command.directory()),
        Command.RunAs.LOGIN,
        command.stdin(),
        command.limit());
  }

  private String here(String text) {
    String mine = text;
    for (String path : OF_ROOT) {
      mine = mine.replace(path, folder + path);
    }
    return mine;
  }

  @Override
  public Optional<byte[]> read(String path) {
    Path file = Path.of(here(path));
    try {
      return Files.exists(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public DetachedCommand start(String job, Command command) {
    throw new UnsupportedOperationException("a host of processes has no detached commands");
  }

  @Override
  public Optional<DetachedCommand> find(String job) {
    return Optional.empty();
  }

  @Override
  public RemoteFile upload(Upload upload, Consumer<TransferProgress> progress) {
    return copied(upload.from(), Path.of(here(upload.to())), progress);
  }

  @Override
  public RemoteFile download(String path, Path to, Consumer<TransferProgress> progress) {
    return copied(Path.of(here(path)), to, progress);
  }

  private RemoteFile copied(Path from, Path to, Consumer<TransferProgress> progress) {
    try {
      Files.createDirectories(to.toAbsolutePath().getParent());
      Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
      long size = Files.size(to);
      progress.accept(new TransferProgress(String.valueOf(to.getFileName()), name, size, size));
      String sum = shell.run(Command.of("sha256sum", to.toString())).text();
      return new RemoteFile(to.toString(), size, sum.substring(0, sum.indexOf(' ')));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Tunnel tunnel(String host, int port) {
    return shell.tunnel(host, port);
  }

  @Override
  public void close() {
    shell.close();
  }

  @Override
  public String toString() {
    return name + ", a folder of this machine";
  }
}
