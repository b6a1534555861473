package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.internal.shared.Setting;
import java.util.List;

/**
 * Builds the refusals of a change to a cluster's membership.
 *
 * @param members the members
 */
record MembershipRefusals(List<EtcdMember> members) {

  Refusal taken(MemberToAdd add, EtcdMember by) {
    return new Refusal(
        Code.MEMBER_ALREADY_THERE,
        "'%s' cannot be added at %s: '%s' is already a member, at %s."
            .formatted(add.name(), add.peerUrl(), by.name(), by.peerUrls()),
        "If that member is lost, replace it with %s. If not, correct the name or the URL of the new member."
            .formatted(Setting.REPLACE));
  }

  Refusal unhealthy(VoterReport report) {
    return new Refusal(
        Code.MEMBERSHIP_UNHEALTHY,
        "Voter %s is not healthy: %s.".formatted(MemberName.label(report.voter()), report.detail()),
        "Repair this voter before you add a member. If it is lost, or a restore has put other data on its host, replace it with %s in the same run, or remove it first."
            .formatted(Setting.REPLACE));
  }

  static Refusal tooFewHealthy(List<VoterReport> reports) {
    if (!VoterReport.showLostQuorum(reports)) {
      return new Refusal(
          Code.MEMBERSHIP_UNHEALTHY,
          "Only %s of %s voters are healthy as seen from here, which is too few for a change.%s"
              .formatted(
                  reports.stream().filter(VoterReport::isHealthy).count(),
                  reports.size(),
                  nameUnhealthy(reports)),
          "The others may be running. Check that this machine reaches their client URLs, then plan again.");
    }
    return new Refusal(
        Code.MEMBERSHIP_UNHEALTHY,
        "Too few voters are healthy, so etcd has no quorum." + nameUnhealthy(reports),
        "Start the failed voters again. If that is not possible, restore quorum %s first."
            .formatted(Setting.WITH_RESTORER));
  }

  /** {@return a sentence with a blank before it; "" if all these voters are healthy} */
  static String nameUnhealthy(List<VoterReport> reports) {
    List<String> names =
        reports.stream()
            .filter(report -> !report.isHealthy())
            .map(report ->
                "%s (%s)"
                    .formatted(
                        MemberName.label(report.voter()),
                        report.health() == VoterReport.Health.SILENT
                            ? "does not answer"
                            : "cannot read"))
            .toList();
    return names.isEmpty() ? "" : " Not healthy: " + String.join(", ", names) + ".";
  }

  Refusal lagging(VoterReport report, long entries) {
    return new Refusal(
        Code.MEMBERSHIP_UNHEALTHY,
        "Voter %s is %s log entries behind the others."
            .formatted(MemberName.label(report.voter()), entries),
        "Wait until it has caught up, then plan again. If it stays behind, check its disk and network.");
  }

  Refusal inFlight(EtcdMember member) {
    return new Refusal(
        Code.MEMBERSHIP_UNHEALTHY,
        "Member %s at %s is %s, but you did not ask for it."
            .formatted(
                MemberName.label(member),
                member.peerUrls(),
                member.started() ? "still a learner" : "added but never started"),
        "Remove it with 'etcdctl member remove %s', or ask for it with %s."
            .formatted(member.id(), Setting.ADD));
  }

  static Refusal alive(EtcdMember member, String sign) {
    return new Refusal(
        Code.LOST_MEMBER_ALIVE,
        "Member %s (%s) is to be replaced, but %s."
            .formatted(MemberName.given(member), member.id(), sign),
        "If you want to replace it, stop etcd on its host first.");
  }

  /** Somebody can have replaced it by hand, which leaves no record. */
  static Refusal aliveOrSuccessor(EtcdMember member) {
    Refusal alive = alive(member, "its etcd still answers");
    return new Refusal(
        alive.code(),
        alive.found(),
        alive.next() + " If it is the new member already, use %s instead.".formatted(Setting.ADD));
  }

  Refusal unknown(String failed) {
    String known = String.join(", ", members.stream().map(MemberName::given).toList());
    return new Refusal(
        Code.MEMBER_UNKNOWN,
        "There is no member '%s'. The members are %s.".formatted(failed, known),
        "Correct the name. If that member has been removed already, use %s instead."
            .formatted(Setting.ADD));
  }
}
