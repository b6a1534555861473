package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.etcd.EtcdMember;
import java.util.List;

/**
 * The facts in the result of a restore beyond its components.
 *
 * @param sourceRevision the revision of the restored data before any bump; 0 if it is not known
 * @param formerMembers the members that the restore has left out
 * @param stillRunning those of them that have tried to connect
 */
public record RestoreFacts(
    long sourceRevision, List<EtcdMember> formerMembers, List<EtcdMember> stillRunning) {
  public static final RestoreFacts UNKNOWN = new RestoreFacts(0, List.of(), List.of());

  public RestoreFacts {
    formerMembers = List.copyOf(formerMembers);
    stillRunning = List.copyOf(stillRunning);
  }
}
