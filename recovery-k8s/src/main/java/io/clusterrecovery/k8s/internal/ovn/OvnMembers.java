package io.clusterrecovery.k8s.internal.ovn;

import com.google.gson.JsonObject;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.k8s.internal.api.Denials;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The Raft members of OVN's databases before 4.14. The network operator writes the addresses of the
 * masters' Nodes into the pods' commands, and chooses one as the initiator. A pod without a
 * database joins that one, even if it is lost. After Nodes are deleted, the operator waits up to
 * 250 s for new ones before it drops them (openshift/cluster-network-operator, release-4.12 and
 * release-4.13: pkg/network/ovn_kubernetes.go and ovnkube-master.yaml).
 */
record OvnMembers(KubeApi api, OvnFacts facts) {
  /**
   * OpenShift's procedure has this wait, of "at least 5-10 minutes":
   * modules/dr-restoring-cluster-state.adoc of openshift/openshift-docs, pull requests 56802,
   * 64939.
   */
  private static final Wait WAIT =
      Wait.named(
              "the network operator has dropped the lost masters from OVN", Duration.ofMinutes(20))
          .every(Duration.ofSeconds(5));

  /** An entry of OVN_NB_DB_LIST. */
  private static final Pattern MEMBER = Pattern.compile("\\bssl:\\[?([\\p{XDigit}.:]+)]?:9641\\b");

  /** Waits until each member has a Node. The operator never drops a master that still has one. */
  void awaitCurrent(RunContext run) {
    Denials.await(run, WAIT, this::look);
  }

  /**
   * The documented role may not read the DaemonSet, but one new pod shows that it has changed. With
   * the old databases, the rollout may never reach the others.
   */
  private Poll<Boolean> look() {
    Set<String> present =
        Pages.all(api, OvnNodes.PATH).stream()
            .flatMap(node -> JsonDocument.addresses(node, "InternalIP").stream())
            .collect(Collectors.toSet());
    return new OvnPods(api)
        .all(facts.controlPlane()).stream()
            .map(pod -> gone(pod, present))
            .min(Comparator.comparingInt(List::size))
            .map(this::judge)
            .orElseGet(() -> Poll.notYet("there is no pod " + facts.controlPlane()));
  }

  private Poll<Boolean> judge(List<String> gone) {
    return gone.isEmpty()
        ? Poll.done(true)
        : Poll.notYet(
            "the pods %s still name %s".formatted(facts.controlPlane(), String.join(", ", gone)));
  }

  private static List<String> gone(JsonObject pod, Set<String> present) {
    return JsonDocument.objects(pod, "spec", "containers").stream()
        .flatMap(container -> JsonDocument.texts(container, "command").stream())
        .flatMap(text -> MEMBER.matcher(text).results())
        .map(member -> member.group(1))
        .filter(address -> !present.contains(address))
        .distinct()
        .toList();
  }
}
