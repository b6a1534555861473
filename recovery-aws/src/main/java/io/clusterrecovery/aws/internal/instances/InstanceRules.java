package io.clusterrecovery.aws.internal.instances;

import io.clusterrecovery.Master;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides what EC2's description of instances says of a host. A wrong "off" can make two clusters,
 * so it needs proof that the instance is this host. For "on", the host's address is enough.
 *
 * @param id the instance id that the caller gave for the host
 * @param given the instance with that id
 */
record InstanceRules(Master host, Optional<String> id, Optional<InstanceSeen> given) {
  static final String SOURCE = "EC2";

  /** {@return the testimony, if the given instance has the host's address or its name} */
  Optional<Testimony> byId() {
    return given
        .filter(seen ->
            seen.addresses().isEmpty()
                ? seen.name().equalsIgnoreCase(host.name())
                : seen.addresses().contains(MasterIdentity.normalize(host.address())))
        .map(InstanceRules::ofState);
  }

  /**
   * {@return the testimony where the id proves nothing}
   *
   * @param found all instances with the host's address
   * @param vpcs the VPCs in which an instance with the survivor's address runs; empty if the
   *     survivor is not known
   */
  Testimony byAddress(List<InstanceSeen> found, Optional<Set<String>> vpcs) {
    Optional<String> vpc = vpcs.filter(all -> all.size() == 1).map(all -> all.iterator().next());
    List<InstanceSeen> near =
        found.stream().filter(seen -> vpcs.orElse(Set.of()).contains(seen.vpc())).toList();
    if (vpc.isPresent() && near.size() == 1) {
      return ofState(near.get(0));
    }
    Optional<InstanceSeen> terminated = given.filter(seen -> seen.addresses().isEmpty());
    // Only a caller that names no survivor must be taken at its word, if nothing speaks against it.
    boolean vacant =
        vpcs.isPresent()
            ? !vpcs.get().isEmpty() && near.isEmpty()
            : found.isEmpty() && terminated.filter(seen -> seen.name().isEmpty()).isPresent();
    if (terminated.isPresent() && vacant) {
      return ofState(terminated.get());
    }
    // A master can be in a VPC that is peered with the survivor's.
    List<InstanceSeen> on =
        (near.isEmpty() ? found : near).stream().filter(InstanceSeen::isOn).toList();
    if (!on.isEmpty()) {
      return Testimony.on(SOURCE)
          .because(
              "%s %s running with the address %s"
                  .formatted(names(on), on.size() == 1 ? "is" : "are", host.address()));
    }
    return unknown(id.isPresent() ? wrongId(id.get()) : unproven(found, vpcs));
  }

  private String wrongId(String id) {
    if (given.isEmpty()) {
      return "there is no instance %s. EC2 forgets an instance about an hour after its termination"
          .formatted(id);
    }
    InstanceSeen seen = given.get();
    String doubt =
        seen.addresses().isEmpty()
            ? "%s has no address any more, and its tag Name is not %s".formatted(seen, host.name())
            : "%s has other addresses than %s: %s"
                .formatted(seen, host, seen.addresses().stream().sorted().toList());
    return doubt + ". Check the region, and the id that you have given for this host";
  }

  private String unproven(List<InstanceSeen> found, Optional<Set<String>> vpcs) {
    String setter = Setting.INSTANCE.quoting(host.name());
    if (found.isEmpty()) {
      return "no instance has the address %s. If the instance of this host is terminated, give its id with %s"
          .formatted(host.address(), setter);
    }
    String doubt =
        switch (vpcs.map(Set::size).orElse(-1)) {
          case -1 -> "the survivor's VPC is not known";
          case 0 -> "no running instance of the survivor was found";
          case 1 -> "the survivor runs in " + String.join("", vpcs.orElseThrow());
          default -> "instances with the survivor's address run in several VPCs";
        };
    return "the address %s belongs to %s, but %s. Check the region, or give the id of this host's instance with %s"
        .formatted(host.address(), names(found), doubt, setter);
  }

  private static String names(List<InstanceSeen> instances) {
    return instances.stream()
        .map(InstanceSeen::toString)
        .sorted()
        .collect(Collectors.joining(" and "));
  }

  /**
   * {@return what the state of its instance says of a host}
   *
   * <p>Only {@code stopped} and {@code terminated} mean that an instance is shut down; {@code
   * stopping} and {@code shutting-down} prepare for that (EC2 User Guide, "Instance state
   * changes"). Status checks do not count: they also fail for network trouble, while etcd runs (EC2
   * API Reference, InstanceStatus).
   */
  static Testimony ofState(InstanceSeen seen) {
    return switch (seen.state()) {
      case TERMINATED -> Testimony.gone(SOURCE).because(seen + " is terminated");
      case STOPPED -> Testimony.off(SOURCE).because(seen + " is stopped");
      case PENDING -> Testimony.on(SOURCE).because(seen + " is starting");
      case RUNNING -> Testimony.on(SOURCE).because(seen + " is running");
      case STOPPING, SHUTTING_DOWN -> unknown(seen + " is still shutting down");
      default -> unknown(seen + " is in a state that this program does not know");
    };
  }

  private static Testimony unknown(String why) {
    return Testimony.unknown(SOURCE).because(why);
  }
}
