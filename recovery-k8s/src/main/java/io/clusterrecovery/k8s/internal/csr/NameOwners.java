package io.clusterrecovery.k8s.internal.csr;

import com.google.gson.JsonObject;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.text.ShortList;
import io.clusterrecovery.k8s.Machine;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Pages;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import io.clusterrecovery.k8s.internal.openshift.MachineDocuments;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which names and addresses an existing Node may have in its serving certificate. A kubelet
 * writes its Node's addresses itself, so they prove nothing. OpenShift's approver asks the Machine
 * too ({@code authorizeServingCertWithMachine} in pkg/controller/csr_check.go of
 * openshift/cluster-machine-approver).
 *
 * <p>These are withheld:
 *
 * <ul>
 *   <li>the name of another Node, and the addresses of another Machine;
 *   <li>addresses that the node's own Machine lacks, or without a Machine those that another Node
 *       lists too, except the Node's own name;
 *   <li>the API's Service and virtual IPs, {@code api} and {@code api-int} names and {@code
 *       localhost}, except a master's own name;
 *   <li>the host that the client calls, and the names in that API server's certificate, except a
 *       master's own name, first internal IP, and Machine's addresses.
 * </ul>
 *
 * <p>No name is resolved, so the address of an external load balancer may be unknown.
 */
public final class NameOwners {
  /** The advice for a request with a name that its node may not have. */
  static final String WAY_ON =
      "Find the request with 'kubectl get csr', and read it with 'kubectl describe csr NAME'. If that host may serve under all its names, run 'kubectl certificate approve NAME'. Otherwise correct its kubelet, and check who controls the host.";

  private static final int NAMED = 5;

  private final Set<String> nodes = new HashSet<>();
  private final Set<String> withMachine = new HashSet<>();
  private final Map<String, List<String>> nodesByName = new HashMap<>();
  private final Map<String, List<Machine>> machinesByName = new HashMap<>();
  private final ApiNames api;

  private NameOwners(Collection<ExistingNode> nodes, List<JsonObject> machines, ApiNames api) {
    this.api = api;
    for (ExistingNode node : nodes) {
      this.nodes.add(node.name());
      node.claimedNames()
          .forEach(
              name -> nodesByName.computeIfAbsent(name, any -> new ArrayList<>()).add(node.name()));
    }
    for (JsonObject document : machines) {
      Machine machine = MachineDocuments.read(document);
      withMachine.add(machine.node());
      ExpectedNode.normalize(MachineDocuments.addresses(document))
          .forEach(
              name -> machinesByName.computeIfAbsent(name, any -> new ArrayList<>()).add(machine));
    }
  }

  /**
   * Reads the Machines and the API's names.
   *
   * @param nodes all Nodes of the cluster
   * @throws ApiFailure if a read fails, also for lack of a permission
   */
  public static NameOwners read(KubeApi api, Collection<ExistingNode> nodes) {
    List<JsonObject> machines =
        ApiFailure.unless(404, () -> Pages.all(api, ApiResource.MACHINES.path())).orElse(List.of());
    return new NameOwners(nodes, machines, ApiNames.read(api));
  }

  /** {@return those of the names that a Node lists and may not have, each with the reason} */
  Map<String, String> withheldFrom(ExistingNode node) {
    Map<String, String> withheld = new TreeMap<>();
    node.claimedNames()
        .forEach(name ->
            objection(node, name)
                .ifPresent(why -> withheld.put(name, PrintableText.text(name + " " + why))));
    return withheld;
  }

  /** {@return why the names of a serving request keep it pending, with the way on} */
  public Optional<String> explainHold(ExistingNode node, CertificateRequest request) {
    Map<String, String> withheld = withheldFrom(node);
    Set<String> claimed = node.claimedNames();
    List<String> reasons =
        request.names().stream()
            .flatMap(name ->
                claimed.contains(name)
                    ? Stream.ofNullable(withheld.get(name))
                    : Stream.of(PrintableText.text(name) + " is not in its Node"))
            .toList();
    return reasons.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "The serving request of %s stays pending: %s. %s"
                .formatted(node.name(), list(reasons), WAY_ON));
  }

  static String list(Collection<String> reasons) {
    return ShortList.of(List.copyOf(reasons), NAMED);
  }

  private Optional<String> objection(ExistingNode node, String name) {
    List<Machine> machines = machinesByName.getOrDefault(name, List.of());
    boolean ofOwnMachine =
        machines.stream().anyMatch(machine -> machine.node().equals(node.name()));
    if (isReservedForApi(node, name, ofOwnMachine)) {
      return Optional.of("belongs to the API");
    }
    if (name.equals(node.name())) {
      return Optional.empty();
    }
    if (nodes.contains(name)) {
      return Optional.of("is the name of another Node");
    }
    Optional<Machine> other =
        machines.stream().filter(machine -> !machine.node().equals(node.name())).findFirst();
    if (other.isPresent()) {
      return Optional.of("is listed by the Machine " + other.get().name());
    }
    // Against a Machine, the word of another kubelet counts as little as that of this one.
    if (withMachine.contains(node.name())) {
      return ofOwnMachine ? Optional.empty() : Optional.of("is not in its Machine");
    }
    return nodesByName.getOrDefault(name, List.of()).stream()
        .filter(lister -> !lister.equals(node.name()))
        .findFirst()
        .map("is also listed by the Node "::concat);
  }

  /** A master's API server answers at that master's own name and address. */
  private boolean isReservedForApi(ExistingNode node, String name, boolean ofOwnMachine) {
    boolean master = node.state().role();
    if (master && name.equals(node.name())) {
      return false;
    }
    boolean own = master && (ofOwnMachine || name.equals(MasterIdentity.normalize(node.address())));
    return api.isShared(name) || (api.ofServer().contains(name) && !own);
  }
}
