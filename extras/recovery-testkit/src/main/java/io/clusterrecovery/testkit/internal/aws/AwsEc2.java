package io.clusterrecovery.testkit.internal.aws;

/** EC2 as moto has it, with AWS's way to find instances by address and AWS's errors. */
final class AwsEc2 {
  private static final String BY_ADDRESS = "network-interface.addresses.private-ip-address";
  private static final String WITH_ADDRESS =
      "&Filter.2.Name=instance-state-name&Filter.2.Value.1=pending&Filter.2.Value.2=running"
          + "&Filter.2.Value.3=stopping&Filter.2.Value.4=stopped";

  private final MotoClient moto;

  AwsEc2(MotoClient moto) {
    this.moto = moto;
  }

  // Moto knows only an instance's first address, and does not take it away with the termination.
  AwsReply handle(AwsRequest request) {
    String body = request.body();
    return body.contains(BY_ADDRESS)
        ? moto.forward(
            new AwsRequest(
                request.method(),
                request.uri(),
                request.headers(),
                body.replace(BY_ADDRESS, "private-ip-address") + WITH_ADDRESS))
        : moto.forward(request);
  }

  /** Translates an error into EC2's own words (EC2 API Reference, "Error codes"). */
  static AwsReply reply(AwsError error) {
    return switch (error.code()) {
      case "ExpiredToken" -> new AwsError(400, "RequestExpired", "Request has expired.").ec2Reply();
      case "AccessDenied" ->
          new AwsError(
                  403, "UnauthorizedOperation", "You are not authorized to perform this operation.")
              .ec2Reply();
      case "Throttling" ->
          new AwsError(503, "RequestLimitExceeded", "Request limit exceeded.").ec2Reply();
      default -> error.ec2Reply();
    };
  }
}
