package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.internal.shared.ShortList;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Whether a restore may be rolled back: a pure function of what the restored cluster shows. */
final class RollbackRules {
  /** The keys that every control plane writes all the time, and nobody misses. */
  private static final List<String> PASSING =
      List.of("leases", "events", "masterleases", "peerserverleases");

  /** Each API server enters itself into the service "kubernetes" when it starts. */
  private static final Pattern API_SERVERS =
      Pattern.compile("/[^/]+/(endpointslices|services/endpoints)/default/kubernetes");

  private static final String OWN = "io.clusterrecovery/";
  private static final int MOST_SHOWN = 5;

  private RollbackRules() {}

  /**
   * The state of the restored cluster.
   *
   * @param members its members
   * @param written the keys written since it was verified
   */
  record Seen(List<EtcdMember> members, Set<String> written) {}

  static List<Refusal> refusals(Seen seen) {
    List<Refusal> refusals = new ArrayList<>();
    if (seen.members().size() > 1) {
      refusals.add(
          new Refusal(
              Code.ROLLBACK_WOULD_LOSE,
              "The survivor is no longer alone: its cluster now has the members %s."
                  .formatted(MemberName.labels(seen.members())),
              "Keep that cluster. The old data stays on the host."));
    }
    List<String> kept = seen.written().stream().filter(key -> !isPassing(key)).sorted().toList();
    if (!kept.isEmpty()) {
      refusals.add(
          new Refusal(
              Code.ROLLBACK_WOULD_LOSE,
              "Clients have written to the restored cluster: %s."
                  .formatted(ShortList.of(kept, MOST_SHOWN)),
              "Keep the restored cluster. The old data stays on the host."));
    }
    return refusals;
  }

  /** Kubernetes has its objects at /PREFIX/KIND/…, and a key of its own for compaction. */
  static boolean isPassing(String key) {
    String[] parts = key.split("/", 4);
    return key.startsWith(OWN)
        || key.equals("compact_rev_key")
        || API_SERVERS.matcher(key).matches()
        || (parts.length == 4 && parts[0].isEmpty() && PASSING.contains(parts[2]));
  }
}
