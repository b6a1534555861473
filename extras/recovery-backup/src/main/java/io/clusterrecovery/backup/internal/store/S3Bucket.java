package io.clusterrecovery.backup.internal.store;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;

/** A store's place in S3, with the client that reaches it. Thread-safe. */
public final class S3Bucket {
  /** The pauses for a busy server double from one second up to this one. */
  private static final Duration LAST_PAUSE = Duration.ofSeconds(16);

  private final Supplier<S3Client> client;
  private final S3Location location;
  private final Clock clock;

  public S3Bucket(Supplier<S3Client> client, S3Location location) {
    this(client, location, Clock.system());
  }

  S3Bucket(Supplier<S3Client> client, S3Location location, Clock clock) {
    this.clock = clock;
    this.client = client;
    this.location = location;
  }

  /** {@return the place below this one with that name} */
  public S3Bucket below(String folder) {
    return new S3Bucket(
        client, new S3Location(location.bucket(), location.key(folder + "/")), clock);
  }

  S3Location location() {
    return location;
  }

  String name() {
    return location.bucket();
  }

  String key(String file) {
    return location.key(file);
  }

  /**
   * Sends requests, and turns their failure into a refusal. Waits for a busy server, because the
   * AWS SDK gives up within seconds.
   *
   * @param verb how the message begins, such as "Reading"
   * @param file the file concerned; empty for the whole store
   * @param permission what IAM calls the request
   */
  <T> T call(String verb, String file, String permission, Function<S3Client, T> request) {
    String action = verb + " " + path(file);
    for (Duration pause = Duration.ofSeconds(1); ; pause = pause.multipliedBy(2)) {
      try {
        return request.apply(client.get());
      } catch (SdkException e) {
        RefusedException failure = S3Failures.of(action, permission, e);
        if (failure.code() != Code.CLOUD_BUSY || pause.compareTo(LAST_PAUSE) > 0) {
          throw failure;
        }
      }
      try {
        clock.pause(pause);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw S3Failures.interrupted(action);
      }
    }
  }

  /** {@return the result, or the substitute if the server lacks the request or gives that error} */
  static <T> T orElse(Supplier<T> request, Supplier<T> substitute, String... errors) {
    try {
      return request.get();
    } catch (AwsServiceException e) {
      if (S3Failures.isNotImplemented(e) || List.of(errors).contains(S3Failures.error(e))) {
        return substitute.get();
      }
      throw e;
    }
  }

  String path(String file) {
    return file.isEmpty() ? toString() : this + "/" + file;
  }

  @Override
  public String toString() {
    return location.toString();
  }
}
