package io.clusterrecovery.aws.internal.balancer;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A target group that shares a load balancer with a named group, and was not named itself. */
record OtherGroup(String name, int port, TargetList targets) {
  /** {@return the task that this group leaves if it still has one of those targets} */
  Optional<String> task(Set<String> lost) {
    List<String> left =
        targets.registered().stream()
            .map(t -> t.target().id())
            .filter(lost::contains)
            .distinct()
            .sorted()
            .toList();
    if (left.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "Update the target group %s (port %s) too: it belongs to the same load balancer, and still has %s."
            .formatted(name, port, String.join(", ", left)));
  }
}
