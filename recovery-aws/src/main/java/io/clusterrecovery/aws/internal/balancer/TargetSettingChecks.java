package io.clusterrecovery.aws.internal.balancer;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.aws.LoadBalancerUpdater;
import io.clusterrecovery.aws.internal.calls.SettingChecks;
import io.clusterrecovery.internal.shared.net.AwsNames;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks of the settings of a {@link LoadBalancerUpdater}. */
public final class TargetSettingChecks {
  private static final int HIGHEST_PORT = 65535;
  private static final int MOST = 100;

  private static final Pattern BALANCER =
      Pattern.compile(AwsNames.BALANCING_ARN + "loadbalancer/\\S+");
  private static final Pattern NAME =
      Pattern.compile("[a-zA-Z0-9]([a-zA-Z0-9-]{0,30}[a-zA-Z0-9])?");

  private TargetSettingChecks() {}

  public static String name(String name) {
    if (!NAME.matcher(requireNonNull(name, "name")).matches()) {
      throw new IllegalArgumentException("'" + name + "' is not the name of a target group");
    }
    return name;
  }

  public static String balancer(String balancer) {
    requireNonNull(balancer, "balancer");
    if (!BALANCER.matcher(balancer).matches() && !NAME.matcher(balancer).matches()) {
      throw new IllegalArgumentException(
          "'" + balancer + "' is not the name or ARN of a load balancer");
    }
    return balancer;
  }

  public static int port(int port) {
    if (port < 1 || port > HIGHEST_PORT) {
      throw new IllegalArgumentException("a port must be from 1 to 65535, was " + port);
    }
    return port;
  }

  public static List<String> addresses(String setter, String... ips) {
    List<String> given = each(setter, ips);
    given.forEach(SettingChecks::ipv4);
    return given;
  }

  public static List<String> instances(String setter, String... ids) {
    List<String> given = each(setter, ids);
    given.forEach(AwsNames::requireInstance);
    return given;
  }

  public static List<String> ids(String setter, String... ids) {
    List<String> given = each(setter, ids);
    given.stream().filter(id -> !AwsNames.isInstance(id)).forEach(SettingChecks::ipv4);
    return given;
  }

  public static void complete(BalancerSettings settings) {
    List<List<String>> wanted =
        Stream.of(settings.ips(), settings.instances()).filter(some -> !some.isEmpty()).toList();
    if (wanted.isEmpty()) {
      throw new IllegalStateException(
          "no target was given: set the targets with targets(…) or instances(…)");
    }
    groups(settings);
    for (List<String> some : wanted) {
      if (settings.leaving().stream().anyMatch(some::contains)) {
        throw new IllegalStateException(
            "targets to keep are %s, but leaving(…) contains one of them: %s"
                .formatted(some, settings.leaving()));
      }
      if (some.size() < settings.floor()) {
        throw new IllegalStateException(
            "at least %s targets must stay healthy, but fewer are given: %s"
                .formatted(settings.floor(), some));
      }
    }
  }

  public static void groups(BalancerSettings settings) {
    groups(settings.groups());
  }

  public static void groups(List<GroupRef> groups) {
    if (groups.isEmpty()) {
      throw new IllegalStateException(
          "no target group was given: use targetGroup(…), targetGroupNamed(…) or loadBalancer(…)");
    }
  }

  private static List<String> each(String setter, String... values) {
    List<String> given = List.of(values);
    if (given.isEmpty()
        || given.size() > MOST
        || given.stream().distinct().count() != given.size()) {
      throw new IllegalArgumentException(
          "%s takes 1 to %s values, and none twice: %s".formatted(setter, MOST, given));
    }
    return given;
  }
}
