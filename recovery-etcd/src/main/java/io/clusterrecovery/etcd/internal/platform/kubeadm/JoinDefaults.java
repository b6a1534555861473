package io.clusterrecovery.etcd.internal.platform.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.internal.shared.master.MasterSetUp;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of a {@code JoinConfiguration} that make a new master like an old one: pure
 * functions. Each applies only where the caller has given none.
 *
 * @param address that of the new master
 * @param node the old master's Node; empty if it is unknown
 */
record JoinDefaults(
    MasterSetUp setUp, String address, Optional<JsonNode> node, Optional<Duration> syncLimit) {
  static final String NODE_IP = "node-ip";

  /** The versions without timeouts, and with a map of flags. v1beta4 exists since kubeadm 1.31. */
  private static final String OLD_VERSIONS = ".*/v1beta[123]";

  void addTo(ObjectNode join) {
    boolean old = join.path("apiVersion").asText().matches(OLD_VERSIONS);
    join.withObject("/controlPlane/localAPIEndpoint")
        .putIfAbsent("bindPort", join.numberNode(setUp.port()));
    ObjectNode registration = join.withObjectProperty("nodeRegistration");
    // An empty list, unlike none, keeps kubeadm from adding its taint (app/util/config,
    // SetNodeRegistrationDynamicDefaults).
    node.ifPresent(known ->
        registration.putIfAbsent(
            "taints",
            join.arrayNode()
                .addAll(
                    known
                        .at("/spec/taints")
                        .valueStream()
                        .filter(taint -> MasterSetUp.isLastingTaint(taint.path("key").asText()))
                        .toList())));
    if (pinsNodeAddress(setUp) && !kubeletFlagsIn(join).contains(NODE_IP)) {
      if (old) {
        registration.withObjectProperty("kubeletExtraArgs").put(NODE_IP, address);
      } else {
        registration
            .withArrayProperty("kubeletExtraArgs")
            .addObject()
            .put("name", NODE_IP)
            .put("value", address);
      }
    }
    if (!old) {
      // This limits the learner's promotion (app/util/etcd, MemberPromote).
      syncLimit.ifPresent(limit ->
          join.withObjectProperty("timeouts")
              .putIfAbsent("etcdAPICall", join.textNode(limit.toMillis() + "ms")));
    }
  }

  /**
   * {@return whether the old kubelet is told just its master's address, so that the new value is
   * known}
   */
  static boolean pinsNodeAddress(MasterSetUp setUp) {
    return MasterIdentity.ofHost(setUp.addresses())
        .hasAddress(setUp.kubeletFlags().getOrDefault(NODE_IP, ""));
  }

  static List<String> kubeletFlagsIn(JsonNode join) {
    JsonNode flags = join.at("/nodeRegistration/kubeletExtraArgs");
    return flags.isArray()
        ? flags.findValuesAsText("name")
        : flags.propertyStream().map(Map.Entry::getKey).toList();
  }
}
