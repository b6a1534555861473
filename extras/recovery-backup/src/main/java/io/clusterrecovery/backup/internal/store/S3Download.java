package io.clusterrecovery.backup.internal.store;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** The content of one version. After a broken connection, it asks for the rest. */
public final class S3Download extends InputStream {
  private static final Logger LOG = LoggerFactory.getLogger(S3Download.class);
  private static final int MOST_BREAKS = 5;

  private final S3Bucket bucket;
  private final S3Version version;
  private ResponseInputStream<GetObjectResponse> answer;
  private long position;
  private int breaks;
  private boolean closed;

  public S3Download(S3Bucket bucket, S3Version version) {
    this(bucket, version, GetObjectRequest.builder());
  }

  /** {@return the content of a version that an earlier listing has found} */
  public static S3Download ifUnchanged(S3Bucket bucket, S3Version version) {
    return new S3Download(bucket, version, GetObjectRequest.builder().ifMatch(version.etag()));
  }

  /** {@return whether that has failed because the version is gone, or is another one by now} */
  public static boolean isOutdated(RefusedException failure) {
    return failure.getCause() instanceof AwsServiceException answer
        && (answer.statusCode() == 404 || answer.statusCode() == 412);
  }

  private S3Download(S3Bucket bucket, S3Version version, GetObjectRequest.Builder first) {
    this.bucket = bucket;
    this.version = version;
    this.answer = request(first);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, bytes.length);
    if (closed) {
      throw new IOException("the download has ended");
    }
    if (length == 0) {
      return 0;
    }
    while (position < version.length()) {
      try {
        int count = answer.read(bytes, offset, length);
        // HttpURLConnection ends a stream without an error if the server closes it early.
        if (count < 0) {
          throw new EOFException();
        }
        position += count;
        return count;
      } catch (IOException | SdkException e) {
        resume(e);
      }
    }
    return -1;
  }

  @Override
  public void close() throws IOException {
    if (!closed) {
      closed = true;
      if (position < version.length()) {
        answer.abort(); // some clients would read all the rest to keep the connection
      } else {
        answer.close();
      }
    }
  }

  private void resume(Exception failure) throws IOException {
    close();
    String path = bucket.path(version.name());
    if (++breaks > MOST_BREAKS || Thread.currentThread().isInterrupted()) {
      throw S3Failures.of("Reading " + path, "s3:GetObject", failure);
    }
    LOG.info("Reading {} continues at byte {}: {}", path, position, FailureText.of(failure));
    answer =
        request(
            GetObjectRequest.builder()
                .range("bytes=%s-".formatted(position))
                .ifMatch(answer.response().eTag()));
    String range = String.valueOf(answer.response().contentRange());
    if (position > 0 && !range.startsWith("bytes %s-".formatted(position))) {
      answer.abort();
      throw S3Failures.of("Reading " + path, "s3:GetObject", failure);
    }
    closed = false;
  }

  private ResponseInputStream<GetObjectResponse> request(GetObjectRequest.Builder request) {
    request.bucket(bucket.name()).key(bucket.key(version.name())).versionId(version.id());
    return bucket.call(
        "Reading",
        version.name(),
        version.id() == null ? "s3:GetObject" : "s3:GetObjectVersion",
        s3 -> s3.getObject(request.build()));
  }
}
