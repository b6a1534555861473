package io.clusterrecovery.etcd.internal.growth;

import io.clusterrecovery.Code;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import java.util.List;

/**
 * The healthy voters on which the decision to add or remove a member has counted. If somebody
 * forces a new cluster on one of them meanwhile, it answers under the same ids, and would take the
 * change alone. Only its member list tells.
 */
record CountedVoters(List<EtcdMember> voters) {
  static CountedVoters of(List<VoterReport> reports) {
    return new CountedVoters(
        reports.stream().filter(VoterReport::isHealthy).map(VoterReport::voter).toList());
  }

  CountedVoters without(EtcdMember leaving) {
    return new CountedVoters(
        voters.stream().filter(voter -> !voter.id().equals(leaving.id())).toList());
  }

  /**
   * {@return the members that the endpoint lists} Fails if one of these voters is not among them.
   * The read comes first: without it, an endpoint that lags behind, or has lost its quorum, gives
   * the list as it was.
   */
  List<EtcdMember> readMembers(EtcdClient client, RunContext run) {
    client.linearizableRead();
    List<EtcdMember> members = client.members();
    List<String> ids = members.stream().map(EtcdMember::id).toList();
    List<EtcdMember> gone = voters.stream().filter(voter -> !ids.contains(voter.id())).toList();
    if (!gone.isEmpty()) {
      throw run.failure(
          Code.CONCURRENT_CHANGE,
          "etcd at %s no longer lists %s.".formatted(client.endpoint(), MemberName.labels(gone)),
          "Find out who else changes the members, or has forced a new cluster there. Then diagnose again.",
          null);
    }
    return members;
  }
}
