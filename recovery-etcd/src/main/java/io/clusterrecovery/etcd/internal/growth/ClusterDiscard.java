package io.clusterrecovery.etcd.internal.growth;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.history.DiscardRules;
import io.clusterrecovery.etcd.internal.history.Histories;
import io.clusterrecovery.etcd.internal.history.HistoryGuard;
import io.clusterrecovery.etcd.internal.history.HistoryRules;
import io.clusterrecovery.etcd.internal.history.HostHistory;
import io.clusterrecovery.etcd.internal.history.KnownHost;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.mounts.MountObserver;
import io.clusterrecovery.etcd.internal.mounts.MountRules;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.etcd.internal.platform.InventoryMethod;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.plan.Goal;
import io.clusterrecovery.internal.shared.plan.LossEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Sides;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Stops the control plane on the hosts of an unwanted cluster, and moves their data aside. It needs
 * no quorum, and changes no member list.
 *
 * <p>Beside a cluster that is kept, the hosts stay fenced until they join it. The hosts of an empty
 * cluster end stopped and without a fence, because their own data or a restore comes next.
 *
 * @param snapshot one of the real cluster, by which an empty one is recognized
 */
public record ClusterDiscard(
    HistoryGuard guard,
    Optional<InventoryMethod> builtIn,
    List<String> members,
    Optional<Path> snapshot)
    implements RecoveryStep<List<String>> {
  /** In the journal, with a member's name: whose data an attempt has begun to give up. */
  private static final String BEGUN = "discarding/";

  /** Likewise: the host on which an attempt has done all. */
  private static final String DONE = "discarded/";

  @Override
  public String operation() {
    return "discard a cluster";
  }

  /** The kept host is locked too, or two people could each discard the other's choice. */
  @Override
  public List<RemoteHost> hosts() {
    return guard.known().stream()
        .filter(one ->
            members.contains(one.member().orElseThrow()) || one.member().equals(guard.keep()))
        .map(KnownHost::host)
        .toList();
  }

  @Override
  public Prepared<List<String>> prepare(RunContext run) {
    return Goal.CLUSTER_DISCARDED.statedBy(prepareWork(run));
  }

  private Prepared<List<String>> prepareWork(RunContext run) {
    Plan.Builder plan = Plan.of(operation(), String.join(", ", members));
    List<KnownHost> named =
        guard.known().stream()
            .filter(one -> members.contains(one.member().orElseThrow()))
            .map(one ->
                new KnownHost(one.member(), KnownHost.Part.IS_EMPTIED, one.host(), one.etcd()))
            .toList();
    // The files come first, so that they cannot be ahead of the etcd that runs on them.
    List<SurvivorData> files =
        Concurrently.map(named, one -> SurvivorData.of(one.host(), method()));
    HistoryRules seen = guard.observe(named);
    DiscardRules rules = new DiscardRules(seen.histories(), readSnapshot());
    Predicate<MemberHistory> unwanted =
        guard.keep().isPresent()
            ? findRivals(seen, rules, guard.keep().get(), plan)
            : findEmpty(rules, named, files, plan);
    List<Consumer<RunContext>> acts = new ArrayList<>();
    for (int i = 0; i < named.size() && plan.build().refusals().isEmpty(); i++) {
      String name = named.get(i).member().orElseThrow();
      HostHistory answer =
          seen.hosts().stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
      acts.add(prepareHost(named.get(i).host(), answer, files.get(i), rules, unwanted, run, plan));
    }
    if (guard.keep().isEmpty() && plan.build().refusals().isEmpty()) {
      rules.show(members, plan);
    }
    return new Prepared<>(
        plan.build(),
        acting -> {
          seen.histories().stream()
              .filter(one -> members.contains(one.name()))
              .forEach(one -> acting.once(BEGUN + one.name(), () -> originOf(one)));
          acts.forEach(act -> act.accept(acting));
          return members;
        });
  }

  private Optional<Snapshot> readSnapshot() {
    Optional<Snapshot> saved =
        snapshot.filter(any -> guard.keep().isEmpty()).map(Snapshot::inspect);
    saved.ifPresent(Snapshot::release);
    return saved;
  }

  private Predicate<MemberHistory> findRivals(
      HistoryRules seen, DiscardRules rules, String keep, Plan.Builder plan) {
    Optional<MemberHistory> kept =
        seen.candidates().stream().filter(one -> one.name().equals(keep)).findFirst();
    if (kept.isEmpty()) {
      seen.hosts().stream()
          .filter(one -> one.name().equals(keep))
          .forEach(one -> one.failure().ifPresent(plan::refuse));
      plan.refuse(
          Code.MEMBER_UNKNOWN,
          "You keep the cluster of %s, but the SDK has found no data there.".formatted(keep),
          "'recover diagnose' shows which hosts have data.");
      return one -> false;
    }
    Plan compared = seen.decide(kept.get());
    plan.addAll(compared);
    if (LossEntry.in(compared).isEmpty()) {
      tellLoss(plan);
    }
    if (compared.refusals().isEmpty() && !compared.has(Sides.class)) {
      // A copy of a member's data, or one behind a fence, is no side in that comparison.
      rules.show(members, plan);
    }
    return one -> rules.isRivalOf(kept.get(), one, seen.candidates());
  }

  private Predicate<MemberHistory> findEmpty(
      DiscardRules rules, List<KnownHost> named, List<SurvivorData> files, Plan.Builder plan) {
    tellLoss(plan);
    plan.warn(
        "The control plane on %s stays stopped. A start or a reboot without the real data founds an empty cluster again."
            .formatted(MemberName.inWords(members)));
    return data -> {
      int at = named.stream().map(one -> one.member().orElseThrow()).toList().indexOf(data.name());
      return rules.mayDiscard(data, () -> isOffItsDisk(named.get(at).host(), files.get(at), data));
    };
  }

  /** The disk is either not mounted, or was mounted over the files that etcd has open. */
  private boolean isOffItsDisk(RemoteHost host, SurvivorData files, MemberHistory running) {
    return isOtherData(files, running)
        || guard
            .observer()
            .members()
            .directory(host)
            .filter(path ->
                !MountRules.findUnmounted(running.name(), MountObserver.at(host, path)).isEmpty())
            .isPresent();
  }

  private void tellLoss(Plan.Builder plan) {
    LossEntry.uncounted(
            "any writes that only the data on %s has".formatted(MemberName.inWords(members)))
        .addTo(plan);
  }

  private Consumer<RunContext> prepareHost(
      RemoteHost host,
      HostHistory answer,
      SurvivorData files,
      DiscardRules rules,
      Predicate<MemberHistory> unwanted,
      RunContext run,
      Plan.Builder plan) {
    Optional<String> begun = run.remembered(BEGUN + answer.name());
    Optional<MemberHistory> data = answer.history();
    boolean givenUp = data.filter(one -> unwanted.test(one) || isSameAs(begun, one)).isPresent();
    boolean finishing = begun.isPresent() && data.map(MemberHistory::isFenced).orElse(true);
    if (answer.failure().isPresent() || !(givenUp || finishing)) {
      plan.refuse(
          answer
              .failure()
              .or(() -> data.filter(any -> guard.keep().isEmpty()).flatMap(rules::refuseInUse))
              .orElseGet(() -> refuseWanted(answer)));
      return nothing -> {};
    }
    if (data.isEmpty()
        && guard.keep().isEmpty()
        && run.remembered(DONE + answer.name()).isPresent()) {
      return nothing -> {};
    }
    Consumer<RunContext> fence = method().prepareFence(host, run, plan);
    boolean moves = givenUp && !isOtherData(files, data.orElseThrow());
    if (data.isPresent() && !moves) {
      plan.warn(
          "The data directory on %s may have other data by now, as after a mount. That data stays in place."
              .formatted(labelOf(host)));
    }
    Actions move = moves ? prepareMove(host, data.orElseThrow(), run) : Actions.NONE;
    return fence
        .andThen(move.then(prepareLift(host).onlyIf(guard.keep().isEmpty())).addTo(plan))
        .andThen(acting -> acting.once(DONE + answer.name(), () -> "yes"));
  }

  /** Stopped data proves less than a running etcd. An empty cluster can have the real one's ids. */
  private boolean isSameAs(Optional<String> begun, MemberHistory data) {
    return begun.equals(Optional.of(originOf(data)))
        && (guard.keep().isPresent() || data.identity().isPresent());
  }

  private static String originOf(MemberHistory data) {
    return data.owner().map(ids -> ids.clusterId() + "/" + ids.memberId()).orElse("")
        + "/"
        + data.identity().map(ClusterIdentity::uid).orElse("");
  }

  /** An etcd keeps its open files when somebody mounts a disk over them. */
  private static boolean isOtherData(SurvivorData files, MemberHistory running) {
    return files.revision() > running.revision() || isOtherCluster(files, running);
  }

  private static boolean isOtherCluster(SurvivorData files, MemberHistory planned) {
    return Histories.areOtherClusters(files.identity(), planned.identity());
  }

  private Refusal refuseWanted(HostHistory answer) {
    return new Refusal(
        Code.TWO_CLUSTERS,
        answer.history().isEmpty()
            ? "%s has no readable data of etcd.".formatted(answer.name())
            : "Nothing shows that the data on %s is of %s."
                .formatted(
                    answer.name(),
                    guard
                        .keep()
                        .map("another cluster than that on "::concat)
                        .orElse("an empty cluster")),
        "Check the names. 'recover diagnose' prints the command for each cluster that you can keep.");
  }

  private Actions prepareMove(RemoteHost host, MemberHistory planned, RunContext run) {
    String directory =
        guard
            .observer()
            .members()
            .directoryOrJoins(host, List.of())
            .orElseThrow(() ->
                Refusals.refused(
                    Code.ETCD_CONFIG_UNSUPPORTED,
                    "etcd's settings on %s name no data directory.".formatted(labelOf(host)),
                    "Put etcd's unit or manifest back, then plan again."));
    String folder = RunFolder.of(run.runId());
    RestorePaths paths =
        RestorePaths.of(
            directory,
            folder,
            HostFacts.of(host, directory, "localhost", folder).runFolderOnSameDevice());
    return Actions.of(
        Change.of(
                "discard/move-aside@" + host.name(),
                "move etcd's data aside",
                host.name(),
                directory + "/member",
                paths.shown().learnerData() + "-1")
            .withoutUndo(),
        acting -> {
          if (isOtherCluster(SurvivorData.in(host, () -> Optional.of(directory)), planned)) {
            throw acting.failure(
                Code.PLAN_DRIFTED,
                "%s has another cluster's data than the plan has seen.".formatted(labelOf(host)),
                "Resume the run, which compares the data again.",
                null);
          }
          runChecked(
              host, "moving etcd's data aside", DataDirectoryScripts.moveLearnerAside(paths));
        });
  }

  private Actions prepareLift(RemoteHost host) {
    return Actions.of(
        Change.of(
            "discard/unfence@" + host.name(),
            "lift the fence without a start",
            host.name(),
            "kept from starting",
            "stopped"),
        acting -> {
          if (builtIn.isPresent()) {
            builtIn
                .get()
                .on(builtIn.get().read(host))
                .runtimes()
                .read(host, RunFolder.of(acting.runId()))
                .unfenceStopped(acting);
          } else {
            // The plan has this as one change, so the method's own changes stay out of the journal.
            RunContext quiet = RunContext.builder().listener(EventListener.NONE).build();
            method().prepareUnfence(host, quiet, Plan.of("unfence", host.name())).accept(quiet);
          }
        });
  }

  private RestoreMethod method() {
    return guard.observer().members().method();
  }

  @Override
  public String toString() {
    return operation() + ": " + members;
  }
}
