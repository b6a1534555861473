package io.clusterrecovery.etcd.internal.platform.systemd;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.OwnDataOrder;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.PeerNameRules;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.RunFolder;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.etcd.internal.mounts.DataFate;
import io.clusterrecovery.etcd.internal.mounts.DataMounts;
import io.clusterrecovery.etcd.internal.platform.DataSwap;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster;
import io.clusterrecovery.etcd.internal.platform.RestorePrerequisites;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes a survivor whose etcd systemd runs a cluster of one, by its own data.
 *
 * <p>Only a copy is ever started with {@code --force-new-cluster}, beside the old data, and takes
 * its place when it is a cluster of one. So a crash or a reboot leaves either the old data or the
 * new, and none that is forced once more after it has grown.
 */
public final class SystemdOwnData implements Restoration {
  private final OwnDataOrder order;
  private final RemoteHost host;
  private final EtcdUnit seen;
  private final EtcdProgram program;
  private final DatabaseQuota quota;
  private final RestorePaths paths;
  private final DataSwap swap;

  private SystemdOwnData(
      OwnDataOrder order, EtcdUnit seen, EtcdProgram program, RestorePaths paths, DataSwap swap) {
    this.order = order;
    this.host = order.host();
    this.seen = seen;
    this.program = program;
    this.quota = quotaOf(order.host(), seen);
    this.paths = paths;
    this.swap = swap;
  }

  /** Empty if the unit itself is refused: then its data is not known. */
  public static Optional<Restoration> prepare(
      String unit, OwnDataOrder order, RunContext run, Plan.Builder plan) {
    RemoteHost host = order.host();
    EtcdUnit seen = EtcdUnit.of(host, unit);
    List<Refusal> refusals = EtcdUnitRules.refusals(host.name(), seen, order.memberName());
    refusals.forEach(plan::refuse);
    if (!refusals.isEmpty()) {
      return Optional.empty();
    }
    String dataDir = seen.dataDirectory().orElseThrow();
    String runFolder = RunFolder.of(run.runId());
    HostFacts facts = HostFacts.of(host, dataDir, Urls.host(order.peerUrl()), runFolder);
    PeerNameRules.refusals(host.name(), facts, order.peerUrl()).forEach(plan::refuse);
    PeerNameRules.listenRefusals(host.name(), facts, seen.settings().listenUrls())
        .forEach(plan::refuse);
    DataMounts.judge(host, dataDir, DataFate.MOVED, plan);
    UnitFence.refusal(host, unit, run.runId()).ifPresent(plan::refuse);
    RestorePaths paths = RestorePaths.of(dataDir, runFolder, facts.runFolderOnSameDevice());
    SystemdOwnData restore =
        new SystemdOwnData(
            order, seen, EtcdProgram.of(host, seen), paths, new DataSwap(host, paths, facts));
    restore.describe(facts, plan);
    return Optional.of(restore);
  }

  /** A script that starts etcd may give it a quota that the unit does not show. */
  private static DatabaseQuota quotaOf(RemoteHost host, EtcdUnit unit) {
    return DatabaseQuota.ofFlag(unit.settings().value("quota-backend-bytes"))
        .filter(DatabaseQuota::set)
        .or(() -> DatabaseQuota.of(host))
        .orElse(DatabaseQuota.OF_ETCD);
  }

  private void describe(HostFacts facts, Plan.Builder plan) {
    plan.fact("data directory", paths.dataDir() + ", owner " + facts.owner());
    if (!inPlace()) {
      UnloadedEdit.refusal(host, seen).ifPresent(plan::refuse);
    }
    if (isToBeCopied()) {
      RestorePrerequisites.ownDataRefusals(host.name(), facts).forEach(plan::refuse);
      EtcdProgram.refusal(host, seen)
          .ifPresentOrElse(
              plan::refuse,
              () -> ForceNewCluster.judge(host.name(), program.version(), order.learners(), plan));
      program
          .version()
          .ifPresent(version -> plan.fact("etcd program", program.path() + ", " + version));
    }
    planned().forEach(plan::change);
  }

  private List<Change> planned() {
    List<Change> all = new ArrayList<>();
    if (!inPlace()) {
      all.addAll(order.gate().changes());
      all.add(stopping());
      if (isToBeCopied()) {
        all.addAll(List.of(copying(), forcing()));
      }
      all.addAll(swap.planned());
    }
    all.add(starting());
    return all;
  }

  private boolean isToBeCopied() {
    return !swap.isDone() && !swap.isHalfDone();
  }

  @Override
  public boolean inPlace() {
    return swap.isDone();
  }

  @Override
  public Optional<String> restoredDirectory() {
    return Optional.of(paths.dataDir());
  }

  @Override
  public boolean serving() {
    return seen.unit().activeState().equals("active");
  }

  @Override
  public void carryOut(RunContext run) {
    UnitStartBlock startBlock = new UnitStartBlock(host, seen.name());
    if (!inPlace()) {
      order.gate().pass(run, List.of(stopping()));
      run.change(stopping(), () -> startBlock.stop(paths, run));
      if (isToBeCopied()) {
        OwnDataCopy copy = new OwnDataCopy(host, paths, swap);
        run.change(copying(), () -> copy.make(run));
        run.change(forcing(), () -> copy.force(forcedUnit(), run));
      }
      swap.carryOut(run);
    }
    run.change(starting(), startBlock::start);
  }

  private String forcedUnit() {
    return ForcedEtcd.text(program.path(), paths.restored(), order.peerUrl(), seen, quota);
  }

  @Override
  public List<String> logged(List<String> phrases) {
    return SystemdRestore.logged(host, seen.name(), phrases);
  }

  @Override
  public String state() {
    return "%s; etcd is %s."
        .formatted(swap.whereDataIs(), SystemdUnit.of(host, seen.name()).activeState());
  }

  private Change stopping() {
    return change("stop", "stop " + seen.name(), "as it is", "stopped");
  }

  private Change copying() {
    return change("copy", "copy the data", paths.dataDir() + "/member", paths.shown().restored());
  }

  private Change forcing() {
    return change(
        "force",
        "start a separate etcd on the copy, with --force-new-cluster",
        "members without quorum",
        "one member");
  }

  private Change starting() {
    return change("start", "start " + seen.name(), "stopped", "a cluster of one");
  }

  private Change change(String id, String what, String from, String to) {
    return Change.of("restore/" + id + "@" + host.name(), what, host.name(), from, to);
  }
}
