package io.clusterrecovery.backup.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.backup.BackupStore;
import io.clusterrecovery.backup.S3Store;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.AbortMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.AbortMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.DeleteObjectRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.GetObjectLegalHoldRequest;
import software.amazon.awssdk.services.s3.model.GetObjectLegalHoldResponse;
import software.amazon.awssdk.services.s3.model.GetObjectLockConfigurationRequest;
import software.amazon.awssdk.services.s3.model.GetObjectLockConfigurationResponse;
import software.amazon.awssdk.services.s3.model.GetObjectRetentionRequest;
import software.amazon.awssdk.services.s3.model.GetObjectRetentionResponse;
import software.amazon.awssdk.services.s3.model.ListMultipartUploadsRequest;
import software.amazon.awssdk.services.s3.model.ListMultipartUploadsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;

/** The store deletes and overwrites no more than it should, also on a server that would let it. */
class S3GuardsTest {
  private final Bucket s3 = new Bucket();
  private final S3Store store = S3Store.on(s3, URI.create("s3://backups"));

  @Test
  void delete_fileWasLockedSinceThePlan_isRefused() {
    s3.keys.add("a");
    s3.hold = "ON";

    assertThatThrownBy(() -> store.delete(new BackupStore.Entry("a", 1, false)))
        .hasMessageContaining("legal hold");

    assertThat(s3.writes).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false, delete version of a", "true, abort upload of a"})
  void delete_anotherNameBeginsAlike_leavesThatFileAlone(boolean unfinished, String write) {
    s3.keys.addAll(List.of("a", "a.sig"));

    store.delete(new BackupStore.Entry("a", 1, unfinished));

    assertThat(s3.writes).containsExactly(write);
  }

  @Test
  void publish_nameWasTakenMeanwhile_writesNothing() throws IOException {
    try (BackupStore.Draft draft = store.create("a")) {
      draft.stream().write(1);
      s3.keys.add("a");

      assertThatThrownBy(draft::publish).isInstanceOf(RefusedException.class);
    }

    assertThat(s3.writes).isEmpty();
  }

  @Test
  void publish_freeName_asksTheServerNotToOverwrite() throws IOException {
    try (BackupStore.Draft draft = store.create("a")) {
      draft.stream().write(1);
      draft.publish();
    }

    assertThat(s3.writes)
        .containsExactly("begin a.claim", "put a if none matches *", "abort claim");
  }

  /** Lists a version and an unfinished upload of each key, and accepts every write. */
  private static final class Bucket implements S3Client {
    final List<String> keys = new ArrayList<>();
    final List<String> writes = new ArrayList<>();
    String hold = "OFF";

    @Override
    public ListObjectVersionsResponse listObjectVersions(ListObjectVersionsRequest request) {
      return ListObjectVersionsResponse.builder()
          .versions(
              keys.stream()
                  .map(key ->
                      ObjectVersion.builder()
                          .key(key)
                          .versionId("version of " + key)
                          .lastModified(Instant.EPOCH)
                          .build())
                  .toList())
          .build();
    }

    @Override
    public ListMultipartUploadsResponse listMultipartUploads(ListMultipartUploadsRequest request) {
      return ListMultipartUploadsResponse.builder()
          .uploads(
              keys.stream()
                  .map(key ->
                      MultipartUpload.builder().key(key).uploadId("upload of " + key).build())
                  .toList())
          .build();
    }

    @Override
    public GetObjectLockConfigurationResponse getObjectLockConfiguration(
        GetObjectLockConfigurationRequest request) {
      return GetObjectLockConfigurationResponse.builder().build();
    }

    @Override
    public GetObjectLegalHoldResponse getObjectLegalHold(GetObjectLegalHoldRequest request) {
      return GetObjectLegalHoldResponse.builder().legalHold(legal -> legal.status(hold)).build();
    }

    @Override
    public GetObjectRetentionResponse getObjectRetention(GetObjectRetentionRequest request) {
      return GetObjectRetentionResponse.builder().build();
    }

    @Override
    public DeleteObjectResponse deleteObject(DeleteObjectRequest request) {
      writes.add("delete " + request.versionId());
      return DeleteObjectResponse.builder().build();
    }

    @Override
    public AbortMultipartUploadResponse abortMultipartUpload(AbortMultipartUploadRequest request) {
      writes.add("abort " + request.uploadId());
      return AbortMultipartUploadResponse.builder().build();
    }

    @Override
    public CreateMultipartUploadResponse createMultipartUpload(
        CreateMultipartUploadRequest request) {
      writes.add("begin " + request.key());
      return CreateMultipartUploadResponse.builder().uploadId("claim").build();
    }

    @Override
    public PutObjectResponse putObject(PutObjectRequest request, RequestBody body) {
      writes.add("put %s if none matches %s".formatted(request.key(), request.ifNoneMatch()));
      return PutObjectResponse.builder().build();
    }

    @Override
    public String serviceName() {
      return "s3";
    }

    @Override
    public void close() {}
  }
}
