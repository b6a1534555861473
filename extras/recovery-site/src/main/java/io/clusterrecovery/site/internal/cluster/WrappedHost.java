package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.DetachedCommand;
import io.clusterrecovery.PrintedLine;
import io.clusterrecovery.RemoteFile;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.TransferProgress;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.Upload;
import io.clusterrecovery.internal.shared.host.Labeled;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Passes each call on to another host, which its owner closes. */
interface WrappedHost extends RemoteHost, Labeled {
  RemoteHost host();

  @Override
  default String label() {
    return Labeled.labelOf(host());
  }

  @Override
  default String name() {
    return host().name();
  }

  @Override
  default List<String> forced() {
    return host().forced();
  }

  @Override
  default Duration connectLimit() {
    return host().connectLimit();
  }

  @Override
  default int sshPort() {
    return host().sshPort();
  }

  @Override
  default List<InetSocketAddress> loginAddresses() {
    return host().loginAddresses();
  }

  @Override
  default CommandResult run(Command command) {
    return host().run(command);
  }

  @Override
  default CommandResult run(Command command, Consumer<PrintedLine> lines) {
    return host().run(command, lines);
  }

  @Override
  default DetachedCommand start(String name, Command command) {
    return host().start(name, command);
  }

  @Override
  default Optional<DetachedCommand> find(String name) {
    return host().find(name);
  }

  @Override
  default Optional<byte[]> read(String path) {
    return host().read(path);
  }

  @Override
  default RemoteFile upload(Upload upload, Consumer<TransferProgress> progress) {
    return host().upload(upload, progress);
  }

  @Override
  default RemoteFile download(String path, Path to, Consumer<TransferProgress> progress) {
    return host().download(path, to, progress);
  }

  @Override
  default Tunnel tunnel(String to, int port) {
    return host().tunnel(to, port);
  }

  @Override
  default void close() {}
}
