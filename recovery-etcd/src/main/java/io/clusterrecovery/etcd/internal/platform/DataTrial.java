package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod.OldCluster;
import io.clusterrecovery.etcd.internal.history.Histories;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Lets the host's own etcd judge new data before it takes the place of the old.
 *
 * @param old the cluster whose id the data must have, and whose members it must know as removed
 * @param revision the revision that it must have at least
 * @param kubernetes the cluster that it must hold, if that is known
 */
record DataTrial(OldCluster old, URI peerUrl, long revision, Optional<ClusterIdentity> kubernetes) {
  /**
   * Starts etcd on the data, and throws unless that is what was wanted.
   *
   * @param next what a person can do then
   * @return the revision of the data
   */
  long pass(IsolatedEtcd etcd, String directory, boolean forced, String next, RunContext run) {
    CommandResult ran = etcd.serve(directory, forced, run);
    String fault;
    try {
      if (!ran.succeeded() || ran.out().isBlank()) {
        throw new IOException("etcd has ended before it served: " + lastWords(ran));
      }
      HostDatabase left = HostDatabase.read(etcd.host(), directory);
      Optional<String> found = findFault(ran.out(), left);
      if (found.isEmpty()) {
        return left.revision();
      }
      fault = found.get();
    } catch (IOException e) {
      fault = FailureText.of(e);
    }
    throw run.failure(
        Code.VERIFICATION_FAILED,
        "The restored data has failed its trial on %s: %s.".formatted(labelOf(etcd.host()), fault),
        next,
        null);
  }

  /** {@return why an isolated etcd has ended} Its script's status says nothing of that. */
  static String lastWords(CommandResult ran) {
    return ran.succeeded() && ran.err().isBlank()
        ? "it has logged no reason, as when it is killed for lack of memory"
        : ran.summary().replaceFirst("^exit status 0: ", "");
  }

  /**
   * {@return how the data differs from what was wanted}
   *
   * @param published the line in which etcd has named its cluster
   * @param left the database after that
   */
  Optional<String> findFault(String published, HostDatabase left) {
    List<EtcdMember> members = left.current();
    List<String> admitted =
        old.memberIds().stream().filter(id -> !left.stored().removed().contains(id)).toList();
    if (!Pattern.compile("(\"cluster-id\":\"|to cluster )" + old.id() + "\\b")
        .matcher(published)
        .find()) {
      return Optional.of("etcd does not show the cluster id " + old.id());
    }
    if (members.size() != 1 || !members.get(0).peerUrls().contains(peerUrl)) {
      return Optional.of("it should have one member at %s, but has %s".formatted(peerUrl, members));
    }
    if (!admitted.isEmpty()) {
      return Optional.of("it does not know the old members %s as removed".formatted(admitted));
    }
    if (left.revision() < revision) {
      return Optional.of("its revision is %s, and not %s".formatted(left.revision(), revision));
    }
    return Histories.areOtherClusters(kubernetes, left.identity())
        ? Optional.of("it has another Kubernetes cluster than its source")
        : Optional.empty();
  }
}
