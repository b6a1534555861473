package io.clusterrecovery.backup.internal.store;

import io.clusterrecovery.testkit.internal.aws.SeaweedServer;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;

/** A running SeaweedFS, with clients that are built like a store's own, but with a static key. */
final class Seaweed implements AutoCloseable {
  enum Kind {
    PLAIN,
    VERSIONED,
    LOCKING
  }

  final SeaweedServer server;
  final S3Client admin;
  private final List<S3Client> clients = new ArrayList<>();
  private int names;

  Seaweed(Path folder) {
    server = SeaweedServer.start(folder);
    admin = client(SeaweedServer.ADMIN, SeaweedServer.SECRET);
    server.createBucket(bucket(Kind.PLAIN));
    admin.createBucket(r -> r.bucket(bucket(Kind.VERSIONED)));
    enableVersions(bucket(Kind.VERSIONED));
    admin.createBucket(r -> r.bucket(bucket(Kind.LOCKING)).objectLockEnabledForBucket(true));
  }

  /** {@return a place that no other test has} */
  URI newPlace(Kind kind) {
    return URI.create("s3://%s/test/%s".formatted(bucket(kind), ++names));
  }

  void enableVersions(String bucket) {
    admin.putBucketVersioning(r ->
        r.bucket(bucket).versioningConfiguration(v -> v.status(BucketVersioningStatus.ENABLED)));
  }

  S3Client client(String key, String secret, ExecutionInterceptor... interceptors) {
    S3ClientBuilder builder =
        new S3Connection(
                Optional.of(server.endpoint()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty())
            .builder(
                Region.of(SeaweedServer.REGION),
                StaticCredentialsProvider.create(AwsBasicCredentials.create(key, secret)));
    S3Client client =
        builder
            .overrideConfiguration(
                builder.overrideConfiguration().toBuilder()
                    .executionInterceptors(List.of(interceptors))
                    .build())
            .build();
    clients.add(client);
    return client;
  }

  @Override
  public void close() {
    clients.forEach(S3Client::close);
    server.close();
  }

  private static String bucket(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }
}
