package io.clusterrecovery.aws.internal.calls;

import io.clusterrecovery.internal.shared.failure.Causes;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.FileSystemException;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;

/** Translates the failures of the AWS SDK. */
public final class AwsFailures {
  private static final int SERVER_SIDE = 500;
  private static final Set<String> BUSY = Set.of("PriorRequestNotComplete", "Throttling");

  private static final Pattern SIGNED_AT_ANOTHER_TIME =
      Pattern.compile("Signature (expired|not yet current)");

  private static final Pattern NOISE =
      Pattern.compile(
          "\\s*\\((Service: |SDK Attempt Count: |SDK Diagnostics: |(Extended )?Request ID:"
              + " )[^)]*\\)");

  private AwsFailures() {}

  /** The service said that it has not carried the request out, and will later. */
  static boolean busy(Throwable failure) {
    return failure instanceof AwsServiceException e
        && (e.isThrottlingException() || BUSY.contains(errorCode(e)));
  }

  /** It may pass by itself, and soon. */
  static boolean passing(Throwable failure) {
    return busy(failure)
        || serverSide(failure)
        || wrongClock(failure)
        || (brokenConnection(failure) && !slow(failure));
  }

  /** The SDK has read the right time from the answer, and signs the next request with it. */
  static boolean wrongClock(Throwable failure) {
    return failure instanceof AwsServiceException e
        && (e.isClockSkewException() || SIGNED_AT_ANOTHER_TIME.matcher(said(e)).find());
  }

  /** It may pass by itself, soon or not. */
  static boolean temporary(Throwable failure) {
    return passing(failure) || slow(failure);
  }

  /** Whether the request may have been carried out all the same. */
  public static boolean unclear(Throwable failure) {
    return !busy(failure) && !wrongClock(failure) && temporary(failure);
  }

  /** The service answered that it won't do it. */
  static boolean turnedDown(Throwable failure) {
    return failure instanceof AwsServiceException && !serverSide(failure);
  }

  /** AWS's message, without the SDK's own additions. */
  public static String said(SdkException failure) {
    if (failure instanceof AwsServiceException e && e.awsErrorDetails() != null) {
      return told(e.statusCode(), e.awsErrorDetails());
    }
    if (failure.getCause() instanceof SdkException reason) {
      return said(reason);
    }
    String message = NOISE.matcher(String.valueOf(failure.getMessage())).replaceAll("").strip();
    return message.isEmpty() || message.equals("null") ? bare(failure) : message;
  }

  private static String told(int status, AwsErrorDetails details) {
    String said =
        Stream.of(details.errorCode(), details.errorMessage())
            .filter(part -> part != null && !part.isBlank())
            .map(part -> NOISE.matcher(part).replaceAll("").strip())
            .collect(Collectors.joining(": "));
    return said.isEmpty() ? "HTTP status " + status : said;
  }

  private static String bare(SdkException failure) {
    return failure instanceof AwsServiceException e
        ? "HTTP status " + e.statusCode()
        : "no reason was given";
  }

  public static String errorCode(AwsServiceException failure) {
    return failure.awsErrorDetails() == null
        ? ""
        : String.valueOf(failure.awsErrorDetails().errorCode());
  }

  private static boolean serverSide(Throwable failure) {
    return failure instanceof AwsServiceException e && e.statusCode() >= SERVER_SIDE;
  }

  /** The SDK reads files too: those with credentials. */
  private static boolean brokenConnection(Throwable failure) {
    return failure instanceof SdkClientException
        && Causes.include(failure, IOException.class)
        && !Causes.include(failure, FileSystemException.class);
  }

  private static boolean slow(Throwable failure) {
    return failure instanceof ApiCallTimeoutException
        || failure instanceof ApiCallAttemptTimeoutException
        || (failure instanceof SdkException
            && Causes.include(failure, SocketTimeoutException.class));
  }
}
