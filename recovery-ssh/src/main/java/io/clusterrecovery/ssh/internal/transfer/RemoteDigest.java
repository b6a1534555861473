package io.clusterrecovery.ssh.internal.transfer;

import io.clusterrecovery.internal.shared.failure.Causes;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.ssh.internal.shell.Scripts;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** The digest of a host's file, computed there beside what else goes on; again if that failed. */
final class RemoteDigest {
  private final RemoteSource source;
  private final Scripts scripts;
  private final KnownDigests known;
  private @Nullable FutureTask<String> task;

  RemoteDigest(RemoteSource source, Scripts scripts, KnownDigests known) {
    this.source = source;
    this.scripts = scripts;
    this.known = known;
  }

  String path() {
    return source.path();
  }

  /** Begins, unless that was done; used by one thread. */
  void start() {
    var _ = started();
  }

  /** {@return the digest once it is computed; empty if the file changed} */
  String get() throws InterruptedException {
    FutureTask<String> running = started();
    try {
      return running.get();
    } catch (ExecutionException e) {
      task = null;
      throw Causes.unchecked(e.getCause());
    }
  }

  private FutureTask<String> started() {
    FutureTask<String> running = task;
    if (running == null) {
      running = new FutureTask<>(() -> source.sha256(scripts, known));
      task = running;
      DaemonThreads.start("ssh-digest", running);
    }
    return running;
  }
}
