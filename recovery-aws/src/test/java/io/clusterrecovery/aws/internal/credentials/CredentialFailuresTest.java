package io.clusterrecovery.aws.internal.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.utils.StringInputStream;

/** The failures are those that the AWS SDK gives; {@code AwsCredentialsIT} provokes them. */
class CredentialFailuresTest {
  private static final String CONFIG =
      """
      [profile sso]
      sso_session = corp
      [sso-session corp]
      sso_start_url = https://corp.example/start
      [profile old-sso]
      sso_start_url = https://corp.example/start
      [profile login]
      login_session = arn:aws:iam::123456789012:user/a
      [profile role-of-sso]
      role_arn = arn:aws:iam::123456789012:role/r
      source_profile = sso
      [profile role-of-gone]
      role_arn = arn:aws:iam::123456789012:role/r
      source_profile = gone
      [profile role]
      role_arn = arn:aws:iam::123456789012:role/r
      source_profile = keys
      [profile mfa]
      role_arn = arn:aws:iam::123456789012:role/r
      source_profile = keys
      mfa_serial = arn:aws:iam::123456789012:mfa/a
      [profile process]
      credential_process = vault-aws --secret 1234
      [profile web]
      role_arn = arn:aws:iam::123456789012:role/r
      web_identity_token_file = /run/token
      [profile keys]
      aws_access_key_id = A
      aws_secret_access_key = B
      [profile bare]
      region = eu-west-1
      """;

  @ParameterizedTest
  @CsvSource({
    "sso,          CLOUD_CREDENTIALS_EXPIRED, aws sso login --profile sso.",
    "old-sso,      CLOUD_CREDENTIALS_EXPIRED, aws sso login --profile old-sso.",
    "role-of-sso,  CLOUD_CREDENTIALS_EXPIRED, aws sso login --profile sso.",
    "login,        CLOUD_CREDENTIALS_EXPIRED, aws login --profile login.",
    "role-of-gone, CLOUD_ACCESS_DENIED,       Correct source_profile",
    "process,      CLOUD_ACCESS_DENIED,       in a shell",
    "web,          CLOUD_ACCESS_DENIED,       Write a new token to this file",
    "bare,         CLOUD_ACCESS_DENIED,       aws configure --profile bare.",
    "nope,         CLOUD_ACCESS_DENIED,       'Choose one of your profiles: bare, keys, login'",
    "default,      CLOUD_ACCESS_DENIED,       Set AWS_PROFILE",
  })
  void of_profileWithoutCredentials_namesWhatHelps(String profile, Code code, String next) {
    Refusal told = told(profile, SdkClientException.create("Unable to load credentials"));
    assertThat(told.code()).isEqualTo(code);
    assertThat(told.next()).contains(next.replace("''", "'"));
    assertThat(told.found() + told.next()).doesNotContain("1234");
  }

  @ParameterizedTest
  @CsvSource({
    "role, Sts, 403, AccessDenied,          CLOUD_ACCESS_DENIED,       sts:AssumeRole",
    "mfa,  Sts, 403, AccessDenied,          CLOUD_ACCESS_DENIED,       export-credentials --profile mfa",
    "role, Sts, 403, ExpiredToken,          CLOUD_CREDENTIALS_EXPIRED, Get new credentials",
    "web,  Sts, 400, ExpiredTokenException, CLOUD_CREDENTIALS_EXPIRED, Write a new token",
    "sso,  Sso, 401, UnauthorizedException, CLOUD_CREDENTIALS_EXPIRED, aws sso login --profile sso",
    "sso,  Sso, 403, ForbiddenException,    CLOUD_ACCESS_DENIED,       sso_role_name",
  })
  void of_issuerRefuses_namesWhatHelps(
      String profile, String service, int status, String error, Code code, String next) {
    Refusal told = told(profile, answer(service, status, error));
    assertThat(told.code()).isEqualTo(code);
    assertThat(told.next()).contains(next);
  }

  @Test
  void of_processThatFails_saysWhatItComplainedOf() {
    Throwable failure =
        SdkClientException.create(
            "Failed to refresh process-based credentials.",
            new IllegalStateException(
                "Command returned non-zero exit value (3) with error message: not logged in\n"));
    assertThat(told("process", failure).found()).contains("(3) with error message: not logged in.");
  }

  @Test
  void of_singleSignOnWithoutAccount_doesNotBlameTheSession() {
    Throwable failure =
        catchThrowable(() ->
            ProfileCredentialsProvider.builder()
                .profileFile(files())
                .profileName("sso")
                .build()
                .resolveCredentials());

    assertThat(told("sso", failure).found()).contains("sso_account_id").doesNotContain("ended");
  }

  @Test
  void of_tokenFileOfTheEnvironment_isNamed() {
    CredentialSource source = new CredentialSource("default", files(), Optional.of("/run/env"));
    assertThat(CredentialFailures.of(SdkClientException.create("x"), source).found())
        .contains("/run/env");
  }

  @Test
  void isOne_failuresOfTheCallItself_areNone() {
    assertThat(CredentialFailures.isOne(answer("Route53", 403, "AccessDenied"))).isFalse();
    assertThat(
            CredentialFailures.isOne(
                SdkClientException.create("x", new UnknownHostException("route53.zz"))))
        .isFalse();
    assertThat(
            CredentialFailures.isOne(
                SdkClientException.create(
                    "The SSO session has expired", new ConnectException("refused"))))
        .isFalse();
    assertThat(
            CredentialFailures.isOne(
                SdkClientException.create("x", new NoSuchFileException("/run/jwt"))))
        .isTrue();
  }

  private static Refusal told(String profile, Throwable failure) {
    return CredentialFailures.of(failure, new CredentialSource(profile, files(), Optional.empty()));
  }

  private static ProfileFile files() {
    return ProfileFile.builder()
        .content(new StringInputStream(CONFIG))
        .type(ProfileFile.Type.CONFIGURATION)
        .build();
  }

  private static AwsServiceException answer(String service, int status, String error) {
    return AwsServiceException.builder()
        .statusCode(status)
        .awsErrorDetails(
            AwsErrorDetails.builder()
                .serviceName(service)
                .errorCode(error)
                .errorMessage("no.")
                .build())
        .build();
  }
}
