package io.clusterrecovery.backup.internal.store;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;

/** A store's place in S3, with the client that reaches it. Thread-safe. */
public final class S3Bucket {
  private final Supplier<S3Client> client;
  private final S3Location location;

  public S3Bucket(Supplier<S3Client> client, S3Location location) {
    this.client = client;
    this.location = location;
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
   * Sends requests, and turns their failure into a refusal.
   *
   * @param verb how the message begins, such as "Reading"
   * @param file the file concerned; empty for the whole store
   * @param permission what IAM calls the request
   */
  <T> T call(String verb, String file, String permission, Function<S3Client, T> request) {
    try {
      return request.apply(client.get());
    } catch (SdkException e) {
      throw S3Failures.of(verb + " " + path(file), permission, e);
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
