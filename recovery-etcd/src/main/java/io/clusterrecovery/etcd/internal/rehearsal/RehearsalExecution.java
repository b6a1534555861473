package io.clusterrecovery.etcd.internal.rehearsal;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Upload;
import io.clusterrecovery.etcd.RehearsalResult;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotContents;
import io.clusterrecovery.etcd.internal.host.RestoreTool;
import io.clusterrecovery.etcd.internal.platform.RestoreCommand;
import io.clusterrecovery.etcd.internal.platform.SnapshotStaging;
import io.clusterrecovery.etcd.internal.platform.UploadedTool;
import io.clusterrecovery.etcd.internal.rehearsal.RehearsalObservation.Folder;
import io.clusterrecovery.etcd.internal.rehearsal.RehearsedEtcd.Served;
import io.clusterrecovery.internal.shared.host.HostCommands;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Carries a rehearsal out. */
public final class RehearsalExecution {
  private static final Duration RESTORE_LIMIT = Duration.ofMinutes(15);

  private final RemoteHost host;
  private final Snapshot snapshot;
  private final RehearsalObservation look;
  private final BroughtPrograms brought;
  private final boolean disarmingNoSpace;
  private final RunContext run;
  private final RehearsalFolder folder;
  private final RehearsalChanges changes;

  public RehearsalExecution(
      RemoteHost host,
      Snapshot snapshot,
      RehearsalObservation look,
      BroughtPrograms brought,
      boolean disarmingNoSpace,
      RunContext run) {
    this.host = host;
    this.snapshot = snapshot;
    this.look = look;
    this.brought = brought;
    this.disarmingNoSpace = disarmingNoSpace;
    this.run = run;
    this.folder = new RehearsalFolder(host);
    this.changes = new RehearsalChanges(host.name());
  }

  /** Whatever becomes of it, nothing of it stays. */
  public RehearsalResult result(Duration healthyLimit) {
    Duration start = run.clock().elapsed();
    RehearsalResult proven;
    try {
      proven = proven(healthyLimit);
    } catch (RuntimeException e) {
      removeAfter(e);
      throw e;
    }
    folder.remove(run);
    Duration took = run.clock().elapsed().minus(start);
    return new RehearsalResult(
        proven.revision(), proven.keys(), took, proven.tool(), proven.server());
  }

  private void removeAfter(RuntimeException failure) {
    try {
      folder.remove(run);
    } catch (RecoveryException e) {
      run.line("%s could not be deleted: %s".formatted(RehearsalFolder.PATH, e.found()));
      failure.addSuppressed(e);
    }
  }

  private RehearsalResult proven(Duration healthyLimit) {
    if (look.folder() == Folder.LEFT) {
      run.change(changes.clean(), folder::clean);
    }
    run.change(changes.upload(), this::upload);
    RestoreTool tool = tool();
    bringServer();
    String server = serverVersion();
    run.change(changes.restore(), () -> restore(tool));
    try (RehearsalKeys keys = RehearsalKeys.make()) {
      RehearsedEtcd etcd = new RehearsedEtcd(host, keys, look.quota(), disarmingNoSpace);
      run.change(changes.start(), etcd::start);
      Served served = etcd.served(snapshot.contents().revision(), healthyLimit, run);
      requireSame(served);
      return new RehearsalResult(
          served.revision(), served.keys(), Duration.ZERO, toolVersion(tool.path()), server);
    }
  }

  /** A lease that has run out raises the revision, so a later one is as good. */
  private void requireSame(Served served) {
    SnapshotContents wanted = snapshot.contents();
    if (served.revision() < wanted.revision() || served.keys() != servedKeys(wanted)) {
      throw run.failure(
          Code.VERIFICATION_FAILED,
          "etcd serves revision %s with %s keys, but the snapshot has revision %s with %s keys."
              .formatted(served.revision(), served.keys(), wanted.revision(), servedKeys(wanted)),
          "Do not rely on this snapshot. Rehearse the restore with another one.",
          null);
    }
  }

  private void upload() {
    folder.claim(run.runId());
    SnapshotStaging.upload(snapshot, host, RehearsalFolder.SNAPSHOT, run);
  }

  private void bringServer() {
    if (brought.etcd().isEmpty()) {
      String copy = "umask 077 && cp -- \"$1\" \"$2\" && chmod 0700 \"$2\"";
      runScript(host, "copying the etcd program", copy, look.etcd(), RehearsalFolder.ETCD);
      return;
    }
    Upload program = Upload.of(brought.etcd().get(), RehearsalFolder.ETCD).mode("0700");
    run.change(changes.uploadServer(), () -> host.upload(program, run::transferred));
  }

  /** If etcd fails later, it has run before: then the data can be the cause. */
  private String serverVersion() {
    CommandResult said =
        HostCommands.ask(
            host, "etcd --version", Command.of(RehearsalFolder.ETCD, "--version").asRoot());
    if (!said.succeeded()) {
      String origin = brought.etcd().map(Path::toString).orElse(look.etcd());
      throw RestoreCommand.notRun("The copy of " + origin, host, said, run);
    }
    return said.out().lines().findFirst().orElse("unknown").strip();
  }

  private RestoreTool tool() {
    if (brought.etcdutl().isEmpty()) {
      return look.tool();
    }
    RestoreTool[] installed = new RestoreTool[1];
    UploadedTool upload = new UploadedTool(brought.etcdutl().get(), RehearsalFolder.TOOL);
    run.change(changes.uploadTool(), () -> installed[0] = upload.install(host, run));
    return installed[0];
  }

  private void restore(RestoreTool tool) {
    List<String> arguments =
        new ArrayList<>(
            RestoreCommand.ofOneMember(
                RehearsalFolder.SNAPSHOT,
                RehearsedEtcd.NAME,
                RehearsedEtcd.NOWHERE,
                "rehearsal-" + run.runId()));
    if (snapshot.checksum() == Snapshot.Checksum.ABSENT) {
      arguments.add("--skip-hash-check");
    }
    CommandResult result =
        host.start(
                RehearsalFolder.RESTORE_JOB,
                RestoreCommand.of(tool, RehearsalFolder.DATA, arguments))
            .follow(0, run.within(RESTORE_LIMIT), line -> run.line(line.text()));
    if (HostCommands.couldNotRun(result)) {
      throw RestoreCommand.notRun(tool.path(), host, result, run);
    }
    if (!result.succeeded()) {
      throw run.failure(
          Code.COMMAND_FAILED,
          "The snapshot cannot be restored on %s: %s.".formatted(labelOf(host), result.summary()),
          "Read the output of the restore tool. Its version may not match the snapshot, or the snapshot may be damaged.",
          null);
    }
  }

  private String toolVersion(String program) {
    Command asked = Command.of(program, "version").asRoot().env("ETCDCTL_API", "3");
    return runChecked(host, "asking " + program + " for its version", asked)
        .out()
        .lines()
        .findFirst()
        .orElse("unknown")
        .strip();
  }

  /**
   * {@return how many keys an etcd gives that serves it} The one without a name cannot be asked
   * for.
   */
  static long servedKeys(SnapshotContents contents) {
    return contents.raised() ? contents.keys() - 1 : contents.keys();
  }
}
