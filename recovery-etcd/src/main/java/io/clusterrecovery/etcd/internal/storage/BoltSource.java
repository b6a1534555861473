package io.clusterrecovery.etcd.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Where the bytes of a database come from. */
public interface BoltSource {
  long size() throws IOException;

  /** Fills a buffer from a place on, or fails. */
  void read(long position, ByteBuffer buffer) throws IOException;

  /**
   * Hears which pages come next, each with its overflow: a distant source fetches them together.
   */
  default void expect(List<Long> pages, int pageSize) {}
}
