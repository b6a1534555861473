package io.clusterrecovery.backup.internal.store;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.backup.BackupStore;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * A draft in S3. A file that fits one part is sent by one request when it is published. A longer
 * one is a multipart upload with two buffers: one is sent while the other is filled.
 */
public final class S3Upload implements BackupStore.Draft {
  private static final Logger LOG = LoggerFactory.getLogger(S3Upload.class);
  private static final int MOST_PARTS = 10_000;

  /** Ends the name of the upload that announces a write. A draft that is left blocks nothing. */
  private static final String CLAIM = ".claim";

  /** For one part with all its attempts; a caller's own client may have no limit. */
  private static final Duration PART_LIMIT = Duration.ofMinutes(30);

  /**
   * The time that an abort waits for the part that is being sent, which S3 might keep otherwise.
   */
  private static final Duration LAST_PART_LIMIT = Duration.ofSeconds(10);

  private final S3Bucket bucket;
  private final String name;
  private final S3Encryption encryption;
  private final boolean contested;
  private final OutputStream stream = new Content();
  private final List<CompletedPart> parts = new ArrayList<>();
  private final ByteArrayOutputStream digests = new ByteArrayOutputStream();
  private S3Part filling = new S3Part();
  private S3Part spare = new S3Part();
  private @Nullable FutureTask<CompletedPart> sending;
  private @Nullable String uploadId;

  /** False after a failed part too, since the content then has a gap. */
  private boolean writable = true;

  private S3Upload(S3Bucket bucket, String name, S3Encryption encryption, boolean contested) {
    this.contested = contested;
    this.bucket = bucket;
    this.name = name;
    this.encryption = encryption;
  }

  /**
   * {@return a new draft} Finds a wrong bucket or key before any content is made.
   *
   * @param contested whether another writer can want that name for another content
   */
  public static S3Upload create(
      S3Bucket bucket, String name, S3Encryption encryption, boolean contested) {
    S3Upload upload = new S3Upload(bucket, name, encryption, contested);
    upload.requireFreeName();
    return upload;
  }

  @Override
  public OutputStream stream() {
    return stream;
  }

  @Override
  public void publish() {
    requireWritable();
    writable = false;
    if (uploadId == null) {
      put();
    } else {
      sendPart();
      awaitPart(PART_LIMIT);
      complete();
    }
    uploadId = null;
  }

