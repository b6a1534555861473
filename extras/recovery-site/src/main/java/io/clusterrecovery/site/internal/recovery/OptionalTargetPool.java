package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Code;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The load balancer of a run that does not need it. A resume can repeat that step days later, when
 * a new master has the address of a lost one, and must not take that master out.
 */
record OptionalTargetPool(TargetPool pool, SiteSettings settings) implements TargetPool {
  @Override
  public RecoveryStep<?> serving(List<String> targets, List<String> leaving) {
    RecoveryStep<?> step = pool.serving(targets, leaving);
    return new ForwardingStep<>(step, run -> guard(step.prepare(run), leaving));
  }

  private Prepared<Boolean> guard(Prepared<?> own, List<String> leaving) {
    return new Prepared<>(
        own.plan(),
        acting -> {
          if (!own.plan().changes().isEmpty() && !leaving.isEmpty()) {
            requireNoMemberAt(leaving);
          }
          var _ = own.act().apply(acting);
          return true;
        });
  }

  private void requireNoMemberAt(List<String> leaving) {
    Set<String> hosts = new HashSet<>(leaving);
    // A master of this run may have inherited a lost one's peer URL in an earlier recovery.
    List<URI> ofThisRun =
        Stream.of(
                List.of(settings.survivor()),
                settings.layout().staying(),
                settings.layout().rejoining())
            .flatMap(List::stream)
            .map(settings.layout().peerUrls()::get)
            .filter(Objects::nonNull)
            .toList();
    settings.lost().stream()
        .map(settings.layout().peerUrls()::get)
        .filter(url -> url != null && !ofThisRun.contains(url))
        .map(MasterIdentity::hostOf)
        .forEach(hosts::add);
    for (EtcdMember member : EtcdMember.listedBy(settings.etcd())) {
      if (Stream.concat(member.peerUrls().stream(), member.clientUrls().stream())
          .map(MasterIdentity::hostOf)
          .anyMatch(MasterIdentity.ofHost(hosts)::hasAddress)) {
        throw Refusals.refused(
            Code.RUN_ENDED,
            "The member %s has joined in place of a master that this run would take out of the load balancer."
                .formatted(member.name()),
            "Do not resume this run any more. Check by hand that the targets are the present masters.");
      }
    }
  }
}
