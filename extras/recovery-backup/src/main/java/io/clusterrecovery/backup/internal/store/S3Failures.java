package io.clusterrecovery.backup.internal.store;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.aws.AwsHttp;
import io.clusterrecovery.internal.shared.threads.TimeOuts;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/**
 * Turns failed requests into refusals. The names of errors are those of "Error responses" in the
 * API reference of Amazon S3.
 */
final class S3Failures {
  private static final String AGAIN = " Then try again.";

  private record Advice(Code code, String next) {}

  private S3Failures() {}

  /**
   * Explains a failed request.
   *
   * @param action what failed, such as "Listing s3://backups"
   * @param permission what IAM calls the request
   */
  static RefusedException of(String action, String permission, Exception failure) {
    if (String.valueOf(failure.getMessage()).startsWith("Unable to load credentials")) {
      return noCredentials(Optional.empty());
    }
    Advice advice =
        failure instanceof AwsServiceException answer
            ? onAnswer(answer, permission)
            : onSilence(failure);
    return refused(
        advice.code(),
        "%s failed: %s.".formatted(action, said(failure)),
        advice.next() + AGAIN,
        failure);
  }

  /** Has neither the provider's text nor its exception: they may quote a key. */
  static RefusedException noCredentials(Optional<String> profile) {
    if (profile.isPresent()) {
      return refused(
          Code.CLOUD_ACCESS_DENIED,
          "The AWS profile '%s' gives no credentials.".formatted(profile.get()),
          "This command tells why: aws s3 ls --profile %s. Complete the profile, or log in again."
                  .formatted(profile.get())
              + AGAIN);
    }
    return refused(
        Code.CLOUD_ACCESS_DENIED,
        "There are no usable credentials for S3.",
        "Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or give the store a profile. If"
            + " AWS_PROFILE is set, log in to that profile again."
            + AGAIN);
  }

  static RefusedException noProfile(String name, Set<String> known) {
    return refused(
        Code.CLOUD_ACCESS_DENIED,
        "There is no AWS profile '%s'; this user has %s."
            .formatted(name, known.isEmpty() ? "none" : String.join(", ", new TreeSet<>(known))),
        "Choose another profile, or run: aws configure --profile %s.".formatted(name));
  }

  static RefusedException noRegion() {
    return refused(
        Code.CLOUD_REQUEST_INVALID,
        "No region is set for S3.",
        "Give the store the region of its bucket, or set AWS_REGION.");
  }

  static RefusedException interrupted(String action) {
    return refused(Code.INTERRUPTED, action + " was interrupted.", "Try again.");
  }

  /** {@return the name of the error; empty if the answer had no body} */
  static String error(AwsServiceException answer) {
    return details(answer).map(AwsErrorDetails::errorCode).orElse("");
  }

  static boolean isNotImplemented(AwsServiceException answer) {
    return answer.statusCode() == 501 || error(answer).equals("NotImplemented");
  }

  private static Advice onAnswer(AwsServiceException answer, String permission) {
    return switch (error(answer)) {
      case "SignatureDoesNotMatch" ->
          new Advice(
              Code.CLOUD_ACCESS_DENIED,
              "The secret does not fit the access key. Correct AWS_SECRET_ACCESS_KEY, or the"
                  + " secret in the profile.");
      case "InvalidAccessKeyId" ->
          new Advice(
              Code.CLOUD_ACCESS_DENIED,
              "Correct AWS_ACCESS_KEY_ID, or the key in the profile. A server other than AWS also"
                  + " needs the store's endpoint.");
      case "ExpiredToken", "TokenRefreshRequired", "InvalidToken" ->
          new Advice(Code.CLOUD_CREDENTIALS_EXPIRED, "Get new credentials.");
      case "RequestTimeTooSkewed" -> new Advice(Code.CLOCK_SKEW, "Set the clock of this machine.");
      case "NoSuchBucket" ->
          new Advice(
              Code.CLOUD_REQUEST_INVALID,
              "Correct the name of the bucket or the store's endpoint, or create the bucket."
                  + settingFor(permission));
      case "PermanentRedirect",
          "AuthorizationHeaderMalformed",
          "IllegalLocationConstraintException" ->
          onRegion(answer);
      case "InvalidObjectState" ->
          new Advice(Code.CLOUD_REQUEST_INVALID, "Restore the object from its archive class.");
      case "NoSuchUpload" ->
          new Advice(Code.CONCURRENT_CHANGE, "Do not delete an upload while a backup is taken.");
      case "BadDigest", "InvalidDigest" ->
          new Advice(Code.DIGEST_MISMATCH, "Check the network and the proxies before the server.");
      default -> onStatus(answer, permission);
    };
  }

