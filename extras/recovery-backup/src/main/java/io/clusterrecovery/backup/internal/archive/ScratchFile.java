package io.clusterrecovery.backup.internal.archive;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.files.OwnerOnly;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * A new temporary file that only its owner can read. Its failures are refusals, so that a full disk
 * is not taken for a damaged backup.
 */
public final class ScratchFile extends FilterOutputStream {
  static final String ELSEWHERE =
      "Correct that, or name another folder with the variable JDK_JAVA_OPTIONS=-Djava.io.tmpdir=FOLDER.";

  private ScratchFile(OutputStream out) {
    super(out);
  }

  /** {@return the stream to a new file} Refuses if the disk has no room for that length. */
  public static OutputStream create(Path file, long length) {
    try {
      long free = Files.getFileStore(file.toAbsolutePath().resolveSibling(".")).getUsableSpace();
      if (free < length) {
        throw new IOException(
            "%s MiB are free, and %s MiB are needed".formatted(free >> 20, (length >> 20) + 1));
      }
      return new ScratchFile(
          Channels.newOutputStream(
              Files.newByteChannel(
                  file,
                  Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                  OwnerOnly.file(file))));
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  /** {@return a new folder for such files} */
  public static PrivateFolder folder() {
    try {
      return PrivateFolder.create();
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  /** Deletes such a folder. Never throws. */
  public static void remove(PrivateFolder folder) {
    try {
      folder.close();
    } catch (IOException e) {
      LoggerFactory.getLogger(ScratchFile.class)
          .warn("A temporary folder with secrets could not be deleted.", e);
    }
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    try {
      out.write(bytes, offset, length);
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  /** {@return the refusal for a failed write in the temporary folder} */
  public static RefusedException unwritable(IOException e) {
    return Thread.currentThread().isInterrupted()
        ? refused(
            Code.INTERRUPTED,
            "The work on the backup was interrupted.",
            "Run it again when you are ready.",
            e)
        : refused(
            Code.FILE_UNWRITABLE,
            "The temporary folder %s cannot take the backup: %s."
                .formatted(System.getProperty("java.io.tmpdir"), FailureText.of(e)),
            ELSEWHERE,
            e);
  }
}
