package io.clusterrecovery;

import io.clusterrecovery.RecoverySettings.Told;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that the settings of a recovery fit each other. */
final class RecoveryRules {
  private RecoveryRules() {}

  static void require(RecoverySettings<?> recovery) {
    if (recovery.optionalAddresses()
        && (recovery.hasNewMasters() || recovery.setUp().isPresent())) {
      throw new IllegalStateException(
          "DNS and load balancer cannot be optional, because new masters need them");
    }
    boolean told = recovery.masters() instanceof Told<?>;
    if (told && recovery.order() == RecoveryOrder.ONE_BY_ONE) {
      throw new IllegalStateException(
          "masters can join one by one only if their names are known: pass the names to"
              + " masters(…)");
    }
    boolean byAddress = recovery.dns().isPresent() || recovery.balancer().isPresent();
    if (byAddress && recovery.survivors().isEmpty()) {
      throw new IllegalStateException("dns(…) and balancer(…) need survivors(…)");
    }
    requireNames(recovery, told);
    requireUsable(recovery);
    requireDistinct(recovery);
  }

  /** The steps that use new masters are built after the restore, and would refuse only then. */
  private static void requireUsable(RecoverySettings<?> recovery) {
    recovery.given().forEach(Master::requireAddress);
    boolean nodes =
        recovery.parts().containsKey(RecoveryPart.APPROVAL)
            || recovery.parts().containsKey(RecoveryPart.NODES);
    Set<String> names = new HashSet<>(recovery.survivors().stream().map(Master::name).toList());
    for (String name : recovery.masters().names()) {
      if (nodes) {
        Master.requireNodeName(name);
      }
      if (name.isBlank()) {
        throw new IllegalArgumentException("a new master has no name");
      }
      if (!names.add(name)) {
        throw new IllegalStateException("two masters have the same name: " + name);
      }
    }
  }

  private static void requireNames(RecoverySettings<?> recovery, boolean told) {
    if (recovery.dns().isEmpty() || recovery.names().isEmpty()) {
      return;
    }
    int hosts = recovery.survivors().size() + recovery.masters().names().size();
    int names = recovery.names().size();
    if (told ? names <= recovery.survivors().size() : names != hosts) {
      throw new IllegalStateException(
          "dns(…) has %s names, but there are %s survivors and %s new masters"
              .formatted(
                  names,
                  recovery.survivors().size(),
                  told ? "some" : recovery.masters().names().size()));
    }
  }

  private static void requireDistinct(RecoverySettings<?> recovery) {
    Stream<Master> known = Stream.of(recovery.survivors(), recovery.given()).flatMap(List::stream);
    Set<String> addresses = new HashSet<>();
    known
        .filter(master -> !addresses.add(master.address()))
        .findFirst()
        .ifPresent(twice -> {
          throw new IllegalStateException("two masters have the same address: " + twice);
        });
  }
}
