package io.clusterrecovery.etcd.internal.memberdata;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.etcd.internal.storage.BoltSource;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * The bytes of a file on a host, fetched block by block as they are asked for: a few pages of a
 * large database cost a few commands, and not the time of a copy.
 */
final class RemoteBlocks implements BoltSource {
  private static final int BLOCK = 1 << 16;

  /** 8 MiB: enough for what is looked for, and bearable over a slow line. */
  private static final int MOST_BLOCKS = 128;

  /**
   * The most that one command fetches. In Base64 it stays below the 4 MiB of output that hosts
   * keep.
   */
  static final int LARGEST_FETCH = 2 << 20;

  /** Large values, and pages that are fetched ahead. */
  private static final long MOST_UNCACHED = 256L << 20;

  /** Arguments: the file, the number of its first byte from 1 on, how many bytes. */
  private static final String SCRIPT = HostScripts.load(RemoteBlocks.class, "read-bytes.sh");

  private final RemoteHost host;
  private final String path;
  private final Map<Long, byte[]> blocks = new HashMap<>();
  private long uncached;

  RemoteBlocks(RemoteHost host, String path) {
    this.host = host;
    this.path = path;
  }

  @Override
  public long size() throws IOException {
    String size = output(Command.of("stat", "-L", "-c", "%s", "--", path));
    try {
      return Long.parseLong(size);
    } catch (NumberFormatException e) {
      throw new IOException("the size of the file is not a number: " + size, e);
    }
  }

  @Override
  public void read(long position, ByteBuffer buffer) throws IOException {
    long at = position;
    while (buffer.remaining() > BLOCK) {
      int length = Math.min(buffer.remaining(), LARGEST_FETCH);
      byte[] piece = bytes(range(at, length), length);
      buffer.put(piece);
      at += length;
    }
    while (buffer.hasRemaining()) {
      byte[] block = block(at / BLOCK);
      int from = (int) (at % BLOCK);
      int length = Math.min(buffer.remaining(), block.length - from);
      if (length <= 0) {
        throw new EOFException("the file ends before byte " + (at + 1));
      }
      buffer.put(block, from, length);
      at += length;
    }
  }

  /** The first block as it is now, whatever was fetched before. */
  byte[] firstAgain() throws IOException {
    return fetch(0);
  }

  byte[] first() throws IOException {
    return block(0);
  }

  private byte[] block(long number) throws IOException {
    byte[] known = blocks.get(number);
    if (known != null) {
      return known;
    }
    if (blocks.size() == MOST_BLOCKS) {
      throw new IOException(
          "the SDK would have to read more than %s bytes of the file"
              .formatted(MOST_BLOCKS * BLOCK));
    }
    byte[] fetched = fetch(number);
    blocks.put(number, fetched);
    return fetched;
  }

  private byte[] fetch(long number) throws IOException {
    return decoded(range(number * BLOCK, BLOCK));
  }

  private Command range(long position, int length) {
    return HostScripts.sh(SCRIPT, path, Long.toString(position + 1), Integer.toString(length));
  }

  /** {@return the bytes that a command prints in Base64, which must be exactly so many} */
  byte[] bytes(Command command, int length) throws IOException {
    uncached += length;
    if (uncached > MOST_UNCACHED) {
      throw new IOException(
          "the SDK would have to read more than %s bytes of the file".formatted(MOST_UNCACHED));
    }
    byte[] bytes = decoded(command);
    if (bytes.length != length) {
      throw new EOFException(
          "the host sent %s of %s bytes: the file is cut short, or the host cannot read it"
              .formatted(bytes.length, length));
    }
    return bytes;
  }

  private byte[] decoded(Command command) throws IOException {
    try {
      return Base64.getDecoder().decode(output(command));
    } catch (IllegalArgumentException e) {
      throw new IOException("the bytes that the host sent could not be decoded", e);
    }
  }

  /** The output may hold secrets, so a failure is told by what was printed as an error alone. */
  private String output(Command command) throws IOException {
    CommandResult result;
    try {
      result = ReadOnlyWork.run(() -> HostCommands.ask(host, "reading the file", command.asRoot()));
    } catch (StepFailedException e) {
      if (e.code() != Code.COMMAND_FAILED) {
        throw e;
      }
      throw new IOException(e.found(), e);
    }
    if (!result.succeeded()) {
      String why = "reading the file ended with exit status %s: %s";
      throw new IOException(why.formatted(result.exitStatus(), result.err().strip()));
    }
    if (result.dropped() > 0) {
      throw new IOException(
          "the host's output was cut off: %s bytes are missing".formatted(result.dropped()));
    }
    return result.text();
  }
}
