package io.clusterrecovery.etcd.internal.voters;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.etcd.internal.storage.ProtobufFields;
import io.clusterrecovery.etcd.internal.storage.ProtobufFormatException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The membership in a file {@code member/snap/*.snap}: a {@code raftpb.Snapshot} within a {@code
 * snappb.Snapshot} (etcd, {@code server/etcdserver/api/snap/snapshotter.go}). etcd writes one each
 * 10,000 or 100,000 entries of its log; its restore tool writes the first.
 *
 * @param index up to which raft index it reaches
 * @param membership who the members were then
 */
public record RaftSnapshot(long index, ConfState membership) {

  /**
   * Reads a whole file.
   *
   * @throws IOException if it is damaged or none
   */
  public static RaftSnapshot of(byte[] file) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(file);
    try {
      ProtobufFields outer = new ProtobufFields(bytes, 0, file.length);
      long checksum = 0;
      while (outer.next()) {
        if (outer.isNumber(1)) {
          checksum = outer.number();
        } else if (outer.isBytes(2)) {
          requireWhole(file, outer, checksum);
          return inner(outer.message());
        }
      }
    } catch (ProtobufFormatException e) {
      throw new IOException("the file is not a raft snapshot: " + FailureText.of(e), e);
    }
    throw new IOException("the file is not a raft snapshot");
  }

  private static void requireWhole(byte[] file, ProtobufFields data, long checksum)
      throws IOException {
    CRC32C found = new CRC32C();
    found.update(file, data.start(), data.length());
    if (found.getValue() != checksum) {
      throw new IOException("the raft snapshot does not match its checksum");
    }
  }

  private static RaftSnapshot inner(ProtobufFields snapshot) throws IOException {
    while (snapshot.next()) {
      if (snapshot.isBytes(2)) {
        return metadata(snapshot.message());
      }
    }
    throw new IOException("the raft snapshot has no metadata");
  }

  private static RaftSnapshot metadata(ProtobufFields metadata) throws IOException {
    Optional<ConfState> membership = Optional.empty();
    long index = 0;
    while (metadata.next()) {
      if (metadata.isBytes(1)) {
        membership = Optional.of(ConfState.of(metadata.message()));
      } else if (metadata.isNumber(2)) {
        index = metadata.number();
      }
    }
    return new RaftSnapshot(
        index, membership.orElseThrow(() -> new IOException("the raft snapshot has no members")));
  }
}
