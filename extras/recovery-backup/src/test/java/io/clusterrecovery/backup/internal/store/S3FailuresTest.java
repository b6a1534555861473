package io.clusterrecovery.backup.internal.store;

import static io.clusterrecovery.backup.internal.store.StoreContract.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.backup.S3Store;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Wrong settings, and the errors of AWS that SeaweedFS does not give. */
class S3FailuresTest {
  private static final URI PLACE = URI.create("s3://backups/prod");

  // Statuses and names: "Error responses" in the API reference of Amazon S3.
  @ParameterizedTest
  @CsvSource({
    "301, PermanentRedirect, CLOUD_REQUEST_INVALID, region to eu-west-1",
    "400, AuthorizationHeaderMalformed, CLOUD_REQUEST_INVALID, region to eu-west-1",
    "400, ExpiredToken, CLOUD_CREDENTIALS_EXPIRED, new credentials",
    "403, RequestTimeTooSkewed, CLOCK_SKEW, Set the clock",
    "403, InvalidObjectState, CLOUD_REQUEST_INVALID, archive class",
    "403, AccessDenied, CLOUD_ACCESS_DENIED, Allow s3:GetObject",
    "500, InternalError, CLOUD_UNREACHABLE, health",
    "503, SlowDown, CLOUD_BUSY, Wait"
  })
  void of_errorOfAws_hasItsCodeAndAdvice(int status, String error, Code code, String advice) {
    RefusedException refusal = S3Failures.of("Reading a", "s3:GetObject", answer(status, error));

    assertThat(refusal.code()).isEqualTo(code);
    assertThat(refusal.found()).contains("Reading a", error);
    assertThat(refusal.next()).contains(advice);
  }

  @Test
  void list_serverHasEnded_refuses() throws IOException {
    AwsBasicCredentials key = AwsBasicCredentials.create("test", "test");
    try (S3Client client = clientOfNoServer(StaticCredentialsProvider.create(key))) {
      assertRefused(S3Store.on(client, PLACE)::list, Code.CLOUD_UNREACHABLE, "Connection refused");
    }
  }

  @Test
  void list_providerFails_doesNotQuoteIt() throws IOException {
    AwsCredentialsProvider failing =
        () -> {
          throw new IllegalStateException("cannot parse: secret-ef2d127d");
        };
    try (S3Client client = clientOfNoServer(failing)) {
      assertRefused(S3Store.on(client, PLACE)::list, Code.CLOUD_ACCESS_DENIED, "AWS_ACCESS_KEY_ID");
      assertThatThrownBy(S3Store.on(client, PLACE)::list)
          .hasMessageNotContaining("ef2d127d")
          .hasNoCause();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"https://b", "s3:b", "s3:///p", "s3://k:hush@b", "s3://b?hush", "s3://b/a/../c"})
  void at_wrongLocation_isRejectedWithoutItsSecret(String location) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> S3Store.at(URI.create(location)))
        .withMessageNotContaining("hush");
  }

  @ParameterizedTest
  @ValueSource(strings = {"localhost:9000", "s3://localhost", "http://k:hush@localhost"})
  void endpoint_wrongAddress_isRejectedWithoutItsSecret(String endpoint) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> S3Store.at(PLACE).endpoint(URI.create(endpoint)))
        .withMessageNotContaining("hush");
  }

  @ParameterizedTest
  @CsvSource({"s3://b, s3://b, x", "s3://b/, s3://b, x", "s3://b/p/q/, s3://b/p/q, p/q/x"})
  void location_withOrWithoutLastSlash_isTheSame(URI uri, String shown, String key) {
    assertThat(S3Location.of(uri)).hasToString(shown);
    assertThat(S3Location.of(uri).key("x")).isEqualTo(key);
  }

  static AwsServiceException answer(int status, String error) {
    SdkHttpResponse response =
        SdkHttpResponse.builder().putHeader("x-amz-bucket-region", "eu-west-1").build();
    return S3Exception.builder()
        .statusCode(status)
        .awsErrorDetails(
            AwsErrorDetails.builder().errorCode(error).sdkHttpResponse(response).build())
        .build();
  }

  private static S3Client clientOfNoServer(AwsCredentialsProvider credentials) throws IOException {
    try (ServerSocket ended = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      URI endpoint = URI.create("http://127.0.0.1:" + ended.getLocalPort());
      return new S3Connection(
              Optional.of(endpoint), Optional.empty(), Optional.empty(), Optional.empty())
          .builder(Region.US_EAST_1, credentials)
          .build();
    }
  }
}
