package io.clusterrecovery.internal.journal;

import java.io.Closeable;
import java.io.IOException;

/** Takes the lines of a journal; each is safe when the call returns. */
interface JournalSink extends Closeable {
  JournalSink NOWHERE =
      new JournalSink() {
        @Override
        public void append(byte[] line) {}

        @Override
        public void close() {}
      };

  /** Somebody else has written to the journal. */
  final class TakenOverException extends IOException {
    private static final long serialVersionUID = 1;
  }

  void append(byte[] line) throws IOException;
}
