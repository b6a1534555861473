package io.clusterrecovery.site.internal.diagnosis;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.ForeignBackup;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import java.util.List;
import java.util.Optional;

/**
 * The restore of a backup on empty hosts: a pure function.
 *
 * @param others the members that only the backup lists
 * @param lost the hosts that the caller has called lost
 */
record EmptyHostsRules(
    BackupFinder.Found backup,
    Optional<ForeignBackup> foreign,
    List<String> others,
    List<String> lost) {
  /**
   * {@return the finding, if no host has a member left} A master that rejects the login may well
   * work. Only the caller can know that a stranger has its address.
   */
  List<Finding> find(List<MemberHealth> members) {
    boolean noneLeft =
        members.stream()
            .allMatch(member ->
                member.host() != MemberHealth.Host.ANSWERS
                    || member.etcd() == MemberHealth.Etcd.NOT_INSTALLED);
    if (!noneLeft || !backup.onEmptyHosts()) {
      return List.of();
    }
    List<String> names = members.stream().map(MemberHealth::name).toList();
    List<String> rejecting =
        members.stream()
            .filter(member -> member.host() == MemberHealth.Host.NO_LOGIN)
            .map(MemberHealth::name)
            .toList();
    Advice restore =
        new Advice(
            Advice.Action.RESTORE_SNAPSHOT,
            "If all masters are gone for good, make sure that they stay off. Then restore the backup on empty hosts. This loses all changes after the backup%s."
                    .formatted(backup.followed() ? "'s newest point" : "")
                + (others.isEmpty()
                    ? ""
                    : " The backup also lists %s, which must be off too."
                        .formatted(String.join(", ", others))),
            List.of(),
            names,
            List.of(),
            others,
            List.of(),
            Advice.Need.HOST);
    return List.of(
        Finding.of(
            !rejecting.isEmpty() && lost.containsAll(rejecting) ? Rank.ALTERNATIVE : Rank.REMEDY,
            List.of(),
            List.of(foreign.map(one -> one.warnIn(restore)).orElse(restore))));
  }
}
