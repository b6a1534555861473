package io.clusterrecovery.backup.internal.setup;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.master.StoredEndpoint;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.List;
import java.util.Optional;

/**
 * Whether workers will find the cluster at its endpoint: a pure function of what was seen.
 *
 * @param host the name or address in the workers' kubeconfigs
 * @param resolved its addresses, as the first new master resolves them
 * @param old the addresses of the old masters
 * @param masters the new masters, the first one first
 * @param staticPod the further static pod that names the endpoint, such as kube-vip
 */
record EndpointRules(
    String host,
    List<String> resolved,
    List<String> old,
    List<Master> masters,
    boolean hasZone,
    boolean hasTargetGroups,
    Optional<String> staticPod) {
  /**
   * {@return whether the endpoint was a lost master's own address, so that the cluster gets a new
   * one}
   */
  static boolean moves(String host, List<String> old, Master first) {
    return MasterIdentity.ofHost(old).hasAddress(host)
        && !MasterIdentity.isSameAddress(host, first.address());
  }

  /** Tells a plan what workers will find. */
  void tell(Plan.Builder plan) {
    Master first = masters.get(0);
    List<String> addresses = Master.isIpAddress(host) ? List.of(host) : resolved;
    Optional<Master> later =
        masters.stream().filter(master -> addresses.contains(master.address())).findFirst();
    if (addresses.contains(first.address())) {
      willFind(plan, "it leads to " + first.name());
    } else if (later.isPresent()) {
      plan.refuse(
          Code.ENDPOINT_UNREACHABLE,
          "The cluster's endpoint %s leads to %s, but etcd would be restored on %s. No master could join."
              .formatted(host, later.get().name(), first.name()),
          "Name %s as the first of the new masters.".formatted(later.get().name()));
    } else if (moves(host, old, first)) {
      plan.warn(
          "Workers will NOT find the cluster: its endpoint %1$s was a lost master's own address. The new endpoint is %2$s. To spare the workers a change, give the first new master the address %1$s."
              .formatted(host, first.address()));
      plan.remains(StoredEndpoint.taskAfterMove(host, first.address()));
    } else if (addresses.stream().anyMatch(old::contains)) {
      if (hasZone) {
        mayFind(plan, "its record is in the site's zone, which the SDK corrects");
      } else {
        byName(plan, "leads to a lost master");
      }
    } else if (addresses.isEmpty()) {
      byName(plan, "does not resolve on " + first.name());
    } else if (staticPod.isPresent()) {
      willFind(
          plan,
          "the static pod %s serves it, and comes back on %s"
              .formatted(staticPod.get(), first.name()));
    } else if (hasTargetGroups) {
      mayFind(
          plan, "it leads to the site's target groups, where the SDK registers the new masters");
    } else {
      byName(plan, "is a load balancer or a virtual address that the SDK does not manage");
    }
  }

  private void byName(Plan.Builder plan, String state) {
    plan.warn(
        "Workers will find the cluster only when you let its endpoint %s lead to %s. It %s. The run waits for that after the restore."
            .formatted(host, masters.get(0).address(), state));
  }

  /** These rules know that the site has a zone or target groups, but not what those serve. */
  private void mayFind(Plan.Builder plan, String condition) {
    plan.warn(
        "Workers will find the cluster at its endpoint %s if %s. Otherwise let it lead to %s yourself."
            .formatted(host, condition, masters.get(0).address()));
  }

  private void willFind(Plan.Builder plan, String why) {
    plan.warn("Workers will find the cluster at its endpoint %s: %s.".formatted(host, why));
  }
}
