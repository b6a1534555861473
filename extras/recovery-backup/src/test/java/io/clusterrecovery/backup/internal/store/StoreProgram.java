package io.clusterrecovery.backup.internal.store;

import io.clusterrecovery.backup.BackupStore;
import io.clusterrecovery.backup.S3Store;
import io.clusterrecovery.testkit.internal.aws.SeaweedServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.util.Random;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/** Writes random bytes to a store and reads them back. Arguments: place, endpoint, MiB. */
final class StoreProgram {
  private StoreProgram() {}

  public static void main(String[] args) throws IOException {
    CRC32C written = new CRC32C();
    CRC32C read = new CRC32C();
    S3Store.Builder builder = S3Store.at(URI.create(args[0])).endpoint(URI.create(args[1]));
    try (S3Store store = builder.region(SeaweedServer.REGION).build()) {
      try (BackupStore.Draft draft = store.create("large.age")) {
        OutputStream content = new CheckedOutputStream(draft.stream(), written);
        Random random = new Random(1);
        byte[] mebibyte = new byte[1 << 20];
        for (int i = 0; i < Integer.parseInt(args[2]); i++) {
          random.nextBytes(mebibyte);
          content.write(mebibyte);
        }
        draft.publish();
      }
      try (InputStream content = new CheckedInputStream(store.read("large.age"), read)) {
        content.transferTo(OutputStream.nullOutputStream());
      }
    }
    if (read.getValue() != written.getValue()) {
      throw new IllegalStateException("the content has changed");
    }
  }
}
