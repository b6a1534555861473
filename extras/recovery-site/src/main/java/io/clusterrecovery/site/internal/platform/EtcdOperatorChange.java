package io.clusterrecovery.site.internal.platform;

import static java.util.stream.Collectors.joining;

import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Results;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.StepRef;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.plan.Goal;
import io.clusterrecovery.internal.shared.plan.SdkSteps;
import io.clusterrecovery.k8s.ControlPlane;
import io.clusterrecovery.k8s.EtcdSecrets;
import io.clusterrecovery.k8s.NodeRemover;
import io.clusterrecovery.site.FailedMaster;
import io.clusterrecovery.site.WaitLimit;
import io.clusterrecovery.site.internal.cluster.ApiLogin;
import io.clusterrecovery.site.internal.cluster.WaitLimits;
import io.clusterrecovery.site.internal.nodes.Approvers;
import io.clusterrecovery.site.internal.nodes.ReplacementMachines;
import io.clusterrecovery.site.internal.recovery.SiteFileTask;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The steps by which masters of OpenShift 4.12 or later change while etcd has quorum, as {@link
 * FailedMaster} lists them. etcd's operator adds each member.
 *
 * @param working the masters that stay as they are
 * @param failed the masters whose hosts are gone
 * @param resets for each master whose host joins again, the step that empties its member
 * @param fresh the new hosts that the caller has made
 * @param byMachines whether the Machine API makes new hosts instead
 */
