package io.clusterrecovery.ssh.internal.shell;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Takes what a script gives: a reply, then bytes, which go on to another stream. */
public final class ScriptOutput extends OutputStream {

  private final OutputStream bytes;
  private final ByteArrayOutputStream head = new ByteArrayOutputStream();
  private volatile @Nullable Reply reply;

  public ScriptOutput(OutputStream bytes) {
    this.bytes = bytes;
  }

  public Optional<Reply> reply() {
    return Optional.ofNullable(reply);
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] from, int offset, int count) throws IOException {
    if (reply == null) {
      readHead(from, offset, count);
    } else {
      bytes.write(from, offset, count);
    }
  }

  @Override
  public void close() throws IOException {
    bytes.close();
  }

  private void readHead(byte[] from, int offset, int count) throws IOException {
    head.write(from, offset, count);
    Optional<Reply> complete = Reply.parse(head.toByteArray());
    if (complete.isPresent()) {
      Reply got = complete.get();
      reply = got;
      bytes.write(got.payload().array());
    } else if (head.size() > Reply.LONGEST_HEAD) {
      throw new IOException("the host sent an unexpected answer");
    }
  }
}
