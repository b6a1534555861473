package io.clusterrecovery;

import io.clusterrecovery.PrintedLine.Stream;
import io.clusterrecovery.internal.shared.host.PortProbe;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The port through which operations reach a host.
 *
 * <p>Implementations are thread-safe. Failures are one of the three kinds of {@link
 * RecoveryException}, and describe only the failed call. {@link RefusedException}: nothing was
 * started on the host, for example because the host does not answer or its key is unknown. {@link
 * StepFailedException}: the connection broke during the call. {@link TimedOutException}: the call
 * reached its limit.
 */
public interface RemoteHost extends AutoCloseable {

  /** {@return the name of the host in messages: its address or its name} */
  String name();

  /**
   * {@return each safety check that the caller has overridden for this host, by the name of the
   * setter, such as {@code rebuilt(SHA256:…) of 10.0.1.13}} Operations on the host show them in
   * their plans and reports. A host that wraps another host must return the other host's list.
   */
  default List<String> forced() {
    return List.of();
  }

  /**
   * {@return the port at which this machine logs in to the host} If the login fails, another host
   * tries this port and port 22, to tell whether the host is on. A host that wraps another host
   * must return the other host's port.
   */
  default int sshPort() {
    return PortProbe.SSH_PORT;
  }

  /**
   * {@return the unresolved addresses that this machine dials for the next login} While these stay
   * silent, the SDK does not wait for another login to a lost host. Empty if the host is connected,
   * or is reached in any other way, such as through a jump host; that is the default.
   */
  default List<InetSocketAddress> loginAddresses() {
    return List.of();
  }

  /**
   * {@return how long a connection to the host may take to open} A diagnosis or plan waits that
   * long for a host that is on.
   */
  default Duration connectLimit() {
    return Duration.ofSeconds(15);
  }

  /**
   * Runs a command and waits until it ends, with any exit status. Of long output only the end is
   * kept; {@link CommandResult#wholeOut()} refuses such output.
   *
   * @throws RefusedException if the command was not started
   * @throws StepFailedException if the connection broke in the meantime: it is unknown whether the
   *     command has ended
   * @throws TimedOutException at the command's limit; the command may still be running
   */
  CommandResult run(Command command);

  /**
   * Runs a command as {@link #run(Command)} does, and passes on each line that the command prints.
   *
   * <p>Hosts that support it pass the lines on while the command runs, in this thread. Other hosts
   * pass on the lines of the result at the end: first standard output, then standard error.
   *
   * @param lines receives the lines, and may take its time within the command's limit; an exception
   *     from it ends the waiting
   */
  default CommandResult run(Command command, Consumer<PrintedLine> lines) {
    CommandResult result = run(command);
    result.out().lines().forEach(line -> lines.accept(new PrintedLine(Stream.OUT, line, 0)));
    result.err().lines().forEach(line -> lines.accept(new PrintedLine(Stream.ERR, line, 0)));
    return result;
  }

  /**
   * Starts a command that keeps running without the connection and without this process. A name is
   * used at most once: if a command with this name was started before, that command is returned,
   * whether it is still running or not. The command's own limit does not apply; set a limit when
   * you follow it.
   *
   * @param name a name of your choice: 1 to 100 characters of {@code a-z}, {@code A-Z}, {@code
   *     0-9}, {@code .}, {@code _} and {@code -}; becomes a folder below {@code
   *     /var/lib/cluster-recovery/jobs}
   */
  DetachedCommand start(String name, Command command);

  /**
   * {@return the command that was started with that name, or empty if there is none or it was
   * removed}
   */
  Optional<DetachedCommand> find(String name);

  /**
   * Reads a small file as root.
   *
   * @return the content, or empty if there is no such file
   * @throws RefusedException if it is larger than 1 MiB or not a regular file
   */
  Optional<byte[]> read(String path);

  /**
   * Uploads a file. The file is written next to its target, its digest is verified on the host, and
   * then it is renamed to the target.
   *
   * <p>Idempotent: a file that already exists with the same content is not sent again. After a lost
   * connection, the host connects again within a limit and sends only the rest. An upload also
   * continues an earlier, incomplete upload of the same content.
   *
   * @param progress receives the number of bytes that were sent; when it reports all bytes, the
   *     host may still be verifying the digest
   * @return the file on the host
   */
  RemoteFile upload(Upload upload, Consumer<TransferProgress> progress);

  /**
   * Downloads a file. The file is written next to its target, its digest is verified, and then it
   * is renamed to the target with mode 0600.
   *
   * <p>Idempotent: a file that already exists here with the same content is not fetched again.
   * After a lost connection, the host connects again within a limit and fetches only the rest. A
   * download also continues an earlier, incomplete download of the same content.
   *
   * @return the file on the host
   */
  RemoteFile download(String path, Path to, Consumer<TransferProgress> progress);

  /**
   * Opens a tunnel from a local port on the loopback address to a port that the host can reach.
   *
   * @param host the name or address to connect to, as the host resolves it
   */
  Tunnel tunnel(String host, int port);

  /** Closes the connection. Detached commands keep running. Never throws. */
  @Override
  void close();
}
