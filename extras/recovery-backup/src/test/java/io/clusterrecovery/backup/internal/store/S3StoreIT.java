package io.clusterrecovery.backup.internal.store;

import static io.clusterrecovery.backup.internal.store.StoreContract.LONG;
import static io.clusterrecovery.backup.internal.store.StoreContract.assertRefused;
import static io.clusterrecovery.backup.internal.store.StoreContract.content;
import static io.clusterrecovery.backup.internal.store.StoreContract.get;
import static io.clusterrecovery.backup.internal.store.StoreContract.put;
import static io.clusterrecovery.testkit.internal.aws.SeaweedServer.ADMIN;
import static io.clusterrecovery.testkit.internal.aws.SeaweedServer.READER;
import static io.clusterrecovery.testkit.internal.aws.SeaweedServer.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.backup.BackupStore;
import io.clusterrecovery.backup.BackupStore.Draft;
import io.clusterrecovery.backup.BackupStore.Entry;
import io.clusterrecovery.backup.S3Store;
import io.clusterrecovery.backup.internal.store.Seaweed.Kind;
import io.clusterrecovery.testkit.internal.machine.Await;
import io.clusterrecovery.testkit.internal.machine.ChildJvm;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.SdkRequest;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectRetentionRequest;
import software.amazon.awssdk.services.s3.model.ListMultipartUploadsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/** Against a real SeaweedFS. Interceptors of the client add the faults that it does not have. */
// Takes about 35 s: it starts a server, and moves some hundred MiB.
class S3StoreIT {
  private static Seaweed seaweed;

  private URI place;

  @BeforeAll
  static void start(@TempDir Path folder) {
    seaweed = new Seaweed(folder);
  }

  @BeforeEach
  void choosePlace() {
    place = seaweed.newPlace(Kind.VERSIONED);
  }

  @AfterAll
  static void stop() {
    seaweed.close();
  }

  @Nested
  class PlainBucket extends StoreContract {
    private final BackupStore store = S3Store.on(seaweed.admin, seaweed.newPlace(Kind.PLAIN));

    @Override
    BackupStore store() {
      return store;
    }
  }

  @Nested
  class BucketWithVersionsAndLock extends StoreContract {
    private final BackupStore store = S3Store.on(seaweed.admin, seaweed.newPlace(Kind.LOCKING));

    @Override
    BackupStore store() {
      return store;
    }
  }

  @Test
  void read_overwrittenAndDeletedByOthers_givesTheOldestVersion() throws IOException {
    put(store(), "a.age", content(7));
    overwrite("a.age");
    overwrite("a.age");
    hide("a.age");

    assertThat(store().list()).containsExactly(new Entry("a.age", 7, false));
    assertThat(get(store(), "a.age")).isEqualTo(content(7));
    assertRefused(() -> store().create("a.age"), Code.FILE_UNWRITABLE, "exists already");

    store().delete(new Entry("a.age", 7, false));

    ListObjectVersionsResponse left =
        seaweed.admin.listObjectVersions(r -> r.bucket(bucket()).prefix(key("")));
    assertThat(left.versions()).isEmpty();
    assertThat(left.deleteMarkers()).isEmpty();
  }

  @Test
  void read_writtenBeforeVersionsWereEnabled_givesThatVersion() throws IOException {
    place = URI.create("s3://later");
    assertRefused(store()::list, Code.CLOUD_REQUEST_INVALID, "create the bucket");
    seaweed.admin.createBucket(r -> r.bucket("later"));
    put(store(), "a.age", content(7));
    seaweed.enableVersions("later");
    overwrite("a.age");

    assertThat(get(store(), "a.age")).isEqualTo(content(7));
    store().delete(new Entry("a.age", 7, false));
    assertThat(store().list()).isEmpty();
  }

  @Test
  void list_severalPages_hasEachFileOfThisPrefixOnce() throws IOException {
    for (String name : List.of("a", "b", "c", "d")) {
      put(store(), name, content(7));
      overwrite(name);
      overwrite(name);
      seaweed.admin.createMultipartUpload(r -> r.bucket(bucket()).key(key(name)));
    }
    hide("b");
    overwrite("below/e");
    seaweed.admin.putObject(
        r -> r.bucket(bucket()).key(key("").replaceFirst("/$", "-other/f")), RequestBody.empty());
    BackupStore paging =
        changing(request -> {
          if (request instanceof ListObjectVersionsRequest versions) {
            return versions.toBuilder().maxKeys(2).build();
          }
          return request instanceof ListMultipartUploadsRequest uploads
              ? uploads.toBuilder().maxUploads(2).build()
              : request;
        });

    assertThat(paging.list())
        .containsExactlyInAnyOrderElementsOf(
            Stream.of("a", "b", "c", "d")
                .flatMap(name -> Stream.of(new Entry(name, 7, false), new Entry(name, 0, true)))
                .toList());
  }

