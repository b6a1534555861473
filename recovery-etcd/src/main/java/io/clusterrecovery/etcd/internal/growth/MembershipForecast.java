package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.etcd.internal.members.VoterReport.Health;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The moves from what voters report to the membership that is wanted, each decided as it will be
 * when those before it have gone well.
 */
final class MembershipForecast {
  /** As the member is not there yet, so is its id. */
  private static final String TO_COME = "to come: ";

  private MembershipForecast() {}

  /** Whether a member is not there yet, but will be once a move has gone well. */
  static boolean isToCome(EtcdMember member) {
    return member.id().startsWith(TO_COME);
  }

  /** All moves; the last one says that it is complete, or why it would not be. */
  static List<MembershipAction> of(List<VoterReport> reports, List<MemberToAdd> wanted) {
    List<MembershipAction> actions = new ArrayList<>();
    List<VoterReport> now = reports;
    MembershipAction action = MembershipDecision.next(now, wanted);
    actions.add(action);
    while (action.change().isPresent()) {
      now = after(action, now);
      action = MembershipDecision.next(now, wanted);
      actions.add(action);
    }
    return actions;
  }

  /** {@return the reports of the voters that stay, as they will be without these members} */
  static List<VoterReport> without(Predicate<EtcdMember> removed, List<VoterReport> reports) {
    return reports.stream()
        .filter(report -> !removed.test(report.voter()))
        .map(report ->
            new VoterReport(
                report.voter(),
                report.health(),
                report.members().stream().filter(removed.negate()).toList(),
                report.status(),
                report.detail()))
        .toList();
  }

  /** The voters' reports after a successful action. */
  static List<VoterReport> after(MembershipAction action, List<VoterReport> reports) {
    List<EtcdMember> members = new ArrayList<>(MembershipRules.members(reports));
    if (action instanceof MembershipAction.Remove remove) {
      members.remove(remove.member());
    } else if (action instanceof MembershipAction.Add add) {
      members.add(member(add.wanted(), "", add.role()));
    } else if (action instanceof MembershipAction.Start start) {
      members.replaceAll(m -> start.wanted().isListedAs(m) ? member(start.wanted(), m) : m);
    } else if (action instanceof MembershipAction.Promote promote) {
      members.replaceAll(m ->
          promote.wanted().isListedAs(m)
              ? member(promote.wanted(), promote.wanted().name(), Role.VOTER)
              : m);
    }
    return members.stream()
        .filter(EtcdMember::votes)
        .map(voter -> report(voter, members, reports, action))
        .toList();
  }

  private static VoterReport report(
      EtcdMember voter,
      List<EtcdMember> members,
      List<VoterReport> before,
      MembershipAction action) {
    Optional<VoterReport> known =
        before.stream().filter(r -> r.voter().peerUrls().equals(voter.peerUrls())).findFirst();
    Health health =
        known
            .filter(r -> r.voter().started())
            .map(r -> health(r, action))
            .orElse(voter.started() ? Health.HEALTHY : Health.SILENT);
    List<EtcdMember> listed = health == Health.SILENT ? List.of() : members;
    return new VoterReport(
        voter,
        health,
        listed,
        known.flatMap(VoterReport::status),
        known.map(VoterReport::detail).orElse("its etcd has not started yet"));
  }

  /** Without quorum only that is started which quorum lacks. */
  private static Health health(VoterReport before, MembershipAction action) {
    boolean started = action instanceof MembershipAction.Start start && start.role() == Role.VOTER;
    boolean back = started && before.health() == Health.WITHOUT_QUORUM;
    return back ? Health.HEALTHY : before.health();
  }

  private static EtcdMember member(MemberToAdd wanted, EtcdMember listed) {
    return member(wanted, wanted.name(), listed.role());
  }

  private static EtcdMember member(MemberToAdd wanted, String name, Role role) {
    return new EtcdMember(
        TO_COME + wanted.name(), name, List.of(wanted.peerUrl()), List.of(), role);
  }
}
