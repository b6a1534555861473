package io.clusterrecovery.backup.internal.setup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.Command;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.collect.YamlText;
import io.clusterrecovery.backup.internal.setup.MarkedStep.Work;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.master.MasterSetUp;
import io.clusterrecovery.internal.shared.master.StoredEndpoint;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.util.List;
import java.util.Optional;

/**
 * Gives the first master the taints of the old one. Only its Node has them, which the recovery
 * deletes next.
 */
record OldTaints(KubeadmFirstMaster first) implements MarkedStep.Planning {
  @Override
  public List<Work> plan(Optional<String> markedBy, RunContext run, Plan.Builder plan) {
    return markedBy.isPresent()
        ? List.of()
        : List.of(
            Work.of(
                "taints",
                "put the taints into kubeadm's configuration",
                first.site().first(),
                acting -> note()));
  }

  private void note() {
    Master master = first.site().first();
    EmptyHost host = first.site().host(master);
    String old = first.files().old().name();
    Command read =
        new StoredEndpoint(
                host.remote(),
                List.of(
                    "--server=https://%s:%s"
                        .formatted(
                            IpAddresses.bracketed(master.address()), first.files().setUp().port())))
            .kubectl("get", "node", old, "-o=json");
    HostCommands.read(host.remote(), "reading the Node " + old, read)
        .orNote("which taints the new masters need")
        .flatMap(YamlText::parse)
        .ifPresent(node -> {
          ObjectNode join = first.join(master);
          join.withObjectProperty("nodeRegistration")
              .putIfAbsent(
                  "taints",
                  join.arrayNode()
                      .addAll(
                          node.at("/spec/taints")
                              .valueStream()
                              .filter(
                                  taint -> MasterSetUp.isLastingTaint(taint.path("key").asText()))
                              .toList()));
          host.write(
              KubeadmFirstMaster.CONFIGURATION,
              first.files().initConfiguration(master, join, first.endpointMoves()));
        });
  }
}
