package io.clusterrecovery.testkit.internal.aws;

import java.util.Map;
import org.w3c.dom.Element;

/** A target group as moto knows it. */
record AwsTargetGroup(String arn, String type, int port, String vpc, String balancer) {
  /** Throws the error of ELBv2 when there is no such group. */
  static AwsTargetGroup find(MotoClient moto, String arn) {
    AwsReply reply =
        moto.query(
            "elasticloadbalancing",
            "DescribeTargetGroups",
            "2015-12-01",
            Map.of("TargetGroupArns.member.1", arn));
    if (!reply.ok()) {
      throw new AwsError(400, "TargetGroupNotFound", "One or more target groups not found");
    }
    Element root = AwsXml.parse(reply.body());
    int port = Integer.parseInt(AwsXml.first(root, "Port"));
    String balancer =
        AwsXml.all(root, "LoadBalancerArns").stream()
            .flatMap(list -> AwsXml.children(list).stream())
            .map(AwsXml::text)
            .findFirst()
            .orElse("");
    return new AwsTargetGroup(
        arn, AwsXml.first(root, "TargetType"), port, AwsXml.first(root, "VpcId"), balancer);
  }

  boolean inUse() {
    return !balancer.isEmpty();
  }

  /** A group that no load balancer uses has no checks made. */
  AwsHealth seen(AwsHealth health) {
    return inUse() || health.state() == AwsHealth.State.DRAINING ? health : AwsHealth.NOT_IN_USE;
  }
}
