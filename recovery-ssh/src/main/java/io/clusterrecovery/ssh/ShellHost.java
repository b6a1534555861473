package io.clusterrecovery.ssh;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.DetachedCommand;
import io.clusterrecovery.PrintedLine;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteFile;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.TransferProgress;
import io.clusterrecovery.Upload;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.Reconnecting;
import io.clusterrecovery.ssh.internal.jobs.Jobs;
import io.clusterrecovery.ssh.internal.shell.Reply;
import io.clusterrecovery.ssh.internal.shell.Runner;
import io.clusterrecovery.ssh.internal.shell.Script;
import io.clusterrecovery.ssh.internal.shell.Scripts;
import io.clusterrecovery.ssh.internal.shell.SealedRead;
import io.clusterrecovery.ssh.internal.shell.Shell;
import io.clusterrecovery.ssh.internal.shell.Starter;
import io.clusterrecovery.ssh.internal.transfer.Downloader;
import io.clusterrecovery.ssh.internal.transfer.KnownDigests;
import io.clusterrecovery.ssh.internal.transfer.Uploader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A host on which everything is done by a shell, however its commands get there. */
abstract class ShellHost implements RemoteHost {
  private static final int LARGEST_READ = 1 << 20;
  private static final Duration READ_LIMIT = Duration.ofSeconds(30);

  private final Starter starter;
  private final Runner runner;
  private final Reconnecting reconnecting;
  private final Scripts scripts;
  private final Jobs jobs;
  private final Failures failures;

  ShellHost(
      Shell shell,
      @Nullable Secret sudoPassword,
      Clock clock,
      Reconnecting reconnecting,
      Failures failures) {
    this.starter = new Starter(shell, sudoPassword, clock, failures);
    this.runner = new Runner(starter, clock, failures);
    this.reconnecting = reconnecting;
    this.scripts = new Scripts(runner, reconnecting, failures);
    this.jobs = new Jobs(runner, scripts, failures);
    this.failures = failures;
  }

  @Override
  public CommandResult run(Command command) {
    return reconnecting.starting(command.toString(), () -> runner.run(command)).toResult();
  }

  @Override
  public CommandResult run(Command command, Consumer<PrintedLine> lines) {
    return reconnecting.starting(command.toString(), () -> runner.run(command, lines)).toResult();
  }

  @Override
  public DetachedCommand start(String name, Command command) {
    return jobs.start(name, command);
  }

  @Override
  public Optional<DetachedCommand> find(String name) {
    return jobs.find(name);
  }

  @Override
  public Optional<byte[]> read(String path) {
    if (!path.startsWith("/")) {
      throw new IllegalArgumentException("not an absolute path: " + path);
    }
    boolean sealed = starter.isRecorded(() -> askToRead(path, 0, ""));
    Reply reply = askToRead(path, LARGEST_READ + 1, sealed ? SealedRead.publicKey() : "");
    return switch (reply.get("kind")) {
      case "absent" -> Optional.empty();
      case "file" ->
          Optional.of(
              small(path, sealed ? SealedRead.open(reply, name()) : reply.payload().array()));
      default ->
          throw unreadable(path + " is not a regular file.", "Use the path of a regular file.");
    };
  }

  private Reply askToRead(String path, int most, String publicKey) {
    return ReadOnlyWork.run(
        () -> scripts.ask("reading " + path, Script.READ, READ_LIMIT, path, "" + most, publicKey));
  }

  private byte[] small(String path, byte[] bytes) {
    if (bytes.length > LARGEST_READ) {
      throw unreadable(
          path + " is larger than 1 MiB.", "Use %s for this file.".formatted(Setting.DOWNLOAD));
    }
    return bytes;
  }

  private RefusedException unreadable(String found, String next) {
    return failures.refused(Code.FILE_UNREADABLE, found, next);
  }

  @Override
  public RemoteFile upload(Upload upload, Consumer<TransferProgress> progress) {
    return new Uploader(runner, scripts, failures, KnownDigests.ofUser(), reconnecting.limit())
        .upload(upload, progress);
  }

  /**
   * Downloads a file. The file is written next to its target, its digest is verified, and then it
   * is renamed to the target with mode 0600.
   *
   * @throws RefusedException if there is no such regular file
   * @throws RecoveryException if the file did not arrive completely; the part that has arrived
   *     stays next to the target, for the next attempt
   */
  @Override
  public RemoteFile download(String path, Path to, Consumer<TransferProgress> progress) {
    return new Downloader(runner, scripts, failures, KnownDigests.ofUser(), reconnecting.limit())
        .download(path, to, progress);
  }

  void closeIdleShells() {
    runner.closeIdleShells();
  }
}
