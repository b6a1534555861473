package io.clusterrecovery.aws.internal.calls;

import io.clusterrecovery.Code;
import io.clusterrecovery.internal.shared.failure.Causes;
import io.clusterrecovery.internal.shared.threads.TimeOuts;
import java.net.UnknownHostException;
import java.util.Set;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * The code and the advice for a call's last failure.
 *
 * @param code its stable name
 * @param next what to do next
 */
record AwsAdvice(Code code, String next) {
  private static final Set<Integer> DENIED = Set.of(401, 403);

  // EC2 says RequestExpired of a wrong clock too, but the next attempt has the right time.
  private static final Set<String> EXPIRED =
      Set.of("ExpiredToken", "ExpiredTokenException", "TokenRefreshRequired", "RequestExpired");

  static AwsAdvice on(SdkException failure) {
    return failure instanceof AwsServiceException answer ? onAnswer(answer) : onClient(failure);
  }

  private static AwsAdvice onAnswer(AwsServiceException answer) {
    String error = AwsFailures.errorCode(answer);
    if (error.equals("PriorRequestNotComplete")) {
      return new AwsAdvice(
          Code.CLOUD_BUSY,
          "Somebody else's change of this zone is still being processed. Find out who made the"
              + " change, then run the step again.");
    }
    if (AwsFailures.busy(answer)) {
      return new AwsAdvice(
          Code.CLOUD_BUSY,
          "Find out which other programs call AWS with this account. All of them share one request"
              + " limit (five requests a second for Route 53). Then run the step again.");
    }
    if (EXPIRED.contains(error)) {
      return expired();
    }
    if (AwsFailures.wrongClock(answer)) {
      return new AwsAdvice(
          Code.CLOUD_ACCESS_DENIED, "Set the clock of this machine, then run the step again.");
    }
    if (DENIED.contains(answer.statusCode())) {
      return denied();
    }
    return AwsFailures.turnedDown(answer) ? invalid() : unreachable();
  }

  private static AwsAdvice onClient(SdkException failure) {
    TimeOuts.reportIfOne(failure);
    if (Causes.include(failure, UnknownHostException.class)) {
      return new AwsAdvice(
          Code.CLOUD_UNREACHABLE,
          "The name of the AWS endpoint cannot be resolved on this machine. Check the client's"
              + " region and endpoint and this machine's DNS resolver, or set HTTPS_PROXY, then run the step again.");
    }
    return new AwsAdvice(
        Code.CLOUD_UNREACHABLE, AwsConnections.adviceOn(failure) + " Then run the step again.");
  }

  private static AwsAdvice expired() {
    return new AwsAdvice(
        Code.CLOUD_CREDENTIALS_EXPIRED,
        "Get new credentials and create the client with them, then run the step again. The step"
            + " continues from the current state.");
  }

  private static AwsAdvice denied() {
    return new AwsAdvice(
        Code.CLOUD_ACCESS_DENIED,
        "Check the credentials and permissions of the client, then run the step again.");
  }

  private static AwsAdvice invalid() {
    return new AwsAdvice(
        Code.CLOUD_REQUEST_INVALID,
        "Correct what AWS names in this message, then run the step again.");
  }

  private static AwsAdvice unreachable() {
    return new AwsAdvice(
        Code.CLOUD_UNREACHABLE,
        "Check the endpoint, the region and the network of the client, then run the step again.");
  }
}
