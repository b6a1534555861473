package io.clusterrecovery.drill.faults;

import static io.clusterrecovery.drill.faults.PairFault.BOTH;
import static io.clusterrecovery.drill.faults.PairFault.FIRST;
import static io.clusterrecovery.drill.faults.PairFault.SECOND;
import static io.clusterrecovery.drill.faults.PairFault.otherThan;

import io.clusterrecovery.drill.faults.PairFault.Action;
import io.clusterrecovery.drill.faults.PairFault.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An operator's manual work on two masters. Each deviation of each step is a fault.
 *
 * @param premise the situation before the first step
 * @param warmUp starts the cluster, for the deviations that need a running one
 */
record Procedure(
    String name, boolean touchesData, List<Run> premise, List<Run> warmUp, List<Step> steps) {
  static final String SPLIT =
      "(two|2|different|separate|another|founded a new|own) clusters?\\b|different data|cluster id";
  static final String NO_DATA =
      "(no|without|lost its) data|data( directory)? is (missing|empty|gone)";

  private static final String STALE = "cache|stale|ahead of etcd|before the restore";
  private static final String NO_MEMBER =
      "(was|been|is) removed|(not|never|no longer) list|no member";
  private static final String CONTROL_PLANE =
      "kube-apiserver kube-controller-manager kube-scheduler";
  private static final List<String> CERTIFICATES =
      List.of(
          "etcd/server.crt",
          "etcd/peer.crt",
          "apiserver.crt",
          "apiserver-etcd-client.crt",
          "controller-manager.conf",
          "scheduler.conf");
  private static final List<Run> SERVING =
      List.of(
          new Run(BOTH, "start"),
          new Run(BOTH, "await-api"),
          new Run(List.of(FIRST), "await-leader kube-controller-manager"));

  /**
   * One step as it is written.
   *
   * @param line the step of {@code pair.sh}, with its arguments
   * @param clue matches the states that a deviation leaves; no screen can know the step itself
   * @param endsProcesses whether a deviation leaves processes from before the procedure
   */
  record Step(String name, List<String> hosts, String line, String clue, boolean endsProcesses) {
    Step(String name, List<String> hosts, String line, String clue) {
      this(name, hosts, line, clue, false);
    }

    Step endingProcesses() {
      return new Step(name, hosts, line, clue, true);
    }
  }

  /** {@return the faults of all procedures, and each procedure as it is written} */
  static List<PairFault> deriveAll() {
    return Stream.of(restore(), renewal(), replacement())
        .flatMap(each -> each.derive().stream())
        .toList();
  }

  /** An older snapshot lies where the right one is copied to. */
  private static Procedure restore() {
    return new Procedure(
        "restore",
        true,
        List.of(new Run(BOTH, "copy-snapshot older")),
        SERVING,
        List.of(
            new Step(
                "copy-snapshot", BOTH, "copy-snapshot newer", SPLIT + "|corrupt|revisions differ"),
            new Step("stop-control-plane", BOTH, "stop-pods " + CONTROL_PLANE, STALE)
                .endingProcesses(),
            new Step("stop-etcd", BOTH, "stop-pods etcd", SPLIT).endingProcesses(),
            new Step("move-data", BOTH, "move-data", SPLIT),
            new Step("name-members", BOTH, "name-members", SPLIT + "|peer URL|localhost:2380"),
            new Step("restore", BOTH, "restore", SPLIT + "|" + NO_DATA),
            new Step("start-etcd", BOTH, "start-pods etcd", missingManifest("etcd")),
            new Step(
                "start-control-plane",
                BOTH,
                "start-pods " + CONTROL_PLANE,
                missingManifest("apiserver|API server")),
            new Step("restart-kubelet", BOTH, "start", "kubelet").endingProcesses()));
  }

  private static Procedure renewal() {
    List<Step> steps = new ArrayList<>();
    for (String file : CERTIFICATES) {
      String name = file.replace(".crt", "").replace('/', '-');
      steps.add(new Step(name, BOTH, "renew " + name, allOf(Pattern.quote(file), "expire")));
    }
    steps.add(
        new Step("restart", BOTH, "restart", "expire|old certificate|Unauthorized")
            .endingProcesses());
    return new Procedure(
        "renewal",
        false,
        List.of(new Run(BOTH, "expire " + String.join(" ", CERTIFICATES))),
        List.of(new Run(BOTH, "start"), new Run(BOTH, "await-process kube-scheduler")),
        steps);
  }

  /** It replaces the member of the first master, whose manifest would found a cluster. */
  private static Procedure replacement() {
    List<String> replaced = List.of(FIRST);
    String outside = String.join("|", NO_MEMBER, NO_DATA, SPLIT);
    return new Procedure(
        "replacement",
        true,
        SERVING,
        List.of(),
        List.of(
            new Step("remove-member", replaced, "remove-member", outside),
            new Step("stop", replaced, "stop", outside + "|kubelet"),
            new Step("move-data", replaced, "move-data", outside + "|never started"),
            new Step("add-member", List.of(SECOND), "add-other", NO_MEMBER),
            new Step("set-cluster", replaced, "set-cluster", SPLIT + "|initial-cluster"),
            new Step("start", replaced, "start", "kubelet|never started")));
  }

  private static String missingManifest(String component) {
    return allOf(component, "manifest", FaultCatalog.MISSING + "|moved");
  }

  private static String allOf(String... clues) {
    return Stream.of(clues)
        .map(clue -> "(?=.*(" + clue + "))")
        .collect(Collectors.joining("", "^", ""));
  }

  private List<PairFault> derive() {
    // The procedure as written is a control: it must be harmless, so no text matches its clue.
    List<PairFault> faults =
        new ArrayList<>(
            List.of(
                fault("as-written", actions(steps.get(0), steps.get(0).hosts()), BOTH, "(?!)")));
    for (Step step : steps) {
      faults.add(fault(step.name() + ":left-out", actions(step, List.of()), BOTH, step.clue()));
      for (String host : BOTH) {
        if (!step.hosts().equals(List.of(host))) {
          List<String> harmed = step.hosts().equals(BOTH) ? List.of(otherThan(host)) : BOTH;
          faults.add(
              fault(
                  step.name() + ":only-on-" + host,
                  actions(step, List.of(host)),
                  harmed,
                  step.clue()));
        }
      }
    }
    return faults;
  }

  private List<Action> actions(Step changed, List<String> hosts) {
    List<Action> actions = new ArrayList<>(premise);
    if (changed.endsProcesses()) {
      actions.addAll(warmUp);
    }
    boolean deviated = false;
    for (Step step : steps) {
      List<String> where = step.equals(changed) ? hosts : step.hosts();
      deviated |= !where.equals(step.hosts());
      if (!where.isEmpty()) {
        actions.add(new Run(where, step.line(), deviated));
      }
    }
    return actions;
  }

  private PairFault fault(String deviation, List<Action> actions, List<String> hosts, String clue) {
    return new PairFault(
        "by-hand", name, name + ":" + deviation, actions, hosts, clue, touchesData);
  }
}
