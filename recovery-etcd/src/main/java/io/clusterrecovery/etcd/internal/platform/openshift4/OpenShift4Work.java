package io.clusterrecovery.etcd.internal.platform.openshift4;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Upload;
import io.clusterrecovery.etcd.internal.host.CopyLock;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import io.clusterrecovery.etcd.internal.platform.RestoreCommand;
import io.clusterrecovery.etcd.internal.platform.RestoredRevision;
import io.clusterrecovery.etcd.internal.platform.SnapshotStaging;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Action.Seen;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Order.Backup;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Pod.Kind;
import io.clusterrecovery.etcd.internal.platform.staticpod.PodGroup;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.ArrayList;
import java.util.List;

/** Does on a master what a restore consists of, each part safe to repeat. */
final class OpenShift4Work {

  /**
   * Where a run keeps manifests that are not those of before, but what the script has put there.
   */
  static final String RESTORED_MANIFESTS = "manifests-restored";

  private final OpenShift4Order order;
  private final OpenShift4Facts facts;
  private final RemoteHost host;
  private final String folder;
  private final OpenShift4Host pods;
  private final ReleaseScript script;
  private final RunId runId;

  OpenShift4Work(OpenShift4Order order, OpenShift4Facts facts, String folder, RunId runId) {
    this.order = order;
    this.facts = facts;
    this.host = order.host();
    this.folder = folder;
    this.runId = runId;
    this.pods = new OpenShift4Host(host, folder);
    this.script =
        new ReleaseScript(
            host, RestoreCommand.jobName(runId), order.source().script(), order.limit());
  }

  Seen seen(OpenShift4Facts now) {
    return new Seen(
        order.source(),
        now.hasImage(),
        now.hasSaved(),
        now.hasMoved(),
        now.hasData(),
        now.litter().isEmpty() && !now.hasEarlierBackup(),
        now.podKind(),
        pods.kubeletRuns(),
        script.isRunning());
  }

  OpenShift4Facts look() {
    return OpenShift4Facts.of(host, folder);
  }

  /** Where the old data goes. */
  String oldData() {
    return folder + "/etcd-data-1";
  }

  void act(OpenShift4Action action, RunContext run) {
    switch (action) {
      case PULL -> pull(run);
      case SAVE -> save(run);
      case UPLOAD -> upload(order.backup().orElseThrow(), run);
      case STOP -> pods.group(OpenShift4Files.CONTROL_PLANE).stop(folder + "/unit-was", run);
      case COPY_DATA -> copyData();
      case MOVE_DATA -> moveData();
      case TIDY -> tidy();
      case RUN_SCRIPT -> runScript(run);
      case START -> pods.startKubelet();
      case USUAL_POD -> startUsualPod(run);
    }
  }

  private void pull(RunContext run) {
    Command command =
        HostScripts.sh(OpenShift4HostScripts.PULL, facts.image())
            .asRoot()
            .limit(run.within(order.limit()));
    CommandResult pulled = HostCommands.ask(host, "pulling etcd's image", command);
    if (!pulled.succeeded()) {
      throw run.failure(
          Code.DOWNLOAD_UNREACHABLE,
          "%s does not have etcd's image %s, and cannot pull it: %s."
              .formatted(labelOf(host), facts.image(), pulled.summary()),
          "Let the host reach the image's registry. etcd and its data are unchanged.",
          null);
    }
  }

  private void save(RunContext run) {
    new ReleaseScript(host, runId + "-backup", "cluster-backup.sh", order.limit())
        .run(HostScripts.sh(OpenShift4HostScripts.SAVE, backupFolder()).asRoot(), run);
    HostCommands.runScript(
        host, "marking the backup as complete", OpenShift4HostScripts.MARK, backupFolder());
  }