  @Test
  void anyCall_serverWithoutVersions_usesThePlainListing() throws IOException {
    place = seaweed.newPlace(Kind.PLAIN);
    BackupStore store = failing(ListObjectVersionsRequest.class, 501, "NotImplemented");

    put(store, "a.age", content(7));

    assertThat(store.list()).containsExactly(new Entry("a.age", 7, false));
    assertThat(get(store, "a.age")).isEqualTo(content(7));
    store.delete(new Entry("a.age", 7, false));
    assertThat(store.list()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"GOVERNANCE", "COMPLIANCE"})
  void delete_oneVersionRetained_refusesAndKeepsAll(String mode) throws IOException {
    place = seaweed.newPlace(Kind.LOCKING);
    put(store(), "a.age", content(7));
    Instant until = Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);
    retain("a.age", mode, until);
    overwrite("a.age");
    hide("a.age");

    assertThat(store().lock("a.age"))
        .contains("locked until %s (%s mode)".formatted(until, mode.toLowerCase(Locale.ROOT)));
    assertRefused(
        () -> store().delete(new Entry("a.age", 7, false)), Code.FILE_UNWRITABLE, "locked until");
    assertThat(seaweed.admin.listObjectVersions(r -> r.bucket(bucket()).prefix(key(""))).versions())
        .hasSize(2);
  }

  @Test
  void delete_afterTheRetention_deletes() throws IOException {
    place = seaweed.newPlace(Kind.LOCKING);
    put(store(), "a.age", content(7));
    retain("a.age", "COMPLIANCE", Instant.now().plusSeconds(3));

    Await.until("end of the lock", Duration.ofSeconds(30), () -> store().lock("a.age").isEmpty());
    store().delete(new Entry("a.age", 7, false));

    assertThat(store().list()).isEmpty();
  }

  @Test
  void delete_legalHold_refusesUntilItIsLifted() throws IOException {
    place = seaweed.newPlace(Kind.LOCKING);
    put(store(), "a.age", content(7));
    hold("a.age", ObjectLockLegalHoldStatus.ON);
    assertThat(store().lock("a.age")).contains("under a legal hold");
    assertRefused(() -> store().delete(new Entry("a.age", 7, false)), Code.FILE_UNWRITABLE, "hold");

    hold("a.age", ObjectLockLegalHoldStatus.OFF);
    store().delete(new Entry("a.age", 7, false));

    assertThat(store().list()).isEmpty();
  }

  @Test
  void lock_queryDenied_refuses() throws IOException {
    place = seaweed.newPlace(Kind.LOCKING);
    put(store(), "a.age", content(7));
    BackupStore denied = failing(GetObjectRetentionRequest.class, 403, "AccessDenied");

    assertRefused(() -> denied.lock("a.age"), Code.CLOUD_ACCESS_DENIED, "s3:GetObjectRetention");
  }

  @Test
  void create_wrongKeyOrSecret_namesWhichAndShowsNoSecret() {
    BackupStore wrongSecret = S3Store.on(seaweed.client(ADMIN, "wrong-d4735e3a"), place);
    BackupStore wrongKey = S3Store.on(seaweed.client("nobody", SECRET), place);

    assertRefused(() -> wrongSecret.create("a"), Code.CLOUD_ACCESS_DENIED, "secret does not fit");
    assertRefused(() -> wrongKey.create("a"), Code.CLOUD_ACCESS_DENIED, "AWS_ACCESS_KEY_ID");
    assertThatThrownBy(wrongSecret::list).hasMessageNotContaining("d4735e3a");
  }

  @ParameterizedTest
  @ValueSource(ints = {7, S3Part.LIMIT, LONG})
  void publish_keyThatMayOnlyRead_namesThePermission(int length) {
    BackupStore reader = S3Store.on(seaweed.client(READER, SECRET), place);

    assertRefused(
        () -> put(reader, "a.age", content(length)), Code.CLOUD_ACCESS_DENIED, "s3:PutObject");
  }

  @Test
  void publish_afterAFailedPart_isImpossible() {
    try (Draft draft = failing(UploadPartRequest.class, 507, "InsufficientStorage").create("a")) {
      assertRefused(() -> draft.stream().write(content(2 * LONG)), Code.DISK_FULL, "Free space");
      assertThatIllegalStateException().isThrownBy(draft::publish);
    }

    assertThat(store().list()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {7, LONG})
  void publish_contentChangedOnTheWay_isRefusedByItsDigest(int length) {
    BackupStore damaging =
        with(
            new ExecutionInterceptor() {
              @Override
              public Optional<RequestBody> modifyHttpContent(
                  Context.ModifyHttpRequest call, ExecutionAttributes attributes) {
                return call.request() instanceof PutObjectRequest
                        || call.request() instanceof UploadPartRequest
                    ? call.requestBody()
                        .flatMap(RequestBody::optionalContentLength)
                        .map(bytes -> RequestBody.fromBytes(new byte[bytes.intValue()]))
                    : call.requestBody();
              }
            });

    assertRefused(() -> put(damaging, "a", content(length)), Code.DIGEST_MISMATCH, "Digest");
    assertThat(store().list()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {7, LONG})
  void publish_nameTakenAfterTheLastLook_replacesNothing(int length) throws IOException {
    place = seaweed.newPlace(Kind.PLAIN);
    BackupStore late =
        changing(request -> {
          if (publishes(request)) {
            overwrite("a.age");
          }
          return request;
        });

    assertRefused(() -> put(late, "a.age", content(length)), Code.FILE_UNWRITABLE, "exists");
    assertThat(store().list()).containsExactly(new Entry("a.age", 3, false));
  }

  @ParameterizedTest
  @ValueSource(ints = {7, LONG})
  void publish_answerLost_findsItsOwnFile(int length) throws IOException {
    BackupStore deaf =
        with(
            new ExecutionInterceptor() {
              @Override
              public void afterExecution(
                  Context.AfterExecution call, ExecutionAttributes attributes) {
                if (publishes(call.request())) {
                  throw SdkClientException.create("Read timed out");
                }
              }
            });

    put(deaf, "a.age", content(length));

    assertThat(store().list()).containsExactly(new Entry("a.age", length, false));
  }

  @Test
  void read_answersCutShort_continuesAFewTimes() throws IOException {
    put(store(), "short.age", content(2_500));
    put(store(), "long.age", content(10_000));
    BackupStore cutting =
        with(
            new ExecutionInterceptor() {
              @Override
              public Optional<InputStream> modifyHttpResponseContent(
                  Context.ModifyHttpResponse call, ExecutionAttributes attributes) {
                return call.request() instanceof GetObjectRequest
                    ? call.responseBody().map(S3StoreIT::firstThousandBytes)
                    : call.responseBody();
              }
            });

    assertThat(get(cutting, "short.age")).isEqualTo(content(2_500));
    assertRefused(() -> get(cutting, "long.age"), Code.CLOUD_UNREACHABLE, "ended too early");
  }

  @Test
  void at_keyInTheEnvironment_movesMoreThanTheHeapHolds(@TempDir Path folder) throws Exception {
    Path log = folder.resolve("log");
    ProcessBuilder command =
        ChildJvm.of(
            "-Xmx48m",
            "-Duser.home=" + folder,
            StoreProgram.class.getName(),
            place.toString(),
            seaweed.server.endpoint().toString(),
            "64");
    command.environment().clear();
    command.environment().putAll(seaweed.server.environment());
    Process program = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertThat(program.waitFor(2, TimeUnit.MINUTES)).isTrue();
      assertThat(program.exitValue()).as(Files.readString(log)).isZero();
    } finally {
      program.destroyForcibly();
    }

    assertThat(store().list()).containsExactly(new Entry("large.age", 64 << 20, false));
  }

  private BackupStore store() {
    return S3Store.on(seaweed.admin, place);
  }

  private BackupStore with(ExecutionInterceptor interceptor) {
    return S3Store.on(seaweed.client(ADMIN, SECRET, interceptor), place);
  }

  private BackupStore changing(UnaryOperator<SdkRequest> change) {
    return with(
        new ExecutionInterceptor() {
          @Override
          public SdkRequest modifyRequest(Context.ModifyRequest call, ExecutionAttributes any) {
            return change.apply(call.request());
          }
        });
  }

  private BackupStore failing(Class<? extends SdkRequest> type, int status, String error) {
    return changing(request -> {
      if (type.isInstance(request)) {
        throw S3FailuresTest.answer(status, error);
      }
      return request;
    });
  }

  private static boolean publishes(SdkRequest request) {
    return request instanceof PutObjectRequest || request instanceof CompleteMultipartUploadRequest;
  }

  private static InputStream firstThousandBytes(InputStream body) {
    try (body) {
      return new ByteArrayInputStream(body.readNBytes(1_000));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void overwrite(String name) {
    seaweed.admin.putObject(r -> r.bucket(bucket()).key(key(name)), RequestBody.fromString("new"));
  }

  private void hide(String name) {
    seaweed.admin.deleteObject(r -> r.bucket(bucket()).key(key(name)));
  }

  private void retain(String name, String mode, Instant until) {
    seaweed.admin.putObjectRetention(
        r -> r.bucket(bucket()).key(key(name)).retention(l -> l.mode(mode).retainUntilDate(until)));
  }

  private void hold(String name, ObjectLockLegalHoldStatus status) {
    seaweed.admin.putObjectLegalHold(
        r -> r.bucket(bucket()).key(key(name)).legalHold(hold -> hold.status(status)));
  }

  private String bucket() {
    return S3Location.of(place).bucket();
  }

  private String key(String name) {
    return S3Location.of(place).key(name);
  }
}
