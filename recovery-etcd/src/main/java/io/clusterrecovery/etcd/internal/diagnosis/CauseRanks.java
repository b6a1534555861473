package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.Link;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Cause.Kind;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.internal.components.Verdict;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import java.util.List;
import java.util.Set;

/** The rank of a cause, by its {@link CauseTraits} and the state of etcd: pure functions. */
record CauseRanks(ClusterObservation seen, MemberRoster roster, MovedHosts moved) {
  /** {@return the rank of one of all causes} */
  Rank of(Cause cause, List<Cause> all) {
    if (!roster
        .those(look -> look.name().equals(cause.host()) && look.host() == Host.NOT_ASKED)
        .isEmpty()) {
      return Rank.UNSEEN;
    }
    if (cause.equals(HostCauses.held(cause.host()))) {
      // Without quorum, a new restore takes the hold over.
      return roster.hasQuorum() ? Rank.HOLD : Rank.CONSEQUENCE;
    }
    if ((needsApi(cause) && !roster.hasQuorum())
        || all.stream().anyMatch(other -> explains(other, cause))) {
      return Rank.CONSEQUENCE;
    }
    if (comesFirst(cause)) {
      if (moved.mayExplain(cause) || (!hasCure(cause) && !precedesStart(cause))) {
        return Rank.CURE;
      }
      return cause.kind() == Kind.UNDESCRIBED_MEMBER ? Rank.UNDESCRIBED : Rank.FIRST_CURE;
    }
    if (!hasCure(cause)) {
      return Rank.NO_CURE;
    }
    return isNeededByJoin(cause, all) ? Rank.NEEDED_CURE : Rank.CURE;
  }

  /** {@return whether the other cause is to be expected as long as the first one lasts} */
  boolean explains(Cause first, Cause other) {
    boolean aboveEtcd =
        CauseTraits.of(other).effect() == CauseTraits.Effect.ABOVE_ETCD
            && seen.verdictOf(other).isPresent();
    if (other.kind() == Kind.STARTING
        && seen.verdictOf(first).filter(one -> one.link().state().isBroken()).isPresent()) {
      // Patience does not help while a part fails.
      return true;
    }
    if (first.kind() == Kind.DEAD_ENDPOINT) {
      // A client of the endpoint has met the same closed way.
      return aboveEtcd
          && other.kind() != Kind.DEAD_ENDPOINT
          && other.cure().startsWith(first.cure());
    }
    if (first.kind() == Kind.NOSPACE) {
      return aboveEtcd && !hasCure(other);
    }
    return first.host().equals(other.host())
        && first.kind() != other.kind()
        && switch (first.kind()) {
          case NOT_MOUNTED -> other.kind() == Kind.ETCD_DOWN || other.kind() == Kind.NO_ACCESS;
          case ETCD_DOWN -> other.kind() == Kind.NO_ACCESS && comesFirst(first);
          case CLOCK_SKEW -> aboveEtcd || other.kind() == Kind.CERTIFICATE_EXPIRED;
          case CERTIFICATE_EXPIRED -> aboveEtcd;
          case NO_ACCESS ->
              aboveEtcd && seen.verdictOf(other).orElseThrow().link().state() == Link.State.UNKNOWN;
          case DISK_FULL -> aboveEtcd && !hasCure(other);
          default -> false;
        };
  }

  /**
   * A part that only fails, or has not answered, shows no cure. The endpoint has few possible
   * faults.
   */
  private boolean hasCure(Cause cause) {
    return cause.kind() == Kind.DEAD_ENDPOINT
        || seen.verdictOf(cause)
            .map(verdict ->
                verdict.basis() != Verdict.Basis.SYMPTOM
                    || verdict.link().cure().isPresent()
                    || verdict.link().part() == Link.Part.HOST)
            .orElse(true);
  }

  /**
   * A join needs the API at its endpoint. And a member that its disk slows down would be slow
   * again.
   */
  private boolean isNeededByJoin(Cause cause, List<Cause> all) {
    if (CauseTraits.of(cause).urgency() == CauseTraits.Urgency.PAST) {
      return roster.hasQuorum() && !isServed(cause.host());
    }
    boolean withoutApi =
        all.stream().anyMatch(other -> other.kind() == Kind.DEAD_ENDPOINT)
            || roster.those(MemberObservation::quorum).stream()
                .allMatch(look ->
                    all.stream()
                        .anyMatch(other ->
                            other.kind() == Kind.API_DOWN && other.host().equals(look.name())));
    return withoutApi
        && Set.of(Kind.MASTERS_DIFFER, Kind.API_DOWN, Kind.DEAD_ENDPOINT).contains(cause.kind());
  }

  /**
   * {@return whether the host's etcd would only have to start} No other remedy is due then. In any
   * other case, a fault without a known cure must not hide the remedy.
   */
  private boolean precedesStart(Cause cause) {
    return (roster.hasQuorum() || roster.soundVoters().size() >= roster.needed())
        && roster
            .those(look -> look.name().equals(cause.host()) && roster.mustJoin(look))
            .isEmpty();
  }

  /** {@return whether a cure comes before any start, replacement or restore} */
  private boolean comesFirst(Cause cause) {
    if (cause.kind() == Kind.PEER_REJECTED) {
      // Certificates do not hold up a restore that is needed in any case.
      return roster.hasQuorum() || roster.soundVoters().size() >= roster.needed();
    }
    if (cause.kind() == Kind.ETCD_DOWN) {
      // Wrong settings can hide sound data, so such a member may count once they are corrected.
      return roster.hasQuorum()
          || roster
                  .those(look ->
                      roster.votes(look) && (roster.isSound(look) || look.has(Kind.ETCD_DOWN)))
                  .size()
              >= roster.needed();
    }
    return CauseTraits.of(cause).urgency() == CauseTraits.Urgency.FIRST;
  }

  boolean needsApi(Cause cause) {
    return seen.operator()
        .filter(operator ->
            seen.members().stream().anyMatch(look -> operator.needsApi(cause, look.service())))
        .isPresent();
  }

  /** An API server cannot be ready while its etcd does not serve. */
  boolean isServed(String host) {
    return roster.hasQuorum()
        && roster.those(look -> look.name().equals(host) && !look.quorum()).isEmpty();
  }
}