public record EtcdOperatorChange(
    ApiClient client,
    EtcdCluster etcd,
    List<Master> working,
    List<Master> failed,
    Map<Master, RecoveryStep<?>> resets,
    List<Master> fresh,
    boolean byMachines,
    WaitLimits limits) {
  private static final String REMOVE = "remove the failed member";

  private static final String FORGET = "forget the failed node";
  private static final String REPLACE = "replace its Machine";
  private static final String APPROVE = "approve certificate requests";
  private static final String GROWTH_INTENT =
      "disable the quorum guard until the operator has added %s to etcd";
  private static final String AWAIT = "wait for the node";
  private static final String GROW = "grow etcd by its operator";

  /** {@return the runbook for a caller who knows when the masters failed} */
  public Runbook.Builder runbook(String name, Instant failedAt) {
    Runbook.Builder book = Runbook.named(name);
    book.step(REMOVE, new FailedMembers(etcd, failed));
    addRest(
        book,
        new Steps() {
          @Override
          public <R> StepRef<R> add(String title, Function<Instant, RecoveryStep<R>> step) {
            return book.step(title, step.apply(failedAt));
          }

          @Override
          public Instant failedAt(Results results) {
            return failedAt;
          }
        });
    return SdkSteps.mark(book);
  }

  /** {@return the runbook whose first step finds out when the masters failed} */
  Runbook.Builder runbook(String name, HistoryCheck histories, ApiLogin login) {
    Runbook.Builder book = Runbook.named(name);
    FailureTime time = new FailureTime(client, names(failed), !fresh.isEmpty());
    StepRef<Instant> start =
        book.step(
            failed.isEmpty() ? "check the cluster" : REMOVE,
            new EtcdOperatorChangeStart(
                new FailedMembers(etcd, failed),
                time,
                fresh,
                at -> laterSteps(at, histories),
                at ->
                    fresh.isEmpty()
                        ? List.of(login.check())
                        : List.of(login.check(), approver(fresh, at)),
                tasks()));
    addRest(
        book,
        new Steps() {
          @Override
          public <R> StepRef<R> add(String title, Function<Instant, RecoveryStep<R>> step) {
            return book.step(title, results -> step.apply(failedAt(results)));
          }

          @Override
          public Instant failedAt(Results results) {
            return results.get(start);
          }
        });
    return SdkSteps.mark(book);
  }

  /** Adds steps that tell old objects from new ones by the time of the failure. */
  private interface Steps {
    <R> StepRef<R> add(String title, Function<Instant, RecoveryStep<R>> step);

    Instant failedAt(Results results);
  }

  private void addRest(Runbook.Builder book, Steps steps) {
    if (!failed.isEmpty()) {
      steps.add(FORGET, this::nodeRemoval);
      book.describe(FORGET, "delete the node " + joined(failed));
    }
    for (Master master : failed) {
      String title =
          failed.size() == 1
              ? "delete its etcd certificates"
              : "delete the etcd certificates of " + master.name();
      steps.add(title, at -> EtcdSecrets.of(client, master.name(), at));
      book.describe(title, "delete the secrets of %s in openshift-etcd".formatted(master.name()));
    }
    resets.forEach((master, reset) -> book.step("empty the member of " + master.name(), reset));
    if (byMachines) {
      StepRef<List<Master>> made = steps.add(REPLACE, this::machines);

      book.step(AWAIT, results -> nodes(results.get(made), steps.failedAt(results)));
      book.step(
          GROW,
          results ->
              Goal.NEW_VOTERS.statedBy(lastStep(results.get(made), steps.failedAt(results))));
      book.describe(
              REPLACE,
              "delete the Machine of %s, get a new one, and approve its certificate requests"
                  .formatted(joined(failed)))
          .describe(AWAIT, "wait until the new node is Ready")
          .describe(GROW, GROWTH_INTENT.formatted("the new master"));
      return;
    }
    if (!fresh.isEmpty()) {
      steps.add(APPROVE, at -> approver(fresh, at));
      steps.add(AWAIT, at -> nodes(fresh, at));
      book.describe(APPROVE, "approve the requests of %s, and no others".formatted(joined(fresh)))
          .describe(AWAIT, "wait until %s is Ready".formatted(joined(fresh)));
    }
    steps.add(GROW, at -> Goal.NEW_VOTERS.statedBy(lastStep(fresh, at)));
    book.describe(GROW, GROWTH_INTENT.formatted(fresh.isEmpty() ? "each master" : joined(fresh)));
  }

  /**
   * {@return the check, and the later steps whose refusals can be known before the first change}
   */
  private List<RecoveryStep<?>> laterSteps(Instant at, HistoryCheck histories) {
    List<RecoveryStep<?>> steps = new ArrayList<>(List.of(histories));
    if (!failed.isEmpty()) {
      steps.add(nodeRemoval(at));
    }
    if (byMachines) {
      steps.add(machines(at));
    }
    steps.add(growth(fresh, at));
    return steps;
  }

  /** The Machine API registers its hosts with the load balancers, and leaves terminated ones. */
  private List<String> tasks() {
    List<String> moved =
        names(
            fresh.stream()
                .filter(master ->
                    failed.stream().noneMatch(old -> MasterIdentity.isSameHost(old, master)))
                .toList());
    List<String> tasks = new ArrayList<>();
    if (!moved.isEmpty()) {
      tasks.add(
          "Add %s to the API's load balancers, and take the lost masters out of them."
              .formatted(String.join(", ", moved)));
    } else if (byMachines && !failed.isEmpty()) {
      tasks.add(
          "Take %s out of each load balancer that still lists it, also for port 22623."
              .formatted(String.join(", ", failed.stream().map(Master::address).toList())));
    }
    tasks.add(
        "etcd's operator may still restart the members, one after the other. Before you change another master, wait until 'oc get clusteroperator etcd' shows that it is not progressing.");
    return tasks;
  }

  private RecoveryStep<List<String>> nodeRemoval(Instant at) {
    return NodeRemover.of(client, names(failed), at);
  }

  private RecoveryStep<List<Master>> machines(Instant at) {
    return new ReplacementMachines(client, failed, staying(), limits)
        .replaced(at, made -> approver(made, at));
  }

  private SuccessorApproval approver(List<Master> masters, Instant at) {
    return new SuccessorApproval(new Approvers(client, limits), masters, names(failed), at);
  }

  private ControlPlane nodes(List<Master> masters, Instant at) {
    return limits
        .set(WaitLimit.NODES, ControlPlane.on(client), ControlPlane.Builder::limit)
        .nodes(names(masters))
        .heartbeatAfter(at)
        .build();
  }

  private RecoveryStep<Boolean> lastStep(List<Master> joining, Instant at) {
    return SiteFileTask.addTo(growth(joining, at), !Set.copyOf(joining).equals(Set.copyOf(failed)));
  }

  private RecoveryStep<Boolean> growth(List<Master> joining, Instant at) {
    String reason =
        "replaced-" + String.join("-", names(failed.isEmpty() ? working : failed)) + "-" + at;
    return new OpenShiftRollouts(client, etcd, reason, limits)
        .growthByItself(Stream.concat(staying().stream(), joining.stream()).toList())
        .map(members -> true);
  }

  private List<Master> staying() {
    return Stream.concat(working.stream(), resets.keySet().stream()).toList();
  }

  private static String joined(List<Master> masters) {
    return String.join(", ", names(masters));
  }

  private static List<String> names(List<Master> masters) {
    return masters.stream().map(Master::name).toList();
  }
}
