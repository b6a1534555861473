package io.clusterrecovery.backup.internal.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.testkit.FakeClock;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * Servers that differ from AWS. The server here stores nothing, and records each write that it
 * accepts.
 */
class S3KindsTest {
  private final List<String> accepted = new CopyOnWriteArrayList<>();
  private final FakeClock clock = new FakeClock();
  private volatile ToIntFunction<HttpExchange> status = request -> 200;
  private volatile String uploads = "";
  private HttpServer server;
  private S3Client client;
  private S3Bucket bucket;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    client = builder("127.0.0.1", "path").build();
    bucket = new S3Bucket(() -> client, S3Location.of(URI.create("s3://backups")), clock);
  }

  @AfterEach
  void stop() {
    client.close();
    server.stop(0);
  }

  @ParameterizedTest
  @CsvSource({"1, POST PUT DELETE", "8388609, POST PUT PUT POST POST DELETE"})
  void publish_withoutConditionalWrites_writesWithoutTheCondition(int length, String writes)
      throws IOException {
    status = request -> request.getRequestHeaders().containsKey("If-None-Match") ? 501 : 200;

    upload(length, S3Encryption.OF_BUCKET);

    assertThat(String.join(" ", accepted)).isEqualTo(writes);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 501, POST DELETE",
    "1, 200, POST DELETE",
    "8388609, 200, POST PUT PUT POST DELETE DELETE"
  })
  void publish_withoutConditionalWritesBesideAnotherWriter_replacesNothing(
      int length, int toCondition, String writes) {
    status =
        request -> request.getRequestHeaders().containsKey("If-None-Match") ? toCondition : 200;
    uploads = "<Upload><Key>a.claim</Key><UploadId>2</UploadId></Upload>";

    assertThatThrownBy(() -> upload(length, S3Encryption.OF_BUCKET))
        .hasMessageContaining("a store replaces no file");
    assertThat(String.join(" ", accepted)).isEqualTo(writes);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, S3Part.LIMIT + 1})
  void publish_policyDemandsEncryption_namesTheSettingThatHelps(int length) throws IOException {
    status =
        request ->
            request.getRequestURI().toString().matches(".*(versions|uploadId).*")
                    || request.getRequestMethod().equals("GET")
                    || ("aws:kms"
                            .equals(
                                request
                                    .getRequestHeaders()
                                    .getFirst("x-amz-server-side-encryption"))
                        && "alias/k"
                            .equals(
                                request
                                    .getRequestHeaders()
                                    .getFirst("x-amz-server-side-encryption-aws-kms-key-id")))
                ? 200
                : 403;

    assertThatThrownBy(() -> upload(length, S3Encryption.OF_BUCKET))
        .hasMessageContaining("serverSideEncryption");
    upload(length, new S3Encryption("aws:kms", "alias/k"));

    assertThat(accepted).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource({"auto, localhost", "path, localhost", "virtual, backups.localhost"})
  void request_addressingStyle_choosesTheHost(String style, String host) {
    ExecutionInterceptor unsent =
        new ExecutionInterceptor() {
          @Override
          public void beforeTransmission(
              Context.BeforeTransmission request, ExecutionAttributes attributes) {
            throw new IllegalStateException(request.httpRequest().host());
          }
        };
    try (S3Client styled =
        builder("localhost", style)
            .overrideConfiguration(c -> c.addExecutionInterceptor(unsent))
            .build()) {
      assertThatThrownBy(() -> styled.listObjectsV2(r -> r.bucket("backups"))).hasMessage(host);
    }
  }

  @Test
  void call_busyServer_isAskedAgainUpToALimit() {
    assertThat(callBusy(5)).isEqualTo("answered");
    assertThatThrownBy(() -> callBusy(6))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("SlowDown");
  }

  private String callBusy(int times) {
    AtomicInteger calls = new AtomicInteger();
    return bucket.call(
        "Reading",
        "a",
        "s3:GetObject",
        s3 -> {
          if (calls.getAndIncrement() < times) {
            throw S3FailuresTest.answer(503, "SlowDown");
          }
          return "answered";
        });
  }

  private void upload(int length, S3Encryption encryption) throws IOException {
    try (S3Upload draft = S3Upload.create(bucket, "a", encryption, true)) {
      draft.stream().write(new byte[length]);
      draft.publish();
    }
  }

  private S3ClientBuilder builder(String host, String style) {
    return new S3Connection(
            Optional.of(URI.create("http://" + host + ":" + server.getAddress().getPort())),
            Optional.empty(),
            Optional.empty(),
            Optional.of(style))
        .builder(
            Region.US_EAST_1,
            StaticCredentialsProvider.create(AwsBasicCredentials.create("test", "test")));
  }

  private void answer(HttpExchange request) throws IOException {
    try (request) {
      request.getRequestBody().transferTo(OutputStream.nullOutputStream());
      int code = status.applyAsInt(request);
      if (code == 200 && !request.getRequestMethod().equals("GET")) {
        accepted.add(request.getRequestMethod());
      }
      byte[] body = ("<Result><UploadId>1</UploadId>" + uploads + "</Result>").getBytes(UTF_8);
      request.sendResponseHeaders(code, body.length);
      request.getResponseBody().write(body);
    }
  }
}
