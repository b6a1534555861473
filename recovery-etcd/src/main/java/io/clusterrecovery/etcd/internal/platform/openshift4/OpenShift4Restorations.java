package io.clusterrecovery.etcd.internal.platform.openshift4;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.RestoreMethod.Order;
import io.clusterrecovery.etcd.RestoreMethod.OwnDataOrder;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Order.Backup;
import io.clusterrecovery.etcd.internal.restore.EncryptionFit;
import io.clusterrecovery.etcd.internal.snapshot.StandInSnapshot;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.master.KubeletSigner;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Chooses by the release of a master how etcd is restored there, and plans it. */
public final class OpenShift4Restorations {
  /**
   * The margin that an order adds to the highest revision that was seen, for those that were not.
   */
  private static final long MARGIN = 1_000_000_000;

  private final RunContext run;
  private final Plan.Builder plan;
  private final String folder;

  public OpenShift4Restorations(RunContext run, Plan.Builder plan) {
    this.run = run;
    this.plan = plan;
    this.folder = RunFolder.of(run.runId());
  }

  /**
   * Plans a restore from a backup, if the host is one that this method knows.
   *
   * @param given the second file of the backup; otherwise it is looked for beside the snapshot
   */
  public Optional<Restoration> fromBackup(Order order, Optional<Path> given, Duration limit) {
    RemoteHost host = order.host();
    OpenShift4Facts facts = OpenShift4Facts.of(host, folder);
    if (StandInSnapshot.is(order.snapshot())) {
      Backup unknown = new Backup(order.snapshot(), order.snapshot().file(), 0, Optional.empty());
      return refusesPlatform(host, facts)
          ? Optional.empty()
          : prepare(order, unknown, facts, limit);
    }
    BackupFiles files;
    try {
      files = BackupFiles.of(order.snapshot(), given);
    } catch (RefusedException e) {
      e.refusals().forEach(plan::refuse);
      refusesPlatform(host, facts);
      return Optional.empty();
    }
    if (refusesPlatform(host, facts)) {
      return Optional.empty();
    }
    OpenShift4Release release = facts.release().orElseThrow();
    BackupRules.refusals(labelOf(host), release, files.pods(), manifests(host))
        .forEach(plan::refuse);
    ApiServerChoice apiServer = chooseApiServer(order, release, files);
    apiServer.tell(labelOf(host), plan);
    Backup backup =
        new Backup(
            order.snapshot(),
            files.file(),
            order.revisionBump() - MARGIN,
            apiServer
                .ofBackup()
                .filter(revision -> apiServer.replacesManifest())
                .map(ApiServerRevision::folder));
    order
        .snapshot()
        .contents()
        .kubernetes()
        .newest()
        .flatMap(time -> KubeletSigner.findYounger(host, time))
        .ifPresent(warning -> {
          plan.warn(warning);
          OpenTasks.plan(plan, Task.of(KubeletSigner.TASK));
        });
    plan.fact("manifests of the backup", PrivateFolder.origin(files.file()));
    return prepare(order, backup, facts, limit);
  }

  private Optional<Restoration> prepare(
      Order order, Backup backup, OpenShift4Facts facts, Duration limit) {
    return Optional.of(
        OpenShift4Restore.prepare(
            new OpenShift4Order(
                order.host(),
                order.memberName(),
                order.peerUrl(),
                order.gate(),
                OpenShift4Source.BACKUP,
                Optional.of(backup),
                limit),
            facts,
            run,
            plan));
  }

  /** Plans a restore from the survivor's own data, likewise. */
  public Optional<Restoration> fromOwnData(OwnDataOrder order, Duration limit) {
    RemoteHost host = order.host();
    OpenShift4Facts facts = OpenShift4Facts.of(host, folder);
    if (refusesPlatform(host, facts)) {
      return Optional.empty();
    }
    boolean direct = facts.release().orElseThrow().hasQuorumRestore();
    OpenShift4Source source = direct ? OpenShift4Source.OWN_DATA : OpenShift4Source.FRESH_BACKUP;
    if (source == OpenShift4Source.FRESH_BACKUP && !facts.hasSaved()) {
      silence(labelOf(host), order.etcd()).ifPresent(plan::refuse);
    }
    return Optional.of(
        OpenShift4Restore.prepare(
            new OpenShift4Order(
                host,
                order.memberName(),
                order.peerUrl(),
                order.gate(),
                source,
                Optional.empty(),
                limit),
            facts,
            run,
            plan));
  }

  /** An etcd that was started without quorum gives no snapshot. */
  private static Optional<Refusal> silence(String host, EtcdCluster etcd) {
    EtcdEndpoints endpoints = EtcdEndpoints.of(etcd);
    try (EtcdClient client = endpoints.connect(endpoints.first())) {
      client.status();
      return Optional.empty();
    } catch (EtcdCallException e) {
      return Optional.of(
          new Refusal(
              Code.ETCD_UNREACHABLE,
              "etcd on %s does not answer, so cluster-backup.sh cannot save its data: %s."
                  .formatted(host, FailureText.of(e)),
              "After a restart without quorum, etcd may never answer. Then restore from a backup."));
    }
  }

  private boolean refusesPlatform(RemoteHost host, OpenShift4Facts facts) {
    List<Refusal> refusals = new OpenShift4Rules(labelOf(host), facts).platformRefusals();
    refusals.forEach(plan::refuse);
    return !refusals.isEmpty();
  }

  /** The script unpacks the backup over the host's folders. */
  private ApiServerChoice chooseApiServer(
      Order order, OpenShift4Release release, BackupFiles backup) {
    RemoteHost host = order.host();
    Function<String, Optional<byte[]>> files =
        path -> Optional.ofNullable(backup.apiServer().get(path)).or(() -> host.read(path));
    return new ApiServerChoice(
        release,
        EncryptionFit.used(order.snapshot()),
        backup.apiServerManifest().flatMap(manifest -> ApiServerRevision.of(manifest, files)),
        manifest(host, ApiServerRevision.MANIFEST)
            .flatMap(manifest -> ApiServerRevision.of(manifest, files)));
  }

  private Optional<byte[]> manifest(RemoteHost host, String name) {
    return host.read(folder + "/manifests/" + name)
        .or(() -> host.read(OpenShift4Files.MANIFESTS + "/" + name));
  }

  /** The manifests that the host had before this run, wherever they are now. */
  private Map<String, OpenShift4Pod> manifests(RemoteHost host) {
    Map<String, OpenShift4Pod> found = new LinkedHashMap<>();
    for (String name : OpenShift4Files.CONTROL_PLANE) {
      manifest(host, name).flatMap(OpenShift4Pod::parse).ifPresent(pod -> found.put(name, pod));
    }
    return found;
  }
}
