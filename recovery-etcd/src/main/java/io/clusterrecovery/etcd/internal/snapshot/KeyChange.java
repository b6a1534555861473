package io.clusterrecovery.etcd.internal.snapshot;

import com.google.protobuf.ByteString;
import io.clusterrecovery.etcd.internal.storage.ProtobufFields;
import io.etcd.jetcd.api.KeyValue;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * A write or a deletion of one key. A watch sends it, and a database stores it, as {@code
 * mvccpb.KeyValue} (etcd's api/mvccpb/kv.proto).
 */
public final class KeyChange {
  private static final int MOD_REVISION = 3;
  private static final int LEASE = 6;

  private final ByteBuffer bytes;
  private final boolean deletes;
  private final StoredKey stored;
  private long revision;
  private long lease;

  /** Takes the message without a copy. */
  public KeyChange(byte[] keyValue, boolean deletes) {
    this.bytes = ByteBuffer.wrap(keyValue).order(ByteOrder.LITTLE_ENDIAN);
    this.deletes = deletes;
    this.stored = StoredKey.read(bytes, 0, keyValue.length);
    for (var fields = new ProtobufFields(bytes, 0, keyValue.length); fields.next(); ) {
      if (fields.isNumber(MOD_REVISION)) {
        revision = fields.number();
      } else if (fields.isNumber(LEASE)) {
        lease = fields.number();
      }
    }
  }

  public long revision() {
    return revision;
  }

  public boolean deletes() {
    return deletes;
  }

  /** {@return the id of the key's lease; 0 without one} */
  public long lease() {
    return lease;
  }

  /** {@return the message itself, which the caller must not change} */
  public byte[] keyValue() {
    return bytes.array();
  }

  /** {@return {@code PROVIDER:KEY}, if an API server has encrypted the value} */
  public Optional<String> encryptionKey() {
    return EncryptionTally.findHeader(bytes, stored)
        .map(header -> header.replaceFirst(":[^:]*:", ":"));
  }

  /**
   * {@return the bytes that etcd stores} A deletion has only its key there ({@code delete} in
   * server/storage/mvcc/kvstore_txn.go). Histories are compared by these bytes.
   */
  byte[] asStored() {
    return deletes
        ? KeyValue.newBuilder().setKey(ByteString.copyFrom(key())).build().toByteArray()
        : keyValue();
  }

  ByteBuffer key() {
    return bytes.slice(stored.keyAt(), stored.keySize());
  }

  long fingerprint() {
    return fingerprint(revision, bytes, stored);
  }

  /** {@return a number that stands for revision, key and value} */
  static long fingerprint(long revision, ByteBuffer page, StoredKey stored) {
    return (31 * revision + stored.fingerprint(page)) * 31
        + KeyFingerprint.of(page, stored.valueAt(), stored.valueSize());
  }

  @Override
  public String toString() {
    return "%s at revision %s".formatted(deletes ? "deletion" : "write", revision);
  }
}
