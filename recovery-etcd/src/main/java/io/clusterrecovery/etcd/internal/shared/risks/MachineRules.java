package io.clusterrecovery.etcd.internal.shared.risks;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds machines that the older state does not know, beside a controller that ends such ones. */
final class MachineRules {
  /**
   * Such a controller.
   *
   * @param sign an object that shows that it is there
   * @param record what it knows a machine by
   * @param id where that has the cloud's id; the record's name counts if this is empty
   */
  private record Controller(String name, Resource sign, Resource record, String id) {}

  private static final List<Controller> CONTROLLERS =
      List.of(
          // karpenter-provider-aws, nodeclaim/garbagecollection/controller.go
          new Controller(
              "Karpenter", Resource.NODE_POOL, Resource.NODE_CLAIM, "/status/providerID"),
          // kubernetes/autoscaler, removeOldUnregisteredNodes in static_autoscaler.go
          new Controller(
              "the Cluster Autoscaler",
              Resource.AUTOSCALER_STATUS,
              Resource.NODE,
              "/spec/providerID"),
          // gardener/machine-controller-manager, checkMachineClass in machine_safety.go
          new Controller(
              "Gardener's machine controller",
              Resource.MACHINE_CLASS,
              Resource.MACHINE,
              "/spec/providerID"));

  private MachineRules() {}

  static List<Resource> compared(ClusterState then) {
    return presentIn(then).map(Controller::record).toList();
  }

  static Stream<Risk> find(ClusterState then, Optional<ClusterState> newer) {
    return presentIn(then)
        .flatMap(controller ->
            newer.isPresent()
                ? findUnknown(controller, then, newer.get())
                : Stream.of(
                    new Risk(
                        Risk.Type.UNKNOWN_MACHINES,
                        then.all(controller.sign).getFirst().ref(),
                        controller.name)));
  }

  private static Stream<Controller> presentIn(ClusterState then) {
    return CONTROLLERS.stream().filter(controller -> !then.all(controller.sign).isEmpty());
  }

  private static Stream<Risk> findUnknown(
      Controller controller, ClusterState then, ClusterState now) {
    Set<String> known =
        then.all(controller.record).stream()
            .map(one -> one.text(controller.id))
            .collect(Collectors.toSet());
    return now.all(controller.record).stream()
        .filter(one -> !one.isMaster() && !one.isBeingDeleted())
        .filter(one ->
            one.text(controller.id).isEmpty()
                ? !then.has(one.ref())
                : !known.contains(one.text(controller.id)))
        .map(one -> new Risk(Risk.Type.MACHINE, one.ref(), "by " + controller.name));
  }
}
