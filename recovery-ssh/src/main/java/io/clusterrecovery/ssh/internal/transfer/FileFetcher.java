package io.clusterrecovery.ssh.internal.transfer;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.shell.Exec;
import io.clusterrecovery.ssh.internal.shell.Reply;
import io.clusterrecovery.ssh.internal.shell.Runner;
import io.clusterrecovery.ssh.internal.shell.Script;
import io.clusterrecovery.ssh.internal.shell.ScriptOutput;
import io.clusterrecovery.ssh.internal.shell.Scripts;
import java.io.IOException;
import java.io.OutputStream;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * Fetches what is missing of a file: at first in pieces as they are, until the line's speed is
 * known, then the rest, packed if that pays on such a line.
 */
final class FileFetcher extends OutputStream {
  private static final long FIRST_PIECE = 1 << 20;
  private static final int GROWTH = 4;

  /** A longer piece would go as it is where packing pays, while the speed is not known yet. */
  private static final double LONGEST_PIECE_SECONDS = 0.5;

  private final RemoteSource source;
  private final PartialDownload partial;
  private final TransferWatch watch;
  private final Runner runner;
  private final Scripts scripts;
  private final Failures failures;
  private final LinkSpeed speed = new LinkSpeed();
  private long piece = FIRST_PIECE;
  private volatile boolean resumed;
  private volatile @Nullable IOException failure;

  FileFetcher(
      RemoteSource source,
      PartialDownload partial,
      TransferWatch watch,
      Runner runner,
      Scripts scripts,
      Failures failures) {
    this.source = source;
    this.partial = partial;
    this.watch = watch;
    this.runner = runner;
    this.scripts = scripts;
    this.failures = failures;
  }

  /** {@return the line's speed in bytes a second, once it is known} */
  OptionalDouble speed() {
    return speed.known();
  }

  /** Fetches the next piece, or the rest. */
  void next() throws IOException {
    OptionalDouble line = speed.known();
    long left = source.size() - partial.length();
    long count = line.isPresent() ? left : Math.min(left, piece);
    Compression compression =
        line.isPresent() ? source.sample().over(line.getAsDouble()) : Compression.NONE;
    resumed = false;
    fetch(count, compression);
    piece = nextPiece();
  }

  private long nextPiece() {
    long longest = (long) (speed.soFar() * LONGEST_PIECE_SECONDS);
    return longest == 0 ? piece * GROWTH : Math.max(FIRST_PIECE, Math.min(longest, piece * GROWTH));
  }

  private void fetch(long count, Compression compression) throws IOException {
    String what = "downloading " + source.path();
    long before = partial.length();
    OutputStream unpacked =
        compression == Compression.NONE ? this : new Unpacking(compression, this);
    ScriptOutput incoming = new ScriptOutput(unpacked);
    var script =
        Script.SEND.with(
            source.path(), Long.toString(before), Long.toString(count), compression.program());
    Exec exec = runner.startAsRoot(what, script, incoming);
    watch.untilEnd(exec, what);
    finish(unpacked, what);
    IOException local = failure;
    if (local != null) {
      throw local;
    }
    runner.requireEnd(exec);
    Reply reply = incoming.reply().orElseThrow(() -> scripts.unusable(what, exec));
    requireSame(reply, partial.length() - before == count);
  }

  private void finish(OutputStream unpacked, String what) throws IOException {
    if (unpacked instanceof Unpacking unpacking) {
      try {
        unpacking.finish();
      } catch (InterruptedException e) {
        throw failures.interrupted(what, "nothing", e);
      }
    }
  }

  private void requireSame(Reply reply, boolean whole) {
    if (!whole || !reply.get("identity").equals(source.identity())) {
      throw changed(source, failures);
    }
  }

  static RecoveryException changed(RemoteSource source, Failures failures) {
    return failures.failed(
        Code.DIGEST_MISMATCH,
        source.path() + " changed during the download.",
        "nothing",
        "Make sure that nothing writes to the file, then download it again.");
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int count) throws IOException {
    try {
      partial.append(bytes, offset, (int) Math.min(count, source.size() - partial.length()));
    } catch (IOException e) {
      failure = e;
      throw e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
    watch.count(count);
    tellSpeed(System.nanoTime());
  }

  /** The host's time to begin says nothing about the link's speed. */
  private void tellSpeed(long now) {
    if (resumed) {
      speed.heard(partial.length(), now);
    } else {
      speed.resume(partial.length(), now);
      resumed = true;
    }
  }
}
