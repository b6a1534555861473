package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Cause.Kind;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.internal.history.Side;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the masters that only a whole join brings back, while etcd has quorum without them. Changes
 * nothing.
 */
record HalfMadeHosts(EtcdService service, Map<String, RemoteHost> masters) {
  /** {@return the look, where such a master has one cause in place of those of its single files} */
  ClusterObservation markIn(ClusterObservation seen) {
    if (service.joinDirectory().isEmpty()) {
      return seen;
    }
    MemberRoster roster = MemberRoster.of(seen.members());
    List<MemberObservation> members =
        Concurrently.map(
            seen.members(), look -> explain(look, roster).map(why -> mark(look, why)).orElse(look));
    List<String> marked =
        MemberRoster.names(members.stream().filter(look -> look.has(Kind.HALF_MADE)).toList());
    return seen.with(
        members,
        seen.causes().stream()
            .filter(cause -> !marked.contains(cause.host()) || !isEndedByJoin(cause))
            .toList());
  }

  /** The SDK asks etcd with the files that such a host lacks. */
  private static boolean isEndedByJoin(Cause cause) {
    return CauseTraits.isEndedByJoin(cause.kind()) || cause.kind() == Kind.NO_ACCESS;
  }

  private Optional<String> explain(MemberObservation look, MemberRoster roster) {
    RemoteHost host = masters.get(look.name());
    List<MemberObservation> working =
        roster.those(other ->
            other.quorum()
                && !other.name().equals(look.name())
                && masters.containsKey(other.name()));
    if (host == null || working.isEmpty() || look.host() != MemberHealth.Host.ANSWERS) {
      return Optional.empty();
    }
    if (working.stream().allMatch(other -> isInstalledApart(look, other))) {
      return Optional.of("it was set up as a cluster of its own");
    }
    if (roster.votes(look) && roster.isSound(look)) {
      return Optional.empty();
    }
    return Reading.find(() ->
            service.whyHalfMade(host, Objects.requireNonNull(masters.get(working.get(0).name()))))
        .orNote("whether %s is a whole master".formatted(look.name()));
  }

  /**
   * A master that has only lost its data founds a cluster too, but that lacks the installer's
   * objects.
   */
  private static boolean isInstalledApart(MemberObservation look, MemberObservation working) {
    return look.quorum()
        && look.isAloneBeside(working)
        && !new Side(look.history().stream().toList()).isBare();
  }

  private static MemberObservation mark(MemberObservation look, String why) {
    Cause cause =
        new Cause(
            Kind.HALF_MADE,
            look.name(),
            "This host is no whole master: %s.".formatted(why),
            "Let it join anew with 'recover replace'.",
            List.of());
    return look.withCauses(
        Stream.concat(look.causes().stream().filter(old -> !isEndedByJoin(old)), Stream.of(cause))
            .toList());
  }
}