  @Override
  public void close() {
    writable = false;
    // The AWS SDK sends nothing from an interrupted thread.
    boolean interrupted = Thread.interrupted();
    try {
      awaitPart(LAST_PART_LIMIT);
    } catch (RuntimeException e) {
      LOG.debug("The last part of {} was not sent: {}", bucket.path(name), FailureText.of(e));
    }
    try {
      if (uploadId != null) {
        abort(name, uploadId);
      }
    } finally {
      uploadId = null;
      filling = new S3Part();
      spare = new S3Part();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void put() {
    byte[] md5 = filling.md5();
    giveName(
        HexFormat.of().formatHex(md5),
        (s3, condition) ->
            s3.putObject(
                r ->
                    r.bucket(bucket.name())
                        .key(key())
                        .serverSideEncryption(encryption.algorithm())
                        .ssekmsKeyId(encryption.kmsKeyId())
                        .contentMD5(base64(md5))
                        .ifNoneMatch(condition.orElse(null)),
                filling.body()));
  }

  private void complete() {
    byte[] md5 = Md5Utils.computeMD5Hash(digests.toByteArray());
    giveName(
        HexFormat.of().formatHex(md5) + "-" + parts.size(),
        (s3, condition) ->
            s3.completeMultipartUpload(r ->
                r.bucket(bucket.name())
                    .key(key())
                    .uploadId(uploadId)
                    .multipartUpload(all -> all.parts(parts))
                    .ifNoneMatch(condition.orElse(null))));
  }

  /**
   * If an answer is lost, the AWS SDK repeats the request, and the file is in its own way. The ETag
   * tells this case apart, unless the bucket encrypts with KMS.
   */
  private void giveName(String etag, BiFunction<S3Client, Optional<String>, Object> request) {
    requireFreeName();
    try {
      // A server without conditional writes answers 501, or ignores the condition.
      writeAlone(() ->
          write(s3 ->
              S3Bucket.orElse(
                  () -> request.apply(s3, Optional.of("*")),
                  () -> request.apply(s3, Optional.empty()))));
    } catch (RefusedException failure) {
      Optional<S3Version> there;
      try {
        there = S3Versions.of(bucket, name).oldest();
      } catch (RefusedException e) {
        failure.addSuppressed(e);
        throw failure;
      }
      if (!String.valueOf(there.orElseThrow(() -> failure).etag()).contains(etag)) {
        throw StoreNames.taken(bucket, name);
      }
    }
  }

  /**
   * An unfinished upload announces the write, because no answer shows that a server has heeded the
   * condition. Of two writers, at least the later one sees the other's upload or file, and gives
   * up.
   */
  private void writeAlone(Runnable request) {
    if (!contested) {
      request.run();
      return;
    }
    String claimed = name + CLAIM;
    String claim = begin(claimed);
    try {
      if (S3Unfinished.hasOther(bucket, claimed, claim)) {
        throw StoreNames.taken(bucket, name);
      }
      requireFreeName();
      request.run();
    } finally {
      abort(claimed, claim);
    }
  }

  private void abort(String file, String id) {
    try {
      S3Unfinished.abort(bucket, file, id);
    } catch (RuntimeException e) {
      LOG.warn("An unfinished upload is left: {}", FailureText.of(e));
    }
  }

  private String begin(String file) {
    return write(s3 ->
        s3.createMultipartUpload(r ->
                r.bucket(bucket.name())
                    .key(bucket.key(file))
                    .serverSideEncryption(encryption.algorithm())
                    .ssekmsKeyId(encryption.kmsKeyId()))
            .uploadId());
  }

  /** If-None-Match is not enough: it lets a file through that a delete marker hides. */
  private void requireFreeName() {
    if (contested && S3Versions.of(bucket, name).oldest().isPresent()) {
      throw StoreNames.taken(bucket, name);
    }
  }

  private void sendPart() {
    awaitPart(PART_LIMIT);
    if (parts.size() == MOST_PARTS) {
      throw refused(
          Code.FILE_TOO_LARGE,
          "%s is longer than %s GiB, the limit of an upload."
              .formatted(bucket.path(name), MOST_PARTS * (S3Part.LIMIT >> 20) / 1024),
          "Keep this backup in a folder.");
    }
    if (uploadId == null) {
      uploadId = begin(name);
    }
    String id = uploadId;
    int number = parts.size() + 1;
    S3Part full = filling;
    filling = spare;
    filling.clear();
    spare = full;
    sending = new FutureTask<>(() -> upload(id, number, full));
    DaemonThreads.start("backup-upload", sending);
  }

  private CompletedPart upload(String id, int number, S3Part part) {
    byte[] md5 = part.md5();
    digests.writeBytes(md5);
    String etag =
        write(s3 ->
            s3.uploadPart(
                    r ->
                        r.bucket(bucket.name())
                            .key(key())
                            .uploadId(id)
                            .partNumber(number)
                            .contentMD5(base64(md5)),
                    part.body())
                .eTag());
    return CompletedPart.builder().partNumber(number).eTag(etag).build();
  }

  private void awaitPart(Duration limit) {
    if (sending == null) {
      return;
    }
    String action = "Writing " + bucket.path(name);
    try {
      parts.add(sending.get(limit.toSeconds(), TimeUnit.SECONDS));
      sending = null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw S3Failures.interrupted(action);
    } catch (TimeoutException e) {
      sending.cancel(true);
      throw S3Failures.of(action, "s3:PutObject", e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(action + " failed", e.getCause());
    }
  }

  private <T> T write(Function<S3Client, T> request) {
    return bucket.call("Writing", name, "s3:PutObject", request);
  }

  private void requireWritable() {
    if (!writable) {
      throw new IllegalStateException("the draft '%s' has failed or ended".formatted(name));
    }
  }

  private String key() {
    return bucket.key(name);
  }

  private static String base64(byte[] digest) {
    return Base64.getEncoder().encodeToString(digest);
  }

  private final class Content extends OutputStream {
    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      Objects.checkFromIndexSize(offset, length, bytes.length);
      requireWritable();
      writable = false;
      for (int done = 0; done < length; ) {
        if (filling.isFull()) {
          sendPart();
        }
        done += filling.append(bytes, offset + done, length - done);
      }
      writable = true;
    }
  }
}
