package io.clusterrecovery.site.internal.nodes;

import io.clusterrecovery.Link;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.internal.shared.text.Quoting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The verdict on the Nodes that are no described hosts: further masters, and workers. */
public record UndescribedNodes(
    List<Link> links, List<Cause> causes, List<String> notes, List<String> unproven) {
  public static final UndescribedNodes NONE =
      new UndescribedNodes(List.of(), List.of(), List.of(), List.of());

  private static final int FEW = 3;

  /**
   * Judges Nodes by whether each is Ready; a pure function.
   *
   * @param asked the host whose API server has listed them
   * @param stacked whether each master of this platform has a member
   * @param site the first argument of {@code recover}; empty if the join is an advice of its own
   * @param separate the masters whose etcd has answered as a member of another cluster
   */
  public static UndescribedNodes judge(
      String asked,
      Map<Master, Boolean> masters,
      Map<Master, Boolean> workers,
      boolean stacked,
      Optional<String> site,
      Set<Master> separate) {
    UndescribedNodes found =
        new UndescribedNodes(
            new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    masters.forEach((master, ready) -> {
      if (separate.contains(master)) {
        found.addSeparate(asked, master);
      } else {
        found.addMaster(asked, master, ready, stacked, site);
      }
    });
    List<String> down =
        workers.entrySet().stream()
            .filter(worker -> !worker.getValue())
            .map(worker -> worker.getKey().name())
            .toList();
    String words =
        "Workers that are not Ready: %s of %s (%s%s)."
            .formatted(
                down.size(),
                workers.size(),
                String.join(", ", down.subList(0, Math.min(FEW, down.size()))),
                down.size() > FEW ? ", …" : "");
    boolean none = down.size() > 1 && down.size() == workers.size();
    if (none || (down.size() >= FEW && down.size() * 2 > workers.size())) {
      found.causes.add(
          cause(
              asked,
              words,
              "Most workers are not Ready, and the controllers can evict their pods after five minutes. Check that they reach the cluster's endpoint, look for pending requests with 'kubectl get csr', and read one kubelet's log."));
    } else if (!down.isEmpty()) {
      found.notes.add(words);
    }
    return found;
  }

  public static UndescribedNodes unknown(String asked, RecoveryException why) {
    return new UndescribedNodes(
        List.of(),
        List.of(
            cause(
                asked,
                "The SDK cannot tell whether Kubernetes has further masters. " + why.found(),
                why.next())),
        List.of(),
        List.of());
  }

  /** {@return the findings} Of workers that fail, the SDK knows only where to look. */
  public List<Finding> find() {
    return causes.stream()
        .flatMap(cause -> {
          boolean ofMaster = links.stream().anyMatch(link -> link.host().equals(cause.host()));
          return KubernetesCauses.find(ofMaster ? Rank.CURE : Rank.NO_CURE, List.of(cause))
              .stream();
        })
        .toList();
  }

  private void addSeparate(String asked, Master master) {
    causes.add(
        new Cause(
            Cause.Kind.MEMBERS_DIFFER,
            master.name(),
            "Kubernetes has this master, and its etcd answers with a member list without %s."
                .formatted(asked),
            "Write a site file with 'recover init %s -o FILE', add the line '%s: %s' under 'masters', and diagnose with that file. The SDK then shows both clusters, and how to keep either."
                .formatted(Quoting.ifNeeded(asked), master.name(), master.address()),
            List.of()));
  }

  private void addMaster(
      String asked, Master master, boolean ready, boolean stacked, Optional<String> site) {
    String name = master.name();
    if (ready && !stacked) {
      unproven.add("the master %s works (the description lacks it)".formatted(name));
      notes.add(
          "The master %s is Ready. To prove its components too, add it to a site file."
              .formatted(name));
      return;
    }
    String evidence =
        "Kubernetes has this master%s. Its Node is %s. The SDK has not looked at that host."
            .formatted(
                stacked
                    ? ", and etcd on " + asked + " has no member for it"
                    : ", and the description lacks it",
                ready ? "Ready" : "not Ready");
    links.add(
        ready
            ? Link.of(name, Part.ETCD, State.UNKNOWN, evidence)
            : Link.of(name, Part.NODE, State.NOT_READY, evidence));
    String way =
        stacked && !ready
            ? "Look with 'recover diagnose %s' whether it runs a cluster of its own."
                    .formatted(Quoting.ifNeeded(master.address()))
                + site.map(source ->
                        " If %s was reset or installed again, let it join with 'recover add %s --new %s=%s'."
                            .formatted(name, Quoting.ifNeeded(source), name, master.address()))
                    .orElse("")
            : "Add %s to a site file, so that the diagnosis looks at it.".formatted(name);
    causes.add(
        cause(
            name,
            evidence,
            way
                + " If it is gone for good, delete its Node with 'kubectl delete node %s'."
                    .formatted(name)));
  }

  private static Cause cause(String host, String evidence, String cure) {
    return new Cause(Cause.Kind.BROKEN_LINK, host, evidence, cure, List.of());
  }
}
