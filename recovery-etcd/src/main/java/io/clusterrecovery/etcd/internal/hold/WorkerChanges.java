package io.clusterrecovery.etcd.internal.hold;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.snapshot.StoredNodes;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.internal.shared.text.ShortList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The workers that have joined or left since a snapshot. Journals and the record of a hold store
 * it.
 *
 * @param folder the beginning of the Nodes' keys in etcd
 * @param revision the snapshot's revision
 * @param joined includes a worker whose Node was deleted and made again
 */
public record WorkerChanges(String folder, long revision, List<String> joined, List<String> left) {
  /** A kubelet registers only when it starts, and the host keeps the bridge of its old podCIDR. */
  public static final String REJOIN =
      "Reboot each, so that it registers again with a new pod network, and set its labels and taints again.";

  private static final int NAMED = 8;

  /**
   * Compares a snapshot's Nodes with today's; a pure function.
   *
   * @param now the revision that created each of today's Nodes, by key
   */
  public static WorkerChanges between(
      String folder, long revision, Map<String, StoredNodes.Node> then, Map<String, Long> now) {
    List<String> joined = new ArrayList<>();
    new TreeMap<>(now)
        .forEach((key, created) -> {
          String name = key.substring(folder.length());
          StoredNodes.Node old = then.get(name);
          if (old == null || old.created() != created) {
            joined.add(name);
          }
        });
    List<String> left =
        then.entrySet().stream()
            .filter(node -> !node.getValue().master() && !now.containsKey(folder + node.getKey()))
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    return new WorkerChanges(folder, revision, joined, left);
  }

  /** {@return the same, with only those of the joined and the departed workers that pass a test} */
  public WorkerChanges filter(Predicate<String> ofJoined, Predicate<String> ofLeft) {
    return new WorkerChanges(
        folder,
        revision,
        joined.stream().filter(ofJoined).toList(),
        left.stream().filter(ofLeft).toList());
  }

  /** Reads the result of {@link #toStored}. */
  public static WorkerChanges parse(String stored) {
    String[] lines = stored.split("\n", 4);
    return new WorkerChanges(lines[3], Long.parseLong(lines[0]), split(lines[1]), split(lines[2]));
  }

  private static List<String> split(String names) {
    return names.isEmpty() ? List.of() : List.of(names.split(" ", -1));
  }

  /** {@return the form for a journal} A Node's name has no blank. */
  public String toStored() {
    return String.join(
        "\n", Long.toString(revision), String.join(" ", joined), String.join(" ", left), folder);
  }

  public boolean hasAny() {
    return !joined.isEmpty() || !left.isEmpty();
  }

  /** {@return the sentences for a plan} */
  public String describe() {
    return String.join(
        " ",
        word(
            "Workers that joined after the snapshot lose their Nodes, and stop all pods: %s.",
            "Workers that have left get their Nodes back: %s."));
  }

  /**
   * {@return the workers whose Nodes nobody has corrected since the restore; all if etcd is silent}
   */
  WorkerChanges findUncorrected(EtcdCluster restored) {
    EtcdEndpoints etcd = EtcdEndpoints.of(restored);
    try (EtcdClient client = etcd.connect(etcd.first())) {
      return uncorrectedIn(client.ownKeysBelow(folder));
    } catch (EtcdCallException silent) {
      return this;
    }
  }

  WorkerChanges uncorrectedIn(Map<String, Long> now) {
    return filter(
        name -> now.getOrDefault(folder + name, 0L) <= revision,
        name -> now.getOrDefault(folder + name, Long.MAX_VALUE) <= revision);
  }

  public void leaveTasks(RunContext run) {
    run.remainsFor(
        TaskSubject.CHANGED_WORKERS.name(),
        word(
            "Bring back the workers that joined after the snapshot: %s. " + REJOIN,
            "Remove the Nodes of workers that are gone with 'kubectl delete node': %s."));
  }

  private List<String> word(String ofJoined, String ofLeft) {
    List<String> sentences = new ArrayList<>();
    if (!joined.isEmpty()) {
      sentences.add(ofJoined.formatted(ShortList.of(joined, NAMED)));
    }
    if (!left.isEmpty()) {
      sentences.add(ofLeft.formatted(ShortList.of(left, NAMED)));
    }
    return sentences;
  }
}
