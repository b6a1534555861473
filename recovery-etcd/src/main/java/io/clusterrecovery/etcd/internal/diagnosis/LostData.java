package io.clusterrecovery.etcd.internal.diagnosis;

import static io.clusterrecovery.etcd.internal.diagnosis.MemberRoster.words;

import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import java.util.List;

/**
 * Hosts whose data is gone, or has never had a write: pure functions of what was seen. The member
 * list goes with the data, and the settings of a cluster's first master name only itself. So such a
 * host says nothing about quorum, or about other masters.
 */
record LostData(MemberRoster roster) {

  /** {@return whether the SDK knows of one master only} */
  boolean isAlone() {
    return roster.looks().size() == 1 && roster.listed().size() == 1;
  }

  /**
   * {@return whether each host that answers has lost its data} A majority of several members that
   * only waits for its start may be a new cluster.
   */
  boolean isEverywhere() {
    return (isAlone() || roster.soundVoters().size() < roster.needed())
        && !answering().isEmpty()
        && answering().stream().allMatch(LostData::hasLostData);
  }

  boolean isOfLoneHost() {
    return isAlone() && isEverywhere();
  }

  private List<MemberObservation> answering() {
    return roster.those(look -> look.host() == MemberHealth.Host.ANSWERS);
  }

  private static boolean hasLostData(MemberObservation look) {
    return look.history().filter(MemberHistory::isBlank).isPresent()
        || (look.data() == MemberHealth.Data.NONE
            && look.process() != ProcessState.NOT_INSTALLED
            && !look.mayHideData());
  }

  String summary() {
    List<MemberObservation> hosts = answering();
    return "%s %s%s.%s"
        .formatted(
            words(hosts),
            hosts.size() == 1 ? "has lost its data" : "have lost their data",
            hosts.stream().anyMatch(look -> look.history().isPresent())
                ? ": what etcd has there now has never had a write"
                : "",
            isAlone()
                ? " The member list went with it, so the SDK cannot tell whether other masters still serve."
                : "");
  }

  /** {@return the question that comes before any advice for a lone host} */
  static String askForMaster(MemberObservation lone) {
    return "If %s was not the only master, change nothing here, and run 'recover diagnose HOST' with another master: it may have all data."
        .formatted(lone.name());
  }
}
