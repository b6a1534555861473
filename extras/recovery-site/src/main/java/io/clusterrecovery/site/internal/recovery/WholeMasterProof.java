package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Master;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.internal.nodes.KubeadmTakeover;
import io.clusterrecovery.site.internal.nodes.MasterBalancers;
import io.clusterrecovery.site.internal.nodes.MasterNodes;
import io.clusterrecovery.site.internal.nodes.NodeObserver;
import io.clusterrecovery.site.internal.nodes.WholeMaster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The end of a remedy: proves that the masters are {@linkplain WholeMaster whole}. A resume could
 * not close a gap, so each gap becomes a task.
 *
 * @param fresh the new masters
 */
record WholeMasterProof(Site site, SiteSettings settings, List<Master> fresh) {
  /** A component that has just started needs a moment. */
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** {@return the step, with the proof after its own work} */
  <R> RecoveryStep<R> addTo(RecoveryStep<R> step) {
    if (!settings.layout().stacked()) {
      return step;
    }
    return new ForwardingStep<>(
        step,
        run -> {
          Prepared<R> own = step.prepare(run);
          return new Prepared<>(
              own.plan(),
              acting -> {
                R result = own.act().apply(acting);
                prove(acting);
                return result;
              });
        });
  }

  private void prove(RunContext run) {
    Duration end = run.clock().elapsed().plus(LIMIT);
    // The last look ends the wait, before the wait's own limit.
    List<WholeMaster> masters =
        run.await(
            Wait.named("the masters are whole", LIMIT.plusMinutes(5)).every(Duration.ofSeconds(2)),
            () -> {
              List<WholeMaster> seen = look();
              return seen.stream()
                  .flatMap(one -> one.gaps().stream())
                  .filter(gap ->
                      gap.part() == WholeMaster.Part.COMPONENT
                          && run.clock().elapsed().compareTo(end) < 0)
                  .findFirst()
                  .map(gap -> Poll.<List<WholeMaster>>notYet(gap.found()))
                  .orElseGet(() -> Poll.done(seen));
            });
    masters.forEach(one ->
        run.remainsFor(
            TaskSubject.HALF_MADE.of(one.master().name()),
            one.gaps().stream().map(gap -> gap.found() + " " + gap.cure()).toList()));
    if (settings.joinsByKubeadm()) {
      fresh.forEach(master -> KubeadmTakeover.end(site.host(master)));
    }
  }

  /**
   * The survivor shows which components a master of this site has. Nobody may have a login on a
   * Machine.
   */
  private List<WholeMaster> look() {
    List<Master> masters =
        Stream.of(
                List.of(settings.survivor()),
                site.deadHosts().leaveOutOf(settings.layout().rejoining()),
                fresh)
            .flatMap(List::stream)
            .distinct()
            .toList();
    Supplier<MasterNodes> nodes =
        Concurrently.supply(() -> NodeObserver.readMarks(settings::kubernetes, masters));
    Supplier<Optional<List<EtcdMember>>> members =
        Concurrently.supply(() ->
            Reading.of(() -> EtcdMember.listedBy(settings.etcd()))
                .orNote("whether each master still votes"));
    Supplier<MasterBalancers> balancers =
        Concurrently.supply(() ->
            MasterBalancers.read(masters.stream().filter(site::isReached).toList(), site::host));
    List<Optional<WholeMaster.Host>> hosts =
        Concurrently.map(
            masters,
            master ->
                Optional.of(master)
                    .filter(site::isReached)
                    .flatMap(any -> WholeMaster.Host.read(master, site.host(master))));
    List<String> components =
        hosts.get(0).map(WholeMaster.Host::working).orElse(List.of(WholeMaster.API_SERVER));
    return masters.stream()
        .map(master -> {
          Optional<WholeMaster.Host> host = hosts.get(masters.indexOf(master));
          return new WholeMaster(
              master,
              members.get().map(all -> votes(master, all)).orElse(true),
              components.stream()
                  .filter(name -> host.filter(seen -> !seen.working().contains(name)).isPresent())
                  .distinct()
                  .sorted()
                  .toList(),
              new MasterNodes(nodes.get().marks(), fresh),
              host,
              balancers.get().findGap(master.name()));
        })
        .toList();
  }

  private boolean votes(Master master, List<EtcdMember> members) {
    MasterIdentity identity =
        new MasterIdentity(List.of(settings.memberName(master)), List.of(), master.addresses());
    return members.stream()
        .filter(EtcdMember::votes)
        .anyMatch(member -> identity.hostsMember(member.name(), member.peerUrls()));
  }
}
