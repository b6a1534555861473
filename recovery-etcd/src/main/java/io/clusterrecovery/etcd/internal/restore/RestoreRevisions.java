package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.platform.RestoredRevision;
import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.List;

/**
 * The revisions of one restore: where they start, how far they are bumped, and what people must do
 * if they may go back.
 *
 * @param revisionBump the revision of the source, and the highest one on record
 * @param ownData whether the source is the survivor's own data
 * @param blind whether neither the cluster nor the caller tells the last revision
 * @param kubernetes whether Kubernetes uses this etcd
 */
record RestoreRevisions(
    RevisionBump revisionBump, boolean ownData, boolean blind, boolean kubernetes) {
  static final String BLIND =
      "No member tells etcd's last revision. If the cluster was restored after this snapshot on a host that is lost, revisions go back: then set %s."
          .formatted(Setting.LAST_KNOWN_VERSION);

  /** A resumed run may no longer see what the first attempt saw, so the run keeps the figures. */
  static RestoreRevisions of(
      RestoreSettings settings,
      RestoreSource source,
      QuorumObservation seen,
      SurvivorData own,
      boolean kubernetes,
      RunContext run) {
    if (!(source instanceof RestoreSource.FromSnapshot from)) {
      long revision = kept("ownRevision", own.revision(), run);
      long known =
          Math.max(
              Math.max(seen.highestRevision(), settings.tuning().lastKnownRevision()),
              onRecord(settings, seen, run));
      return new RestoreRevisions(
          new RevisionBump(revision, kept("highestRevision", Math.max(revision, known), run)),
          source instanceof RestoreSource.Survivor,
          false,
          kubernetes);
    }

    long live = Math.max(seen.highestRevision(), own.revision());
    long known = Math.max(live, onRecord(settings, seen, run));
    RevisionBump now =
        RevisionBump.of(from.snapshot(), known, settings.tuning().lastKnownRevision());
    return new RestoreRevisions(
        new RevisionBump(now.snapshot(), kept("highestRevision", now.highest(), run)),
        false,
        live == 0 && settings.tuning().lastKnownRevision() == 0,
        kubernetes);
  }

  private static long kept(String key, long revision, RunContext run) {
    return Long.parseLong(run.once(key, () -> Long.toString(revision)));
  }

  /** An earlier restore may have been on another host than today's survivor. */
  private static long onRecord(RestoreSettings settings, QuorumObservation seen, RunContext run) {
    List<RemoteHost> hosts = new ArrayList<>(List.of(settings.survivor()));
    settings.otherHosts().entrySet().stream()
        .filter(
            given -> seen.named(given.getKey()).filter(RestoreRevisions::isReadable).isPresent())
        .forEachOrdered(given -> hosts.add(given.getValue()));
    return hosts.stream()
        .mapToLong(host -> RestoreRecord.highestRevision(host, run.runId()))
        .max()
        .orElse(0);
  }

  private static boolean isReadable(MemberEvidence member) {
    EtcdOnHost.Etcd etcd = member.host().etcd();
    return etcd == EtcdOnHost.Etcd.RUNS || (member.host().hasMember() && !member.host().mayRun());
  }

  long bump() {
    return revisionBump.bump();
  }

  /** {@return the revision at which the restored etcd starts if the revisions are raised} */
  long raised() {
    return revisionBump.snapshot() + revisionBump.bump();
  }

  /**
   * Adds the revisions to a plan, and the task that is left where they may go back.
   *
   * @param rewindBumps whether own data keeps its revisions, but a later rewind can raise them
   */
  void describe(Restoration restoration, boolean rewindBumps, String survivor, Plan.Builder plan) {
    revisionBump.describe(ownData ? "The survivor's database" : "The snapshot", plan);
    if (restoration.inPlace()) {
      return;
    }
    if (kubernetes && rewindBumps) {

      plan.remains(
          "Raise etcd's revisions once this run has finished, unless you know that %s had all writes. Otherwise workers can ignore changes, although they look Ready. The control plane stops again for a minute or two, and loses the writes between save and rewind. A site file must list no lost master by then. Save and rewind with %s"
              .formatted(survivor, Setting.SAVE_AND_REWIND.with(survivor)));
    } else if (!restoration.raisesRevisions()) {
      plan.warn(
          (ownData
                  ? "This restore is not known to bump revisions"
                  : "The restore tool is not known to bump revisions")
              + ", so watchers may keep objects that are gone.");
      plan.remains(restartWatchers(kubernetes));
    } else if (blind) {
      plan.warn(BLIND);
    }
  }

  /** A tool that was uploaded may have bumped them after all. */
  void resolveIfBumped(VerifiedEtcd verified, RunContext run) {
    if (verified.revision() >= raised()) {
      run.resolved(restartWatchers(kubernetes));
    }
  }

  /** {@return the revision that the restored etcd has at least} */
  long lowest(RemoteHost survivor, RunId run) {
    return Math.max(revisionBump.snapshot(), RestoredRevision.read(survivor, run).orElse(0L));
  }

  /** {@return the task after revisions may have gone back} */
  static String restartWatchers(boolean kubernetes) {
    return kubernetes
        ? "Restart the API servers, controllers and kubelets on all other hosts, and on every host the pods that watch the API, such as DNS, network and operators."
        : "Restart the programs that watch this etcd.";
  }
}
