package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.internal.members.AnswerPatience;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.internal.shared.plan.PlanEntry.MemberSource;
import io.clusterrecovery.internal.shared.plan.Replanning;
import java.util.ArrayList;
import java.util.List;

/**
 * A plan's facts about the members.
 *
 * <p>The first plan and the gate need silence that has lasted. A plan in between only has to find
 * differences from the accepted one. It asks each member again, but briefly. Its result counts only
 * if it has the accepted facts; otherwise a full look follows.
 */
record MemberFacts(List<Fact> all, QuorumObservation.Source source) {
  private static final String LIST = "members, as listed by ";
  private static final String MEMBER = "member";

  static MemberFacts of(QuorumObservation seen) {
    List<Fact> facts = new ArrayList<>();
    facts.add(
        new Fact(
            LIST + (seen.hasAssumedMembers() ? "you and " : "") + seen.source(),
            String.join(", ", seen.names())));
    seen.members().forEach(member -> facts.add(new Fact(MEMBER, member.fact())));
    return new MemberFacts(facts, seen.source());
  }

  void addTo(Plan.Builder plan) {
    all.forEach(fact -> plan.fact(fact.name(), fact.value()));
    plan.add(new MemberSource(source.name()));
  }

  /** The first fact lists all members, so none can be missing. */
  boolean areAccepted() {
    return Replanning.isTentative() || Replanning.acceptedFacts().containsAll(all);
  }

  /** {@return the patience that is enough to check the accepted facts} */
  static AnswerPatience patience() {
    List<String> sources =
        Replanning.acceptedEntries(MemberSource.class).stream().map(MemberSource::name).toList();
    if (sources.isEmpty()) {
      return Replanning.isTentative() ? AnswerPatience.SHORT_WITH_OTHERS : AnswerPatience.FULL;
    }
    return sources.contains(QuorumObservation.Source.ETCD.name())
        ? AnswerPatience.SHORT_WITH_OTHERS
        : AnswerPatience.SHORT;
  }
}
