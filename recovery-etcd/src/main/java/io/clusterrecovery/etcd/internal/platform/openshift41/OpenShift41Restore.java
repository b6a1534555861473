package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Action.RUN_SCRIPT;
import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Command;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.RestoreMethod.Order;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.mounts.DataFate;
import io.clusterrecovery.etcd.internal.mounts.DataMounts;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.etcd.internal.platform.DirectRestoration;
import io.clusterrecovery.etcd.internal.platform.RestoredRevision;
import io.clusterrecovery.etcd.internal.platform.SnapshotStaging;
import io.clusterrecovery.etcd.internal.platform.staticpod.PodGroup;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodProcesses;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodProcesses.PodProcess;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.plan.Permissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A restore on a master of OpenShift 4.1, by its own script. */
public final class OpenShift41Restore implements DirectRestoration {
  private final Order order;
  private final OpenShift41Facts facts;
  private final OpenShift41Proxy proxy;
  private final RestoreScriptJob job;
  private final List<OpenShift41Action> actions;
  private final boolean inPlace;
  private final boolean removed;
  private final OpenShift41Changes changes;
  private final RemoteHost host;
  private final String runFolder;

  private OpenShift41Restore(
      Order order,
      OpenShift41Facts facts,
      OpenShift41Proxy proxy,
      RestoreScriptJob job,
      String runFolder) {
    this.order = order;
    this.facts = facts;
    this.proxy = proxy;
    this.job = job;
    this.host = order.host();
    this.runFolder = runFolder;
    RestoreScriptJob.Seen seen = job.look();
    this.actions = OpenShift41Action.left(facts, seen.state(), seen.stage());
    this.inPlace = OpenShift41Action.isInPlace(facts, seen.state(), seen.stage());
    this.removed = OpenShift41Action.isRemoved(seen.state(), seen.stage());
    this.changes = new OpenShift41Changes(host);
  }

  public static Restoration prepare(
      Order order,
      Function<OpenShift41Facts, OpenShift41Proxy> proxy,
      Duration limit,
      RunContext run,
      Plan.Builder plan) {
    String runFolder = RunFolder.of(run.runId());
    OpenShift41Facts facts = OpenShift41Facts.of(order.host(), runFolder);
    RestoreScriptJob job = RestoreScriptJob.of(order.host(), run.runId(), limit);
    OpenShift41Restore restore =
        new OpenShift41Restore(order, facts, proxy.apply(facts), job, runFolder);
    if (!restore.inPlace) {
      restore.refuse(plan);
    }
    restore.describe(plan);
    return restore;
  }

  private void refuse(Plan.Builder plan) {
    OpenShift41Rules.refusals(
            labelOf(host), facts, order.memberName(), order.peerUrl(), order.snapshot().size())
        .forEach(plan::refuse);
    DataMounts.judge(host, OpenShift41Facts.DATA_DIR, DataFate.REMOVED, plan);
    if (facts.hasScript() && facts.missing().isEmpty()) {
      EtcdDownload.refusals(host, facts.scripts().download(), proxy).forEach(plan::refuse);
    }
  }

  private void describe(Plan.Builder plan) {
    plan.fact("script", OpenShift41Facts.RESTORE + ", in " + OpenShift41Facts.HOME);
    plan.fact("member, by the host", member());
    if (!inPlace && facts.name().isEmpty()) {
      plan.note(
          "etcd does not run on %s, and its pod has no log. So the SDK compares only the member's peer URL with the host, not its name."
              .formatted(labelOf(host)));
    }
    proxy.describe("proxy", plan);
    actions.forEach(action -> describe(action, plan));
    List<String> forgotten =
        facts.leftovers().keySet().stream()
            .filter(name -> !OpenShift41Action.toPutBack(facts).contains(name))
            .filter(name -> !facts.manifests().containsKey(name))
            .toList();
    if (!inPlace && !forgotten.isEmpty()) {
      plan.note(
          "An earlier run of the script left these manifests; the SDK keeps them aside and does not start them: "
              + String.join(", ", forgotten));
    }
    plan.warn(
        "All containers on %s stop, including workloads. It can take 15 minutes until the API answers again."
            .formatted(labelOf(host)));
  }

  private void describe(OpenShift41Action action, Plan.Builder plan) {
    if (action == RUN_SCRIPT && !inPlace) {
      order.gate().changes().forEach(plan::change);
    }
    plan.change(change(action));
    if (action == RUN_SCRIPT) {
      plan.change(changes.help());
    }
  }

  @Override
  public boolean inPlace() {
    return inPlace;
  }

  @Override
  public boolean hasRemovedOldData() {
    return removed;
  }

  @Override
  public Optional<String> restoredDirectory() {
    return Optional.of(OpenShift41Facts.DATA_DIR);
  }

