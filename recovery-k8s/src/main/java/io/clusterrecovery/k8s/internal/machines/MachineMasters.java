package io.clusterrecovery.k8s.internal.machines;

import com.google.gson.JsonObject;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.k8s.Machine;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.Denials;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import io.clusterrecovery.k8s.internal.csr.AskingNodes;
import io.clusterrecovery.k8s.internal.nodes.NodeState;
import io.clusterrecovery.k8s.internal.openshift.MachineDocuments;
import io.clusterrecovery.k8s.internal.openshift.MachineSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds out which master each new Machine is: the name and the address of its node. */
public record MachineMasters(KubeApi api, MachineSettings settings)
    implements RecoveryStep<List<Master>> {
  private static final Duration PACE = Duration.ofSeconds(2);

  @Override
  public String operation() {
    return settings.registered()
        ? "await the nodes of new Machines"
        : "await the names of new Machines";
  }

  @Override
  public Prepared<List<Master>> prepare(RunContext run) {
    Plan plan = Plan.of(operation(), api.address()).note("waits for: " + settings.shown()).build();
    return new Prepared<>(plan, own -> await(own.at("the Machine API")));
  }

  private List<Master> await(RunContext run) {
    Instant after = new ApiCalls(api, run).earliestOnServer(settings.createdAfter());
    String name =
        "%s new Machines have %s"
            .formatted(
                settings.count(), settings.registered() ? "their nodes" : "names for their nodes");
    return Denials.await(run, Wait.named(name, settings.limit()).every(PACE), () -> look(after));
  }

  private Poll<List<Master>> look(Instant after) {
    List<JsonObject> all =
        MachineDocuments.list(api).stream()
            .filter(machine -> !MachineDocuments.isDeleted(machine))
            .toList();
    List<JsonObject> fresh = MachineDocuments.createdSince(all, after);
    if (settings.judge(fresh.stream().map(MachineDocuments::read).toList(), after)
        instanceof Poll.NotYet<List<Machine>> missing) {
      return ReplacementWait.<List<Master>>failure(fresh).orElse(Poll.notYet(missing.seen()));
    }
    List<Master> masters = new ArrayList<>();
    for (JsonObject document : fresh) {
      Machine machine = MachineDocuments.read(document);
      Optional<String> name = nodeName(document);
      if (name.isEmpty()) {
        String silent =
            "the kubelet of %s has not asked for a certificate yet; %s"
                .formatted(PrintableText.text(machine.name()), ReplacementWait.state(document));
        return ReplacementWait.<List<Master>>failure(fresh).orElse(Poll.notYet(silent));
      }
      List<String> addresses =
          new ArrayList<>(machine.registered() ? addressesOfNode(name.get()) : List.of());
      if (settings.registered() && addresses.isEmpty()) {
        return Poll.notYet(
            "the node %s has no address yet".formatted(PrintableText.text(name.get())));
      }
      addresses.addAll(ownAddresses(document, all));
      masters.add(
          new Master(name.get(), addresses.stream().findFirst().orElse(name.get()))
              .alsoAt(addresses.toArray(String[]::new)));
    }
    return Poll.done(masters);
  }

  /** See {@link io.clusterrecovery.k8s.Machines#withAddresses}. */
  public static Master withAddresses(KubeApi api, Master master) {
    List<JsonObject> all;
    try {
      all = MachineDocuments.createdSince(MachineDocuments.list(api), Instant.EPOCH);
    } catch (ApiFailure untold) {
      return master;
    }
    return all.stream()
        .map(machine -> ownAddresses(machine, all))
        .filter(own -> own.contains(master.address()))
        .findFirst()
        .map(own -> master.alsoAt(own.toArray(String[]::new)))
        .orElse(master);
  }

  /** Of several names, the kubelet's request tells which one the node will have. */
  private Optional<String> nodeName(JsonObject document) {
    Machine machine = MachineDocuments.read(document);
    Set<String> names = new LinkedHashSet<>(List.of(machine.node()));
    names.addAll(MachineDocuments.names(document));
    if (machine.registered() || names.size() == 1) {
      return Optional.of(machine.node());
    }
    Set<String> asking = AskingNodes.since(api, machine.created());
    return names.stream().filter(asking::contains).findFirst();
  }

  /**
   * etcd's operator takes the node's address of the cluster's first family, which the kubelet lists
   * first.
   */
  private List<String> addressesOfNode(String name) {
    return NodeState.find(api, name).map(NodeState::internalIps).orElse(List.of());
  }

  /**
   * Leaves out a card without an address, and an address that other Machines have too, such as that
   * of a link to the host's management controller.
   */
  static List<String> ownAddresses(JsonObject machine, List<JsonObject> all) {
    return addresses(machine)
        .filter(address ->
            all.stream().filter(other -> addresses(other).anyMatch(address::equals)).count() == 1)
        .toList();
  }

  private static Stream<String> addresses(JsonObject machine) {
    return MachineDocuments.addresses(machine).filter(MachineMasters::isAddress);
  }

  private static boolean isAddress(String text) {
    try {
      return Master.of("node", text).address().equals(text);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  @Override
  public String toString() {
    return operation() + " at " + api.address();
  }
}
