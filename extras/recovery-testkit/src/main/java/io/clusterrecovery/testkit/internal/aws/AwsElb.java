package io.clusterrecovery.testkit.internal.aws;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** ELBv2 with the strictness of AWS: moto keeps the target groups, this keeps their targets. */
public final class AwsElb {
  static final String NAMESPACE = "http://elasticloadbalancing.amazonaws.com/doc/2015-12-01/";
  private static final String DELAY = "deregistration_delay.timeout_seconds";

  private final MotoClient moto;
  private final AwsTargets targets;
  private final Set<String> instances;
  private final AwsTokenBucket reading;
  private final AwsTokenBucket registering;

  public AwsElb(MotoClient moto, AwsTargets targets, Set<String> instances, LongSupplier nanoTime) {
    this.moto = moto;
    this.targets = targets;
    this.instances = instances;
    this.reading = new AwsTokenBucket(40, 10, nanoTime);
    this.registering = new AwsTokenBucket(20, 4, nanoTime);
  }

  AwsReply handle(AwsRequest request) {
    Map<String, String> form = request.form();
    String action = form.getOrDefault("Action", "");
    requireRate(action);
    return switch (action) {
      case "RegisterTargets" -> register(form);
      case "DeregisterTargets" -> deregister(form);
      case "DescribeTargetHealth" -> health(form);
      case "ModifyTargetGroupAttributes" -> modifyAttributes(request);
      case "DescribeTargetGroupAttributes" -> attributes(request);
      default -> moto.forward(request);
    };
  }

  // Documented: 40 tokens and 10 a second for what changes nothing. What registers has a smaller
  // bucket of its own.
  private void requireRate(String action) {
    boolean passed =
        switch (action) {
          case "RegisterTargets", "DeregisterTargets" -> registering.pass();
          default -> !action.startsWith("Describe") || reading.pass();
        };
    if (!passed) {
      throw new AwsError(400, "ThrottlingException", "Rate exceeded");
    }
  }

  private AwsReply register(Map<String, String> form) {
    AwsTargetGroup group = group(form);
    Map<AwsTarget, String> wanted = new LinkedHashMap<>();
    for (int i : indexes(form)) {
      AwsTarget target = AwsTarget.of(form, i, group);
      requireKnown(group, target);
      String zone = form.getOrDefault("Targets.member." + i + ".AvailabilityZone", "");
      wanted.put(target, new AwsPlacement(moto, group).zoneOf(target, zone));
    }
    wanted.forEach((target, zone) -> targets.register(group.arn(), target, zone));
    return reply("RegisterTargets", "");
  }

  private void requireKnown(AwsTargetGroup group, AwsTarget target) {
    if (group.type().equals("instance")
        && !instances.contains(target.id())
        && !runs(target.id(), group)) {
      throw new AwsError(
          400,
          "InvalidTarget",
          "The specified target does not exist, is not in the same VPC as the target group, or has"
              + " an unsupported instance type: "
              + target.id());
    }
  }

  /** Whether an instance that was made through EC2's API runs in the group's VPC. */
  private boolean runs(String id, AwsTargetGroup group) {
    AwsReply reply =
        moto.query("ec2", "DescribeInstances", "2016-11-15", Map.of("InstanceId.1", id));
    return reply.ok()
        && reply.body().contains(group.vpc())
        && reply.body().contains("<name>running<");
  }

  private AwsReply deregister(Map<String, String> form) {
    AwsTargetGroup group = group(form);
    List<AwsTarget> named = named(form, group);
    named.forEach(target -> targets.deregister(group.arn(), target));
    return reply("DeregisterTargets", "");
  }

  private AwsReply modifyAttributes(AwsRequest request) {
    AwsReply reply = moto.forward(request);
    Map<String, String> form = request.form();
    form.forEach((field, value) -> {
      if (reply.ok() && value.equals(DELAY)) {
        String seconds = form.getOrDefault(field.replace(".Key", ".Value"), "0");
        targets.setDelay(group(form).arn(), Duration.ofSeconds(Long.parseLong(seconds)));
      }
    });
    return reply;
  }

  private AwsReply attributes(AwsRequest request) {
    AwsReply reply = moto.forward(request);
    long delay = targets.delay(request.form().getOrDefault("TargetGroupArn", "")).toSeconds();
    String body = reply.body().replaceFirst("(" + DELAY + "</Key>\\s*<Value>)\\d+", "$1" + delay);
    return new AwsReply(reply.status(), reply.contentType(), body);
  }

  private AwsReply health(Map<String, String> form) {
    AwsTargetGroup group = group(form);
    Map<AwsTarget, AwsTargets.Entry> present = targets.of(group.arn());
    List<AwsTarget> asked = named(form, group);
    List<AwsTarget> shown = asked.isEmpty() ? List.copyOf(present.keySet()) : asked;
    String members =
        shown.stream()
            .map(target -> member(target, present.get(target), group))
            .collect(Collectors.joining());
    return reply(
        "DescribeTargetHealth",
        "<TargetHealthDescriptions>" + members + "</TargetHealthDescriptions>");
  }

  private String member(
      AwsTarget target,
      AwsTargets.@org.jspecify.annotations.Nullable Entry entry,
      AwsTargetGroup group) {
    AwsHealth health = entry == null ? AwsHealth.NOT_REGISTERED : group.seen(entry.health());
    String zone = entry == null ? "" : entry.zone();
    // Only the simulator's own zone is known to be enabled without a question to moto.
    if (health.state() != AwsHealth.State.DRAINING
        && !zone.isEmpty()
        && !zone.equals(AwsPlacement.ZONE)
        && !new AwsPlacement(moto, group).isEnabled(zone)) {
      health = AwsHealth.ZONE_NOT_ENABLED;
    }
    String port = AwsXml.tag("Port", Integer.toString(target.port()));
    return "<member><Target>"
        + AwsXml.tag("Id", target.id())
        + port
        + (zone.isEmpty() ? "" : AwsXml.tag("AvailabilityZone", zone))
        + "</Target>"
        + AwsXml.tag("HealthCheckPort", Integer.toString(target.port()))
        + "<TargetHealth>"
        + AwsXml.tag("State", health.state().name().toLowerCase(Locale.ROOT))
        + reason(health.reason())
        + "</TargetHealth></member>";
  }

  private static String reason(AwsHealth.Reason reason) {
    return reason == AwsHealth.Reason.NONE
        ? ""
        : AwsXml.tag("Reason", reason.code) + AwsXml.tag("Description", reason.text);
  }

  private AwsTargetGroup group(Map<String, String> form) {
    return AwsTargetGroup.find(moto, form.getOrDefault("TargetGroupArn", ""));
  }

  private static List<AwsTarget> named(Map<String, String> form, AwsTargetGroup group) {
    return indexes(form).stream().map(i -> AwsTarget.of(form, i, group)).toList();
  }

  private static List<Integer> indexes(Map<String, String> form) {
    return IntStream.iterate(1, i -> form.containsKey("Targets.member." + i + ".Id"), i -> i + 1)
        .boxed()
        .toList();
  }

  private static AwsReply reply(String action, String result) {
    String body =
        "<%sResponse xmlns=\"%s\"><%sResult>%s</%sResult><ResponseMetadata><RequestId>%s</RequestId></ResponseMetadata></%sResponse>"
            .formatted(action, NAMESPACE, action, result, action, AwsReply.requestId(), action);
    return AwsReply.xml(200, body);
  }
}