  /** A container runs without quorum as well as with it, so its running says nothing. */
  @Override
  public boolean serving() {
    return false;
  }

  @Override
  public void carryOut(RunContext run) {
    // Besides the script, which follows the gate directly, only PUT_RIGHT starts etcd.
    Permissions.of(run).withOwnCheck(() -> runActions(run));
  }

  private void runActions(RunContext run) {
    for (OpenShift41Action action : actions) {
      switch (action) {
        case RUN_SCRIPT -> runScript(run);
        case UPLOAD -> upload(run);
        case PUT_RIGHT ->
            Actions.of(change(action), any -> putRight())
                .checkedBy(order.gate()::passBeforeStart)
                .act()
                .accept(run);
        case KEEP -> {
          requireAsWanted(run);
          run.change(change(action), this::keep);
        }
        default -> run.change(change(action), () -> act(action));
      }
    }
  }

  private void act(OpenShift41Action action) {
    switch (action) {
      case PUT_MANIFESTS_BACK ->
          OpenShift41HostScripts.putBack(host, OpenShift41Action.toPutBack(facts));
      case TAKE_COPY_IN -> OpenShift41HostScripts.takeCopyIn(host, runFolder);
      case ARCHIVE_ASSETS ->
          OpenShift41HostScripts.archiveAssets(host, runFolder + "/assets-before");
      case END_ETCD ->
          HostCommands.runScript(host, "stopping etcd", OpenShift41HostScripts.END_ETCD);

      default -> throw new IllegalStateException(action + " is no single act");
    }
  }

  private void upload(RunContext run) {
    String to = runFolder + "/snapshot.db";
    run.change(
        change(OpenShift41Action.UPLOAD),
        () -> SnapshotStaging.upload(order.snapshot(), host, to, run));
  }

  private void runScript(RunContext run) {
    if (!inPlace) {
      HostCommands.runScript(
          host,
          "recording the manifests",
          OpenShift41HostScripts.NOTE_MANIFESTS,
          runFolder + "/manifests-before");
      runChecked(
          host,
          "recording the kubelet's state",
          DataDirectoryScripts.noteUnit("kubelet", runFolder + "/unit-was"));
      RestoredRevision.write(host, run.runId(), order.snapshot().contents().revision());
      String variables = runFolder + "/proxy";
      Secret assignments = proxy.assignments();
      if (assignments.reveal().length > 0) {
        HostFile.write(host, variables, assignments);
      }
      Command command =
          HostScripts.sh(
                  OpenShift41HostScripts.RUN, variables, runFolder + "/snapshot.db", member())
              .asRoot();
      order.gate().pass(run, List.of(change(RUN_SCRIPT)));
      run.change(change(RUN_SCRIPT), () -> job.start(command));
    }
    RestoreScriptCheck.requireEnded(job.follow(() -> help(run), run), run);
  }

  private String member() {
    return facts.name().orElse(order.memberName()) + "=" + OpenShift41Rules.peerUrl(facts);
  }

  private void help(RunContext run) {
    run.change(changes.help(), () -> act(OpenShift41Action.END_ETCD));
  }

  private void putRight() {
    OpenShift41HostScripts.putBack(
        host, facts.leftovers().keySet().stream().filter(facts.lacking()::contains).toList());
    HostCommands.runScript(host, "starting the kubelet", OpenShift41HostScripts.START_KUBELET);
  }

  /** Also of a script that has ended while nobody looked. */
  private void requireAsWanted(RunContext run) {
    new RestoreScriptCheck(host, runFolder, order.snapshot())
        .requireAsWanted(job.look().output(), run);
  }

  private void keep() {
    OpenShift41HostScripts.takeCopyIn(host, runFolder);
    HostCommands.runScript(
        host,
        "recording that etcd had no data",
        OpenShift41HostScripts.NOTE_NONE,
        runFolder + "/etcd-data-1");
    OpenShift41HostScripts.archiveAssets(host, runFolder + "/assets");
    HostCommands.runScript(
        host,
        "recording the script's end",
        OpenShift41HostScripts.MARK,
        runFolder + "/script-complete");
    job.forget();
  }

  @Override
  public List<String> logged(List<String> phrases) {

    return StaticPodProcesses.on(host).all().stream()
        .filter(OpenShift41Restore::isEtcd)
        .findFirst()
        .map(etcd -> PodGroup.logged(host, etcd.container(), phrases))
        .orElse(List.of());
  }

  private static boolean isEtcd(PodProcess process) {
    return process.command().get(0).endsWith("etcd");
  }

  @Override
  public String state() {
    return OpenShift41State.of(OpenShift41Facts.of(host, runFolder), job.look());
  }

  private Change change(OpenShift41Action action) {
    return changes.of(action, OpenShift41Action.toPutBack(facts));
  }
}
