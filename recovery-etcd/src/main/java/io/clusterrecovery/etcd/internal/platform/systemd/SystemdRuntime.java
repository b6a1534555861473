package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.etcd.internal.platform.RestoreSequence.change;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.caches.CacheHolder;
import io.clusterrecovery.etcd.internal.caches.CacheUndo;
import io.clusterrecovery.etcd.internal.components.StartTrial;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.SystemdStop;
import io.clusterrecovery.etcd.internal.host.UnitState;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.etcd.internal.platform.DataUndo;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime.Programs;
import io.clusterrecovery.etcd.internal.platform.FenceRecord;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster.Version;
import io.clusterrecovery.etcd.internal.setup.EtcdSettings;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.internal.shared.host.HostCommands;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * etcd as a unit of systemd.
 *
 * @param users the units that use etcd
 */
public record SystemdRuntime(
    RemoteHost host, HostInventory inventory, EtcdUnit unit, List<String> users, String runFolder)
    implements EtcdRuntime {
  public static SystemdRuntime read(
      RemoteHost host, String unit, List<String> users, String runFolder) {
    HostInventory inventory =
        HostInventory.read(host, HostInventory.Part.unit(unit), HostInventory.Part.PODS);
    return new SystemdRuntime(
        host, inventory, EtcdUnit.in(host, inventory, unit), users, runFolder);
  }

  @Override
  public boolean isInstalled() {
    return unit.exists();
  }

  @Override
  public List<Refusal> refusals(String memberName) {
    return EtcdUnitRules.refusals(labelOf(host), unit, memberName);
  }

  @Override
  public List<Refusal> startRefusals(boolean reloads) {
    return Stream.concat(
            EtcdProgram.refusal(host, unit).stream(),
            reloads
                ? UnloadedEdit.refusal(host, unit, part -> inventory.orRead(host, part)).stream()
                : Stream.empty())
        .toList();
  }

  @Override
  public StartTrial tryStart() {
    return StartTrial.ofUnit(host, inventory, name());
  }

  @Override
  public Optional<EtcdSettings> settings() {
    boolean known = unit.exists() && EtcdUnitRules.unreadable(labelOf(host), unit).isEmpty();
    return known ? Optional.of(unit.settings()) : Optional.empty();
  }

  @Override
  public Optional<String> dataDirectory() {
    return unit.dataDirectory();
  }

  @Override
  public Optional<Version> version() {
    return EtcdProgram.of(host, unit).version();
  }

  @Override
  public boolean isServing() {
    return unit.unit().activeState().equals("active");
  }

  @Override
  public String state() {
    return "etcd is " + UnitState.of(host, name()).activeState();
  }

  @Override
  public List<String> logged(List<String> phrases) {
    String lines = String.join("\n", phrases);
    return runScript(host, "reading etcd's log", DataDirectoryScripts.LOGGED, name(), lines)
        .out()
        .lines()
        .toList();
  }

  @Override
  public Downtime forRestore(RestorePaths paths) {
    return new Downtime(
        Actions.of(
            change(host, "stop", "stop " + name(), "as it is", "stopped"),
            run -> {
              HostCommands.runChecked(
                  host,
                  "recording the state of " + name(),
                  DataDirectoryScripts.noteUnit(name(), paths.unitState()));
              fenceEtcd(run);
            }),
        Actions.of(
            change(host, "start", "start " + name(), "stopped", "a cluster of one"),
            run -> unfenceAndStart()));
  }

  /**
   * A reboot would start a unit that is only stopped, and so would each restart of an API server.
   */
  private void fenceEtcd(RunContext run) {
    fenced().kill(name(), runFolder, run);
  }

  void unfenceAndStart() {
    UnitFence.start(host, name());
  }

  @Override
  public Downtime forUndo(DataUndo data, Plan.Builder plan) {

    Actions unblock = Actions.unplanned(run -> UnitFence.unblock(host, name()));
    Optional<String> fence = UnitFence.runFolder(host, name());
    boolean foreign = fence.filter(run -> !run.equals(runFolder)).isPresent();
    Change unfencing =
        data.change(
            "unfence",
            "let " + name() + " start again",
            "kept from starting",
            "as it was before the restore");
    if (!data.isRestored() && (unit.unit().running() || !data.ranBefore())) {
      Actions unfence = Actions.of(unfencing, run -> UnitFence.liftAndStart(host, name()));
      return new Downtime(
          Actions.NONE,
          unblock.then(unfence.onlyIf(fence.isPresent() && !foreign && isOnlyEtcdFenced(data))));
    }
    // No program has read data that was never in place, so none of them is a reason to refuse.
    Plan.Builder refusing = data.isRestored() ? plan : Plan.of("unused", name());
    List<CacheHolder> holders =
        new SystemdCaches(name(), users, host, runFolder)
            .holders(false, HostInventory.readPrograms(host), refusing);
    UnloadedEdit.refusal(host, unit).ifPresent(plan::refuse);
    Actions stop =
        Actions.of(
            data.change("stop", "stop " + name(), "a cluster of one", "stopped"),
            foreign ? run -> SystemdStop.andAwait(name(), host, run) : this::fenceEtcd);
    Actions start =
        data.wasStoppedEmpty()
            ? Actions.of(unfencing, run -> UnitFence.lift(host, name()))
            : Actions.of(
                data.change("start", "start " + name(), "stopped", "as it was before the restore"),
                run -> unfenceAndStart());
    return new CacheUndo(data, holders)
        .extend(new Downtime(stop.onlyIf(data.isRestored()), foreign ? unblock : start));
  }

  /** The rollback lifts the fence of a whole survivor together with those of the other masters. */
  private boolean isOnlyEtcdFenced(DataUndo data) {
    return data.wasStopped() && host.read(runFolder + FenceRecord.WHOLE_SURVIVOR).isEmpty();
  }

  @Override
  public Programs programs(RestorePaths paths) {
    EtcdProgram program = EtcdProgram.of(host, unit);
    return Programs.installed(
        program.version(), Optional.of(program.path()).filter(path -> !path.isEmpty()));
  }

  @Override
  public Actions fence(Plan.Builder plan) {
    SystemdFence.refusal(labelOf(host), unit).ifPresent(plan::refuse);
    return settings()
        .map(etcd -> pods().fence(etcd, runFolder, plan))
        .orElse(Actions.NONE)
        .then(fenced().fence(runFolder));
  }

  @Override
  public Actions unfence() {
    return fenced().lift().then(pods().unfence());
  }

  /** A client's unit can want etcd's, so the clients stay stopped too. */
  @Override
  public void unfenceStopped(RunContext run) {
    pods().lift();
    fenced().units().forEach(each -> UnitFence.lift(host, each));
  }

  @Override
  public Optional<String> foreignFence() {
    return UnitFence.runFolder(host, name())
        .filter(run -> !run.equals(runFolder))
        .filter(run ->
            dataDirectory().filter(data -> FenceRecord.isOnlyAStop(host, data, run)).isEmpty())
        .map(run -> "delete %s, run 'systemctl daemon-reload'".formatted(UnitFence.dropIn(name())))
        .map(cure -> cure + pods().describeUnfence().map(", "::concat).orElse(""));
  }

  @Override
  public Join join() {
    return new SystemdJoin(this, host, new JoinDropIn(host, name()));
  }

  ClientPods pods() {
    return new ClientPods(host, inventory.orRead(host, HostInventory.Part.PODS));
  }

  String name() {
    return unit.name();
  }

  /** etcd's clients are stopped first. */
  private SystemdFence fenced() {
    return new SystemdFence(host, Stream.concat(users.stream(), Stream.of(name())).toList());
  }
}
