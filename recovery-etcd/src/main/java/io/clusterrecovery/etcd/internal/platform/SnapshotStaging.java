package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.HostCommands.runChecked;

import io.clusterrecovery.Change;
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
import io.clusterrecovery.internal.shared.HostCommands;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Brings a snapshot to the host, and what restores it where the caller brings that along; restores
 * it beside etcd's data, which is not touched; and moves it in once etcd is stopped, however it is
 * run.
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
   * @param facts what the host has
   * @param brought a tool that is used instead of the host's
   */
  public SnapshotStaging(
      Order order, RestorePaths paths, HostFacts facts, Optional<TemporaryTool> brought) {
    this.order = order;
    this.paths = paths;
    this.facts = facts;
    this.brought = brought;
    this.host = order.host();
    this.swap = new DataSwap(host, paths, facts);
  }

  /** {@return what speaks against it} */
  public List<Refusal> refusals() {
    List<Refusal> refusals =
        new ArrayList<>(RestorePrerequisites.refusals(host.name(), facts, order.snapshot()));
    brought
        .map(TemporaryTool::refusals)
        .orElseGet(() -> RestorePrerequisites.toolRefusals(host.name(), facts))
        .forEach(refusals::add);
    if (brought.isPresent() && !inPlace()) {
      facts
          .obstacles()
          .againstCopy(
              host.name(),
              "The restore tool",
              "Or install etcdutl in /usr/local/bin there, and give none with tools(…).")
          .ifPresent(refusals::add);
    }
    return refusals;
  }

  /** {@return whether an earlier attempt of the run has moved it in already} */
  public boolean inPlace() {
    return swap.isDone();
  }

  /** {@return whether revisions are known to be raised} */
  public boolean raisesRevisions() {
    return brought.map(TemporaryTool::raisesRevisions).orElse(facts.tool().raisesRevisions());
  }

  /** What the plan says of it. */
  public void describe(Plan.Builder plan) {
    plan.fact("restore tool", brought.map(TemporaryTool::origin).orElse(facts.tool().path()));
    plan.fact(
        "hash check",
        "the SDK compares the SHA-256 of the copy on the host; the restore tool does not check again");
    if (brought.isPresent() && !raisesRevisions()) {
      plan.note("The SDK checks on the host whether the uploaded restore tool can bump revisions.");
    }
  }

  /**
   * {@return the changes of the whole restore, in order}
   *
   * @param stopping those that stop etcd
   * @param start the one that starts it
   */
  public List<Change> planned(List<Change> stopping, Change start) {
    if (inPlace()) {
      return List.of(start);
    }
    List<Change> all = new ArrayList<>();
    if (brought.isPresent()) {
      all.add(uploadTool());
    }
    all.addAll(List.of(upload(), restoreAside()));
    all.addAll(order.gate().changes());
    all.addAll(stopping);
    all.addAll(swap.planned());
    all.add(start);
    return all;
  }

  /** A tool that does not work on that host is found out before the snapshot is copied. */
  public void restore(RunContext run) {
    RestoreTool tool = brought.map(its -> install(its, run)).orElseGet(facts::tool);
    run.change(upload(), () -> upload(order.snapshot(), host, paths.snapshot(), run));
    run.change(restoreAside(), () -> restore(tool, run));
    brought.ifPresent(
        its ->
            runChecked(
                host, "removing " + its.path(), Command.of("rm", "-f", "--", its.path()).asRoot()));
  }

  /** Moves the old data aside, if there is any, and what was restored to its place. */
  public void moveIn(RunContext run) {
    swap.carryOut(run);
  }

  /** {@return where the data is now, in words; looks at the host anew} */
  public String whereDataIs() {
    return swap.whereDataIs();
  }

  private RestoreTool install(TemporaryTool its, RunContext run) {
    AtomicReference<RestoreTool> installed = new AtomicReference<>();
    run.change(uploadTool(), () -> installed.set(its.install(host, run)));
    return Objects.requireNonNull(installed.get());
  }

  /** Copies a snapshot to a host; the copy is proven to be what was inspected. */
  public static void upload(Snapshot snapshot, RemoteHost host, String to, RunContext run) {
    RemoteFile copy = host.upload(Upload.of(snapshot.file(), to), run::transferred);
    if (!copy.sha256().equals(snapshot.sha256())) {
      throw run.failure(
          Code.DIGEST_MISMATCH,
          "The snapshot on %s has sha256 %s, but the inspected snapshot has %s."
              .formatted(host.name(), copy.sha256(), snapshot.sha256()),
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
          "The restore tool failed on " + host.name() + ": " + result.summary() + ".",
          "etcd and its data are unchanged. Correct the cause, then run the step again.",
          null);
    }
    job.remove();
    swap.own();
  }

  private static boolean failed(DetachedCommand job) {
    return job.result().filter(r -> !r.succeeded()).isPresent();
  }

  private Change uploadTool() {
    return change("copy-tool", "copy etcdutl", "not there", "deleted after the restore");
  }

  private Change upload() {
    return change("copy-snapshot", "copy the snapshot", "not there", paths.shown().snapshot());
  }

  private Change restoreAside() {
    String to = paths.shown().restored();
    return change("restore-aside", "restore the snapshot aside", "not there", to);
  }

  private Change change(String id, String what, String from, String to) {
    return Change.of("restore/" + id + "@" + host.name(), what, host.name(), from, to);
  }
}