  /** The script takes the last file of each kind by name, each for itself; there is but one. */
  private void upload(Backup backup, RunContext run) {
    SnapshotStaging.upload(backup.snapshot(), host, backupFolder() + "/snapshot_backup.db", run);
    String files = backupFolder() + "/static_kuberesources_backup.tar.gz";
    host.upload(Upload.of(backup.files(), files).mode("0600"), run::transferred);
    HostCommands.runScript(
        host, "marking the backup as complete", OpenShift4HostScripts.MARK, backupFolder());
    RestoredRevision.write(host, runId, backup.snapshot().contents().revision());
  }

  private void copyData() {
    CopyLock.run(
        host,
        "copying etcd's data",
        DataDirectoryScripts.COPY_ASIDE,
        OpenShift4Files.DATA,
        folder + "/etcd-data");
  }

  private void moveData() {
    CopyLock.run(
        host,
        "moving etcd's old data aside",
        OpenShift4HostScripts.MOVE_DATA,
        OpenShift4Files.DATA,
        oldData());
  }

  /** From 4.18 on, the script reads how far to raise revisions from a file beside the data. */
  private void tidy() {
    boolean reads = facts.release().filter(OpenShift4Release::hasQuorumRestore).isPresent();
    CopyLock.run(
        host,
        "clearing the data directory",
        OpenShift4HostScripts.TIDY,
        OpenShift4Files.DATA,
        OpenShift4Files.BACKUP,
        folder,
        reads ? "revision.json" : "");
  }

  /** Whatever the script leaves half done, nobody starts: the kubelet is stopped. */
  private void runScript(RunContext run) {
    if (!script.isRunning() && order.source().replacesData()) {
      tidy();
    }
    List<String> arguments =
        new ArrayList<>(
            List.of(order.source().script(), BumpSwitch.works(host, facts) ? BumpSwitch.ON : ""));
    if (order.source().replacesData()) {
      arguments.add(backupFolder());
    }
    script.run(HostScripts.sh(OpenShift4HostScripts.RUN, arguments).asRoot(), run);
    Kind now = look().podKind();
    if (now != Kind.RESTORE) {
      throw run.failure(
          Code.VERIFICATION_FAILED,
          "%s has ended, but %s on %s is not its manifest of etcd."
              .formatted(order.source().script(), OpenShift4Files.ETCD_MANIFEST, labelOf(host)),
          "Read the script's output, and correct the cause.",
          null);
    }
    // Up to 4.17 it puts back the rest of the control plane, which has to wait for etcd.
    pods.moves(RESTORED_MANIFESTS).aside(OpenShift4Files.USERS);
  }

  /** Puts the manifest that the script has unpacked among those that start after etcd. */
  private void takeApiServerOfBackup() {
    order
        .backup()
        .flatMap(Backup::apiServer)
        .ifPresent(revision ->
            HostCommands.runScript(
                host,
                "taking the API server's manifest from the backup",
                OpenShift4HostScripts.PLACE,
                revision + "/" + ApiServerRevision.MANIFEST,
                folder + "/" + RESTORED_MANIFESTS + "/" + ApiServerRevision.MANIFEST));
  }

  private void startUsualPod(RunContext run) {
    takeApiServerOfBackup();
    pods.end(List.of(OpenShift4Files.ETCD), run);
    String aside = folder + "/manifests/" + OpenShift4Files.ETCD;
    boolean usual =
        OpenShift4Pod.on(host, aside).filter(pod -> pod.kind() == Kind.USUAL).isPresent();
    if (usual) {
      pods.moves("manifests").back(List.of(OpenShift4Files.ETCD));
    } else {
      pods.placeUsualPod(look());
    }
    pods.startKubelet();
    pods.await(OpenShift4Files.ETCD, "etcdctl", run);
    clean();
  }

  /** Removes what only a restore that is under way needs. */
  void clean() {
    HostCommands.runScript(
        host, "removing copies of the backup", OpenShift4HostScripts.CLEAN, folder);
  }

  List<String> logged(List<String> phrases) {
    String container = pods.container(OpenShift4Files.ETCD, "etcd");
    return container.isEmpty() ? List.of() : PodGroup.logged(host, container, phrases);
  }

  private String backupFolder() {
    return folder + "/backup";
  }
}
