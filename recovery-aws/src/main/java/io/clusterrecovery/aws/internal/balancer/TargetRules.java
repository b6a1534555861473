package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.Master;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Decides what the targets of a group say of a host. */
final class TargetRules {
  static final String SOURCE = "Elastic Load Balancing";

  private TargetRules() {}

  /**
   * {@return ON if the host is a healthy target, on any port; otherwise why nothing is known}
   *
   * @param ids under which the host may be registered
   */
  static Testimony decide(Master host, String group, List<String> ids, TargetList targets) {
    List<TargetSeen> own =
        targets.targets().stream()
            .filter(t -> ids.contains(MasterIdentity.normalize(t.target().id())))
            .toList();
    if (own.isEmpty()) {
      return unknown("%s is not registered in target group %s".formatted(host, group));
    }
    return own.stream()
        .filter(TargetSeen::healthy)
        .findFirst()
        .map(t -> Testimony.on(SOURCE).because(detail(t) + " in target group " + group))
        .orElseGet(() ->
            unknown(
                own.stream().map(TargetRules::detail).collect(Collectors.joining(", "))
                    + " in target group "
                    + group));
  }

  // Without the description, which may contain the status code of the last check.
  private static String detail(TargetSeen target) {
    String reason = target.why().replaceFirst(": .*", "");
    return "target %s is %s%s"
        .formatted(
            target.target(),
            target.state().name().toLowerCase(Locale.ROOT),
            reason.isEmpty() ? "" : " (" + reason + ")");
  }

  static Testimony unknown(String why) {
    return Testimony.unknown(SOURCE).because(why);
  }
}
