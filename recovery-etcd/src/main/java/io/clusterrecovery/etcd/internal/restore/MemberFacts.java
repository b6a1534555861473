package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Fact;
import io.clusterrecovery.etcd.internal.members.Patience;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.internal.shared.Replanning;
import java.util.ArrayList;
import java.util.List;

/**
 * A plan's facts about the members.
 *
 * <p>The first plan waits for silent members, and so does the gate. A plan in between only has to
 * find differences from the accepted one. It asks each member again, but briefly. Its result counts
 * only if it has the accepted facts; otherwise a full look follows.
 */
record MemberFacts(List<Fact> all) {
  private static final String LIST = "members, as listed by ";
  private static final String MEMBER = "member";

  static MemberFacts of(QuorumObservation seen) {
    List<Fact> facts = new ArrayList<>();
    facts.add(new Fact(LIST + seen.source(), String.join(", ", seen.names())));
    seen.members().forEach(member -> facts.add(new Fact(MEMBER, member.fact())));
    return new MemberFacts(facts);
  }

  static MemberFacts accepted() {
    return new MemberFacts(
        Replanning.acceptedFacts().stream()
            .filter(fact -> fact.name().equals(MEMBER) || fact.name().startsWith(LIST))
            .toList());
  }

  /** {@return the patience that is enough to check these facts} */
  Patience patience() {
    if (all.isEmpty()) {
      return Patience.FULL;
    }
    return all.get(0).name().equals(LIST + QuorumObservation.Source.ETCD)
        ? Patience.SHORT_WITH_OTHERS
        : Patience.SHORT;
  }
}
