package io.clusterrecovery.backup.internal.archive;

import io.clusterrecovery.etcd.internal.snapshot.KeyChange;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The decrypted part of a segment. Each of its records has a letter, and then:
 *
 * <ul>
 *   <li>after {@code w} for a write or {@code d} for a deletion, a length of four bytes and a
 *       {@code mvccpb.KeyValue};
 *   <li>after {@code l}, a lease's id and its seconds, with eight bytes each.
 * </ul>
 *
 * @param changes in etcd's order
 * @param leases the seconds of each lease that they name
 */
public record SegmentBody(List<KeyChange> changes, Map<Long, Long> leases) {
  private static final int BUFFER = 64 << 10;

  static SegmentBody read(InputStream plain) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(plain, BUFFER));
    SegmentBody body = new SegmentBody(new ArrayList<>(), new HashMap<>());
    for (int kind = in.read(); kind >= 0; kind = in.read()) {
      switch (kind) {
        case 'w', 'd' -> {
          byte[] keyValue = new byte[in.readInt()];
          in.readFully(keyValue);
          body.changes.add(new KeyChange(keyValue, kind == 'd'));
        }
        case 'l' -> body.leases.put(in.readLong(), in.readLong());
        default -> throw new IOException("it has a record of an unknown kind");
      }
    }
    return body;
  }

  /** Compresses and encrypts changes while they come. Not thread-safe. */
  public static final class Writer implements AutoCloseable {
    private final ByteArrayOutputStream sealed = new ByteArrayOutputStream();
    private final DataOutputStream out;
    private final Set<Long> leases = new HashSet<>();

    public Writer(List<String> recipients) throws IOException {
      this.out =
          new DataOutputStream(
              new BufferedOutputStream(Envelope.sealing(sealed, recipients, 0), BUFFER));
    }

    public void add(KeyChange change) throws IOException {
      out.write(change.deletes() ? 'd' : 'w');
      out.writeInt(change.keyValue().length);
      out.write(change.keyValue());
      if (change.lease() != 0) {
        leases.add(change.lease());
      }
    }

    /** {@return the bytes of the changes so far, before compression} */
    public int plainLength() {
      return out.size();
    }

    /** {@return the same after it, without the last few that are still in buffers} */
    public int sealedLength() {
      return sealed.size();
    }

    /** {@return the leases that the changes name} */
    public Set<Long> leases() {
      return leases;
    }

    /** {@return the segment} */
    public Segment finish(SegmentHeader header, Map<Long, Long> seconds, SigningKey key)
        throws IOException {
      for (Map.Entry<Long, Long> lease : seconds.entrySet()) {
        out.write('l');
        out.writeLong(lease.getKey());
        out.writeLong(lease.getValue());
      }
      out.close();
      return Segment.of(header, sealed.toByteArray(), key);
    }

    /** Frees zstd's memory. */
    @Override
    public void close() throws IOException {
      out.close();
    }
  }
}
