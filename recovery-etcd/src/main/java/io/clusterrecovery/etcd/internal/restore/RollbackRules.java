package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.internal.shared.text.ShortList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Whether a restore may be rolled back: a pure function of what the restored cluster shows. */
final class RollbackRules {
  /**
   * The keys that every control plane writes all the time, and nobody misses: leases, events, and
   * the service "kubernetes", into which each API server enters itself when it starts. The first
   * group is the prefix.
   */
  private static final Pattern PASSING =
      Pattern.compile(
          "(/[^/]+)/((leases|events|masterleases|peerserverleases)/.*"
              + "|(endpointslices|services/endpoints)/default/kubernetes)");

  private static final String OWN = "io.clusterrecovery/";
  private static final int MOST_SHOWN = 5;

  private RollbackRules() {}

  /**
   * The state of the restored cluster.
   *
   * @param members its members
   * @param written the keys written since the restore
   * @param kubernetes those of their {@link #prefixesOf prefixes} below which Kubernetes has its
   *     objects
   */
  record Seen(List<EtcdMember> members, Set<String> written, Set<String> kubernetes) {}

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
    List<String> kept =
        seen.written().stream().filter(key -> !isPassing(key, seen.kubernetes())).sorted().toList();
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

  /** {@return the prefixes of the keys that would pass if they were Kubernetes'} */
  static Set<String> prefixesOf(Set<String> written) {
    return written.stream().flatMap(key -> prefixOf(key).stream()).collect(Collectors.toSet());
  }

  /** {@return the key that each Kubernetes cluster has below its prefix, also an encrypted one} */
  static String markOfKubernetes(String prefix) {
    return prefix + "/namespaces/kube-system";
  }

  /**
   * Another application may call its own keys events. The API server has one key for compaction.
   */
  static boolean isPassing(String key, Set<String> kubernetes) {
    return key.startsWith(OWN)
        || key.equals("compact_rev_key")
        || prefixOf(key).filter(kubernetes::contains).isPresent();
  }

  private static Optional<String> prefixOf(String key) {
    Matcher passing = PASSING.matcher(key);
    return passing.matches() ? Optional.of(passing.group(1)) : Optional.empty();
  }
}
