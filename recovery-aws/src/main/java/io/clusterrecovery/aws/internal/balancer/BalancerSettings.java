package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.aws.LoadBalancerUpdater;
import io.clusterrecovery.aws.Target;
import io.clusterrecovery.internal.shared.plan.SettingList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The settings of a {@link LoadBalancerUpdater}.
 *
 * @param groups the target groups, in the order given
 * @param ips what groups of type {@code ip} shall have, and no others
 * @param instances the same for groups whose targets are EC2 hosts
 * @param leaving the addresses and instances that shall leave even while they serve
 * @param port the port that the caller wants instead of the present one
 * @param zone the availability zone that the caller wants for new targets
 * @param floor how many healthy targets each group keeps at every moment
 * @param registersOnly whether nothing is awaited or taken out
 * @param managedAccepted whether groups that the cluster manages itself are changed all the same
 * @param finder finds the instances of the addresses, for groups of instances
 * @param surviving the addresses that must not leave, healthy or not
 */
public record BalancerSettings(
    List<GroupRef> groups,
    List<String> ips,
    List<String> instances,
    List<String> leaving,
    Optional<Integer> port,
    Optional<String> zone,
    int floor,
    boolean registersOnly,
    boolean managedAccepted,
    BalancerLimits limits,
    Optional<InstanceFinder> finder,
    Set<String> surviving) {

  /** The same, for those addresses. */
  public BalancerSettings serving(List<String> targets, List<String> gone) {
    List<String> out =
        gone.isEmpty()
            ? gone
            : TargetSettingChecks.addresses("leaving", gone.toArray(String[]::new));
    return new BalancerSettings(
        groups,
        TargetSettingChecks.addresses("targets", targets.toArray(String[]::new)),
        instances,
        out,
        port,
        zone,
        floor,
        registersOnly,
        managedAccepted,
        limits,
        finder,
        surviving);
  }

  /** The same, for a step that leaves waits and departures to a later one. */
  public BalancerSettings registeringOnly() {
    return new BalancerSettings(
        groups,
        ips,
        instances,
        List.of(),
        port,
        zone,
        floor,
        true,
        managedAccepted,
        limits,
        finder,
        surviving);
  }

  /** {@return what an approval covers} */
  public SettingList describe() {
    return new SettingList()
        .addAll("targetGroup", groups)
        .addAll("targets", ips)
        .addAll("instances", instances)
        .addIf(finder.isPresent(), "instancesFrom")
        .addAll("leaving", leaving)
        .addIfSet("port", port)
        .addIfSet("availabilityZone", zone)
        .add("floor", floor)
        .addIf(registersOnly, "registerOnly")
        .addIf(managedAccepted, "acceptManagedByCluster");
  }

  /** Every id that was named, be it to stay or to leave. */
  public Set<String> named() {
    Set<String> named = new HashSet<>(ips);
    named.addAll(instances);
    named.addAll(leaving);
    return named;
  }

  /** Whether the addresses stand for instances in a group of that type. */
  boolean findsInstances(String type) {
    return type.equals("instance") && instances.isEmpty() && finder.isPresent();
  }

  /** The targets that the group shall hold; empty if none was named. */
  List<String> wanted(GroupSeen group) {
    if (findsInstances(group.type())) {
      return instancesOf(ips, group);
    }
    return group.type().equals("instance") ? instances : ips;
  }

  /** {@return whether that target is a surviving master which the group would lose} */
  boolean dropsSurvivor(Target leaving, GroupSeen group) {
    return !wanted(group).contains(leaving.id())
        && (surviving.contains(leaving.id())
            || instancesOf(List.copyOf(surviving), group).contains(leaving.id()));
  }

  /** The ids that shall leave, also as the instances that the group knows them by. */
  Set<String> leavingFrom(GroupSeen group) {
    Set<String> ids = new HashSet<>(leaving);
    ids.addAll(instancesOf(leaving, group));
    return ids;
  }

  private static List<String> instancesOf(List<String> addresses, GroupSeen group) {
    return addresses.stream()
        .flatMap(address -> Stream.ofNullable(group.context().instances().get(address)))
        .distinct()
        .toList();
  }
}
