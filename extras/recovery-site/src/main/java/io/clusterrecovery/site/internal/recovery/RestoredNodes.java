package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Change;
import io.clusterrecovery.Master;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.k8s.ControlPlane;
import io.clusterrecovery.k8s.NodeRemover;
import io.clusterrecovery.site.internal.nodes.MasterNodes;
import io.clusterrecovery.site.internal.nodes.NodeObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Corrects the masters' Nodes after the restore of a snapshot from a time with other masters. A
 * master that joined later registers anew, without the marks that kubeadm gave it. And the Nodes of
 * former masters are back, whose pods {@code kubeadm join} would ask for etcd.
 */
public record RestoredNodes(Site site, SiteSettings settings, RestoreResult restored) {
  static final String INTENT = "; delete any former masters' nodes, and mark their successors'";
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** {@return a step that needs the API, with this work after it} */
  public <R> RecoveryStep<R> addTo(RecoveryStep<R> step) {
    return new ForwardingStep<>(
        step,
        run -> {
          Prepared<R> own = step.prepare(run);
          return new Prepared<>(
              own.plan(),
              acting -> {
                // A resumed restore no longer knows them.
                String former =
                    acting.once(
                        "formerMasters",
                        () ->
                            restored.formerMembers().stream()
                                .map(EtcdMember::name)
                                .collect(Collectors.joining("\n")));
                R result = own.act().apply(acting);
                correct(former.lines().toList(), acting);
                return result;
              });
        });
  }

  private void correct(List<String> former, RunContext run) {
    // The set-up of an empty host marks its Node.
    List<Master> present =
        settings.layout().first().isPresent()
            ? List.of()
            : Stream.concat(
                    Stream.of(settings.survivor()),
                    site.deadHosts().leaveOutOf(settings.layout().rejoining()).stream())
                .toList();
    MasterNodes nodes = NodeObserver.readMarks(settings::kubernetes, present);
    List<String> known =
        Stream.of(
                List.of(settings.survivor()),
                settings.remaining(),
                settings.lost(),
                settings.layout().apiHosts(),
                settings.masters().there())
            .flatMap(List::stream)
            .map(Master::name)
            .toList();
    List<String> gone =
        nodes.marks().keySet().stream()
            .map(Master::name)
            .filter(name -> former.contains(name) && !known.contains(name))
            // A former master may be a worker by now.
            .filter(name ->
                NodeRemover.lastReport(settings.kubernetes(), name)
                    .filter(restored.verifiedAt()::isBefore)
                    .isEmpty())
            .toList();
    for (Master master : present) {
      // By its name alone, because a former master's Node can have its address.
      Master node = new Master(settings.memberName(master), settings.memberName(master));
      if (settings.joinsByKubeadm() && nodes.lacksRole(node)) {
        mark(node.name(), nodes.lacking(node), run);
      }
    }
    if (!gone.isEmpty()) {
      run.carryOut(NodeRemover.of(settings.kubernetes(), gone, restored.verifiedAt()));
    }
  }

  /**
   * A kubelet cannot register through a dead endpoint. That must not stop the steps that correct
   * it.
   */
  private void mark(String node, List<String> marks, RunContext run) {
    Duration end = run.clock().elapsed().plus(LIMIT);
    run.change(
        Change.of(
            "mark-node/" + node,
            "mark the node as a master",
            node,
            "no role",
            String.join(", ", marks)),
        () -> {
          Optional<String> failure =
              run.await(
                  Wait.named("the node %s takes its marks".formatted(node), LIMIT.multipliedBy(2))
                      .every(Duration.ofSeconds(1)),
                  () -> {
                    Optional<String> why =
                        ControlPlane.addMarks(settings.kubernetes(), node, marks);
                    return why.isPresent() && run.clock().elapsed().compareTo(end) < 0
                        ? Poll.notYet(why.get())
                        : Poll.done(why);
                  });
          run.remainsFor(
              TaskSubject.HALF_MADE.of("node/" + node),
              failure
                  .map(why ->
                      "The node %1$s was not marked: %2$s. Run 'kubeadm init phase mark-control-plane --node-name %1$s' there."
                          .formatted(node, why))
                  .stream()
                  .toList());
        });
  }
}