  /** An upload that is refused before its content is sent has a status, but no name of an error. */
  private static Advice onStatus(AwsServiceException answer, String permission) {
    return switch (answer.statusCode()) {
      case 301, 307 -> onRegion(answer);
      case 401, 403 ->
          new Advice(
              Code.CLOUD_ACCESS_DENIED,
              "Allow %s for these credentials.".formatted(permission) + settingFor(permission));
      case 407 ->
          new Advice(
              Code.CLOUD_ACCESS_DENIED,
              "Give the proxy's login: HTTPS_PROXY=http://USER:PASSWORD@HOST:PORT.");
      case 429, 503 -> new Advice(Code.CLOUD_BUSY, "Wait until the server accepts requests.");
      case 507 ->
          new Advice(
              Code.DISK_FULL, "Free space on the server, for example by pruning old backups.");
      case 500, 502, 504 ->
          new Advice(Code.CLOUD_UNREACHABLE, "Check the health and the free space of the server.");
      default ->
          new Advice(
              Code.CLOUD_REQUEST_INVALID,
              "Correct what the server names, and check that the endpoint is that of its S3 API."
                  + settingFor(permission));
    };
  }

  /**
   * A server's answer does not tell these causes from a missing permission. Each use of a store
   * begins with a listing.
   */
  private static String settingFor(String permission) {
    return switch (permission) {
      case "s3:ListBucketVersions" ->
          " If the server wants the bucket in the host name, give the store 'addressingStyle: virtual', and an endpoint without the bucket.";
      case "s3:PutObject" ->
          " If the bucket policy demands encryption, give the store 'serverSideEncryption: AES256', or 'aws:kms' with a 'kmsKeyId'.";
      default -> "";
    };
  }

  private static Advice onRegion(AwsServiceException answer) {
    String region =
        details(answer)
            .map(AwsErrorDetails::sdkHttpResponse)
            .flatMap(response -> response.firstMatchingHeader("x-amz-bucket-region"))
            .orElse("that of its bucket");
    return new Advice(
        Code.CLOUD_REQUEST_INVALID, "Set the store's region to %s.".formatted(region));
  }

  private static Advice onSilence(Exception failure) {
    if (Thread.currentThread().isInterrupted()) {
      return new Advice(Code.INTERRUPTED, "Find out what has interrupted the program.");
    }
    TimeOuts.reportIfOne(failure);
    return new Advice(Code.CLOUD_UNREACHABLE, AwsHttp.adviceOn(failure));
  }

  private static String said(Exception failure) {
    if (!(failure instanceof AwsServiceException answer)) {
      return FailureText.of(failure).replaceAll(" \\(SDK Attempt Count: \\d+\\)", "");
    }
    String message = details(answer).map(AwsErrorDetails::errorMessage).orElse("");
    return ("the server answers %s %s".formatted(answer.statusCode(), error(answer)).strip()
        + (message.isBlank() ? "" : " (%s)".formatted(message.replaceFirst("\\.$", ""))));
  }

  private static Optional<AwsErrorDetails> details(AwsServiceException answer) {
    return Optional.ofNullable(answer.awsErrorDetails());
  }
}
