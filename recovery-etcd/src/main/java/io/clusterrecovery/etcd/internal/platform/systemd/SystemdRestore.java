package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.Order;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.PeerNameRules;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.RunFolder;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.etcd.internal.mounts.DataFate;
import io.clusterrecovery.etcd.internal.mounts.DataMounts;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.etcd.internal.platform.SnapshotStaging;
import io.clusterrecovery.etcd.internal.platform.UploadedTool;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A restore on a host where systemd runs etcd. */
public final class SystemdRestore implements Restoration {

  private final String unit;
  private final Order order;
  private final SnapshotStaging aside;
  private final RemoteHost host;
  private final RestorePaths paths;
  private final HostFacts facts;
  private final boolean serving;

  private SystemdRestore(
      EtcdUnit seen, Order order, RestorePaths paths, HostFacts facts, SnapshotStaging aside) {
    this.unit = seen.name();
    this.serving = seen.unit().activeState().equals("active");
    this.order = order;
    this.aside = aside;
    this.host = order.host();
    this.paths = paths;
    this.facts = facts;
  }

  public static Restoration prepare(
      String unit, Order order, Optional<Path> tool, RunContext run, Plan.Builder plan) {
    RemoteHost host = order.host();
    EtcdUnit seen = EtcdUnit.of(host, unit);
    EtcdUnitRules.refusals(host.name(), seen, order.memberName()).forEach(plan::refuse);
    String dataDir = seen.dataDirectory().orElse("/nonexistent");
    String runFolder = RunFolder.of(run.runId());
    HostFacts facts = HostFacts.of(host, dataDir, Urls.host(order.peerUrl()), runFolder);
    PeerNameRules.refusals(host.name(), facts, order.peerUrl()).forEach(plan::refuse);
    PeerNameRules.listenRefusals(host.name(), facts, seen.settings().listenUrls())
        .forEach(plan::refuse);
    RestorePaths paths = RestorePaths.of(dataDir, runFolder, facts.runFolderOnSameDevice());
    SnapshotStaging aside =
        new SnapshotStaging(
            order, paths, facts, tool.map(file -> new UploadedTool(file, paths.tool())));
    aside.refusals().forEach(plan::refuse);
    DataMounts.judge(host, dataDir, DataFate.MOVED, plan);
    UnitFence.refusal(host, unit, run.runId()).ifPresent(plan::refuse);
    EtcdProgram.refusal(host, seen).ifPresent(plan::refuse);
    if (!aside.inPlace()) {
      UnloadedEdit.refusal(host, seen).ifPresent(plan::refuse);
    }
    SystemdRestore restore = new SystemdRestore(seen, order, paths, facts, aside);
    restore.describe(plan);
    return restore;
  }

  private void describe(Plan.Builder plan) {
    plan.fact("data directory", paths.dataDir() + ", owner " + facts.owner());
    aside.describe(plan);
    aside.planned(List.of(stopping()), starting()).forEach(plan::change);
  }

  @Override
  public boolean inPlace() {
    return aside.inPlace();
  }

  @Override
  public boolean raisesRevisions() {
    return aside.raisesRevisions();
  }

  @Override
  public Optional<String> restoredDirectory() {
    return Optional.of(paths.dataDir());
  }

  @Override
  public boolean serving() {
    return serving;
  }

  @Override
  public void carryOut(RunContext run) {
    UnitStartBlock startBlock = new UnitStartBlock(host, unit);
    if (!inPlace()) {
      aside.restore(run);
      order.gate().pass(run, List.of(stopping()));
      run.change(stopping(), () -> startBlock.stop(paths, run));
      aside.moveIn(run);
    }
    run.change(
        starting(),
        () -> {
          if (host.read(UnitFence.dropIn(unit)).isPresent()) {
            UnitFence.lift(host, unit);
          }
          startBlock.start();
        });
  }

  @Override
  public List<String> logged(List<String> phrases) {
    return logged(host, unit, phrases);
  }

  static List<String> logged(RemoteHost host, String unit, List<String> phrases) {
    String lines = String.join("\n", phrases);
    return runScript(host, "reading etcd's log", DataDirectoryScripts.LOGGED, unit, lines)
        .out()
        .lines()
        .toList();
  }

  @Override
  public String state() {
    return "%s; etcd is %s."
        .formatted(aside.whereDataIs(), SystemdUnit.of(host, unit).activeState());
  }

  private Change stopping() {
    return change("stop", "stop " + unit, "as it is", "stopped");
  }

  private Change starting() {
    return change("start", "start " + unit, "stopped", "a cluster of one");
  }

  private Change change(String id, String what, String from, String to) {
    return Change.of("restore/" + id + "@" + host.name(), what, host.name(), from, to);
  }
}
