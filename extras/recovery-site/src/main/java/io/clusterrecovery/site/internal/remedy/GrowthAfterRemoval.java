package io.clusterrecovery.site.internal.remedy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.internal.shared.host.HostWrites;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.site.internal.recovery.Site;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The growth that follows the removal in a {@link MasterChange}. It is planned only then, so the
 * removal refuses for it.
 *
 * @param removal all removals and fences that come before the growth
 */
public record GrowthAfterRemoval(
    Site site,
    SitePlatform platform,
    MemberRetirer removal,
    List<Master> rejoining,
    List<Master> fresh) {

  /** If the site has a zone, a step in between corrects the names of new masters. */
  List<Refusal> refusals(RunContext run) {
    boolean corrects = site.settings().dns().isPresent();
    return Stream.concat(
            refusals(rejoining, platform.rejoining(), run),
            refusals(fresh, site.parts().newStarter(), run)
                .filter(refusal -> !corrects || refusal.code() != Code.NAME_RESOLUTION))
        .distinct()
        .toList();
  }

  private Stream<Refusal> refusals(
      List<Master> masters, Optional<MemberStarter> starter, RunContext run) {
    return masters.isEmpty()
        ? Stream.empty()
        : starter.stream()
            .flatMap(how -> refusals(site.expander(masters).starter(how).build(), run).stream());
  }

  /** The growth locks its hosts only in its turn, which is after the removal. */
  private List<Refusal> refusals(MemberExpander growth, RunContext run) {
    List<Refusal> own = growth.planAfter(removal, run).refusals();
    return own.isEmpty()
        ? growth.hosts().stream()
            .distinct()
            .flatMap(host -> HostWrites.refusalOrNote(host).stream())
            .toList()
        : own;
  }
}
