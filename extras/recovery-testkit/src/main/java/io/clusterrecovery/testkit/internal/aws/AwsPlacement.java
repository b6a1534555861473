package io.clusterrecovery.testkit.internal.aws;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the availability zone of a new target, and rejects a wrong one as ELBv2 does (API
 * reference, TargetDescription). A loopback address stands for any host, and takes any zone.
 */
record AwsPlacement(MotoClient moto, AwsTargetGroup group) {
  /** The zone of the simulator's own subnet and load balancers. */
  static final String ZONE = "us-east-1a";

  private static final String EC2_VERSION = "2016-11-15";

  /** {@return the zone that the target is registered in} */
  String zoneOf(AwsTarget target, String asked) {
    if (target.port() < 1 || target.port() > 65535) {
      throw invalid("Port '" + target.port() + "' is out of range");
    }
    if (!group.type().equals("ip") || target.id().startsWith("127.")) {
      return asked.isEmpty() ? ZONE : asked;
    }
    Optional<String> inside = subnetZone(target.id());
    if (inside.isEmpty() && asked.isEmpty()) {
      throw invalid(
          "The Availability Zone is required for IP address '%s' because it is not in the VPC"
              .formatted(target.id()));
    }
    if (inside.isPresent() && !asked.isEmpty() && !asked.equals(inside.get())) {
      throw invalid(
          "The IP address '%s' is within the VPC, and cannot have its Availability Zone overridden to '%s'"
              .formatted(target.id(), asked));
    }
    return inside.orElse(asked);
  }

  /** {@return whether a load balancer of the group sends traffic to that zone} */
  boolean isEnabled(String zone) {
    if (zone.equals("all") || !group.inUse()) {
      return true;
    }
    AwsReply reply =
        moto.query(
            "elasticloadbalancing",
            "DescribeLoadBalancers",
            "2015-12-01",
            Map.of("LoadBalancerArns.member.1", group.balancer()));
    return AwsXml.all(AwsXml.parse(reply.body()), "ZoneName").stream()
        .anyMatch(name -> AwsXml.text(name).equals(zone));
  }

  private Optional<String> subnetZone(String address) {
    Map<String, String> ofVpc = Map.of("Filter.1.Name", "vpc-id", "Filter.1.Value.1", group.vpc());
    AwsReply reply = MotoClient.succeeded(moto.query("ec2", "DescribeSubnets", EC2_VERSION, ofVpc));
    return AwsXml.all(AwsXml.parse(reply.body()), "subnetSet").stream()
        .flatMap(set -> AwsXml.children(set).stream())
        .filter(subnet -> contains(AwsXml.first(subnet, "cidrBlock"), address))
        .map(subnet -> AwsXml.first(subnet, "availabilityZone"))
        .findFirst();
  }

  private static boolean contains(String block, String address) {
    String[] parts = block.split("/", 2);
    int hostBits = 32 - Integer.parseInt(parts[1]);
    return number(parts[0]) >> hostBits == number(address) >> hostBits;
  }

  private static long number(String address) {
    return Stream.of(address.split("\\.", -1))
        .mapToLong(Long::parseLong)
        .reduce(0, (a, b) -> a * 256 + b);
  }

  private static AwsError invalid(String message) {
    return new AwsError(400, "ValidationError", message);
  }
}
