package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.etcd.internal.platform.RestoreSequence.change;
import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.DetachedCommand;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteFile;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Upload;
import io.clusterrecovery.etcd.RestoreMethod.Order;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.RestoreTool;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.plan.PlanNotes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Brings a snapshot to the host, and what restores it where the caller brings that along; restores
 * it beside etcd's data, which is not touched.
 */
public final class SnapshotStaging {
  private static final Duration LIMIT = Duration.ofMinutes(15);

  private final Order order;
  private final RestorePaths paths;
  private final HostFacts facts;
  private final Optional<TemporaryTool> brought;
  private final RemoteHost host;
  private final DataSwap swap;

  /**
   * Readies it.
   *
   * @param brought a tool that is used instead of the host's
   */
  SnapshotStaging(Order order, DataSwap swap, Optional<TemporaryTool> brought) {
    this.order = order;
    this.paths = swap.paths();
    this.facts = swap.facts();
    this.brought = brought;
    this.host = order.host();
    this.swap = swap;
  }

  /** {@return what speaks against it} */
  public List<Refusal> refusals() {
    List<Refusal> refusals =
        new ArrayList<>(RestorePrerequisites.refusals(labelOf(host), facts, order.snapshot()));
    brought
        .map(TemporaryTool::refusals)
        .orElseGet(() -> RestorePrerequisites.toolRefusals(labelOf(host), facts))
        .forEach(refusals::add);
    if (brought.isPresent() && !swap.isDone()) {
      facts
          .obstacles()
          .againstCopy(
              labelOf(host),
              "The restore tool",
              "Or install etcdutl in /usr/local/bin there, and give none with %s."
                  .formatted(Setting.TOOLS))
          .ifPresent(refusals::add);
    }
    return refusals;
  }

  /** {@return whether revisions are known to be raised} */
  public boolean raisesRevisions() {
    return brought.map(TemporaryTool::raisesRevisions).orElse(facts.tool().raisesRevisions());
  }

  public void describe(Plan.Builder plan) {
    plan.fact("restore tool", brought.map(TemporaryTool::origin).orElse(facts.tool().path()));
    plan.fact(
        "hash check",
        "the SDK compares the SHA-256 of the copy on the host; the restore tool does not check again");
    if (brought.filter(TemporaryTool::needsRunningEtcd).isPresent()) {
      plan.note(PlanNotes.TOOL_OF_RUNNING_ETCD.of(""));
    }
    if (brought.isPresent() && !raisesRevisions()) {
      plan.note("The SDK checks on the host whether the uploaded restore tool can bump revisions.");
    }
  }

  /** A tool that does not work on that host is found out before the snapshot is copied. */
  Actions actions() {
    AtomicReference<RestoreTool> tool = new AtomicReference<>(facts.tool());
    RestorePaths shown = paths.shown();
    Actions copy =
        Actions.of(
            change(host, "copy-snapshot", "copy the snapshot", "not there", shown.snapshot()),
            run -> upload(order.snapshot(), host, paths.snapshot(), run));
    Actions restore =
        Actions.of(
            change(
                host, "restore-aside", "restore the snapshot aside", "not there", shown.restored()),
            run -> restore(requireNonNull(tool.get()), run));
    if (brought.isEmpty()) {
      return copy.then(restore);
    }
    TemporaryTool temporary = brought.get();
    Command remove = Command.of("rm", "-f", "--", temporary.path()).asRoot();
    return Actions.of(
            change(host, "copy-tool", "copy etcdutl", "not there", "deleted after the restore"),
            run -> tool.set(temporary.install(host, run)))
        .then(copy)
        .then(restore)
        .then(Actions.unplanned(run -> runChecked(host, "removing " + temporary.path(), remove)));
  }

  /** Copies a snapshot to a host; the copy is proven to be what was inspected. */
  public static void upload(Snapshot snapshot, RemoteHost host, String to, RunContext run) {
    RemoteFile copy = host.upload(Upload.of(snapshot.file(), to), run::transferred);
    if (!copy.sha256().equals(snapshot.sha256())) {
      throw run.failure(
          Code.DIGEST_MISMATCH,
          "The snapshot on %s has sha256 %s, but the inspected snapshot has %s."
              .formatted(labelOf(host), copy.sha256(), snapshot.sha256()),
          "The file has changed since the inspection. Run the step again.",
          null);
    }
  }

  private void restore(RestoreTool tool, RunContext run) {
    String name = RestoreCommand.jobName(run.runId());
    Optional<DetachedCommand> earlier = host.find(name);
    if (earlier.isEmpty() || failed(earlier.get())) {
      earlier.ifPresent(DetachedCommand::remove);
      runChecked(
          host,
          "removing the data of an earlier attempt",
          Command.of("rm", "-rf", "--", paths.restored()).asRoot());
    }
    RestoredRevision.write(host, run.runId(), RestoredRevision.of(order, tool));
    DetachedCommand job = host.start(name, RestoreCommand.of(order, tool, paths).limit(LIMIT));
    CommandResult result = job.follow(0, run.within(LIMIT), line -> run.line(line.text()));
    if (HostCommands.couldNotRun(result)) {
      throw RestoreCommand.notRun(tool.path(), host, result, run);
    }
    if (!result.succeeded()) {
      throw run.failure(
          Code.COMMAND_FAILED,
          "The restore tool failed on " + labelOf(host) + ": " + result.summary() + ".",
          "etcd and its data are unchanged. Correct the cause, then run the step again.",
          null);
    }
    job.remove();
    swap.own();
  }

  private static boolean failed(DetachedCommand job) {
    return job.result().filter(r -> !r.succeeded()).isPresent();
  }
}
