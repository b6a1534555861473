package io.clusterrecovery.etcd.internal.platform.openshift4;

import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Action.START;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Action.STOP;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Action.USUAL_POD;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.UnitState;
import io.clusterrecovery.etcd.internal.mounts.DataFate;
import io.clusterrecovery.etcd.internal.mounts.DataMounts;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.RestoreSequence;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Pod.Kind;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.util.List;
import java.util.Optional;

/** A restore on a master of OpenShift 4, by the scripts of its release. */
public final class OpenShift4Restore implements Restoration {
  private final OpenShift4Order order;
  private final OpenShift4Facts facts;
  private final OpenShift4Work work;
  private final boolean inPlace;
  private final List<OpenShift4Action> actions;
  private final OpenShift4Changes changes;

  private OpenShift4Restore(OpenShift4Order order, OpenShift4Facts facts, OpenShift4Work work) {
    this.order = order;
    this.facts = facts;
    this.work = work;
    OpenShift4Action.Seen seen = work.seen(facts);
    this.inPlace = seen.inPlace();
    this.actions = OpenShift4Action.left(seen);
    this.changes = new OpenShift4Changes(order.host(), order.source());
  }

  /** Looks at the host, and plans what is left to do there. */
  static Restoration prepare(
      OpenShift4Order order, OpenShift4Facts facts, RunContext run, Plan.Builder plan) {
    OpenShift4Work work = new OpenShift4Work(order, facts, RunFolder.of(run.runId()), run.runId());
    OpenShift4Restore restore = new OpenShift4Restore(order, facts, work);
    if (!facts.hasMoved() && !restore.inPlace) {
      restore.refuse(RunFolder.of(run.runId()), plan);
    }
    restore.describe(plan);
    return restore;
  }

  private void refuse(String runFolder, Plan.Builder plan) {
    RemoteHost host = order.host();
    new OpenShift4Rules(labelOf(host), facts)
        .scriptRefusals(order.source(), order.memberName(), order.peerUrl())
        .forEach(plan::refuse);
    HostFacts disk =
        HostFacts.of(host, OpenShift4Files.DATA, Urls.host(order.peerUrl()), runFolder);
    OpenShift4DiskSpace room = new OpenShift4DiskSpace(labelOf(host), disk);
    boolean replaces = order.source().replacesData();
    (replaces ? room.refusals(order.size(disk)) : room.copyRefusals()).forEach(plan::refuse);
    if (order.source() != OpenShift4Source.BACKUP && !facts.hasData()) {
      plan.refuse(
          Code.ETCD_CONFIG_UNSUPPORTED,
          "There is no etcd data on %s.".formatted(labelOf(host)),
          "Restore from a backup.");
    }
    DataMounts.judge(host, OpenShift4Files.DATA, fate(), plan);
  }

  private void describe(Plan.Builder plan) {
    facts.release().ifPresent(release -> plan.fact("release", release.toString()));
    plan.fact("script", "/usr/local/bin/" + order.source().script());
    plan.fact("image of etcd", facts.image());
    sequence().then(settling()).addTo(plan);
    if (order.source() == OpenShift4Source.OWN_DATA && !inPlace) {
      plan.warn(
          "The new cluster keeps the id of the old one. Lost masters that start their old etcd later go on as the old cluster, so keep them off.");
    }
  }

  @Override
  public boolean inPlace() {
    return inPlace;
  }

  @Override
  public Optional<String> restoredDirectory() {
    return Optional.of(OpenShift4Files.DATA);
  }

  /** A container runs without quorum as well as with it, so its running says nothing. */
  @Override
  public boolean serving() {
    return false;
  }

  @Override
  public boolean raisesRevisions() {
    return order.raisesRevisions(facts);
  }

  /** {@code quorum-restore.sh} forces a new cluster, which keeps the id and removes the others. */
  @Override
  public Optional<String> whyOldMembersMayServe() {
    return Optional.of(order.source().script() + " gives the cluster a new id")
        .filter(any -> order.source().replacesData());
  }

  @Override
  public void carryOut(RunContext run) {
    sequence().act().accept(run);
    if (!actions.contains(USUAL_POD)) {
      work.clean();
    }
  }

  /** The script replaces the data and prepares the start in one go. */
  private Actions sequence() {
    List<OpenShift4Action> now =
        settles() ? actions.subList(0, actions.indexOf(USUAL_POD)) : actions;
    int stop = now.indexOf(STOP);
    int start =
        (int) now.stream().takeWhile(action -> action != START && action != USUAL_POD).count();
    Actions starting = of(now.subList(start, now.size()));
    if (inPlace || stop < 0) {
      return of(now.subList(0, start))
          .then(starting.checkedBy(order.gate()::passBeforeStart))
          .withOwnCheck();
    }
    return new RestoreSequence(
            of(now.subList(0, stop)), of(List.of(STOP)), of(now.subList(stop + 1, start)), starting)
        .remaining(order.gate(), false);
  }

  /** The usual pod comes after the first look at the restored etcd, unless it has to start it. */
  private boolean settles() {
    return actions.contains(USUAL_POD) && actions.contains(START);
  }

  private Actions settling() {
    return of(List.of(USUAL_POD)).onlyIf(settles());
  }

  private Actions of(List<OpenShift4Action> some) {
    return some.stream()
        .map(action -> Actions.of(changes.of(action), run -> work.act(action, run)))
        .reduce(Actions.NONE, Actions::then);
  }

  @Override
  public boolean settle(RunContext run) {
    settling().act().accept(run);
    return settles();
  }

  @Override
  public List<String> logged(List<String> phrases) {
    return work.logged(phrases);
  }

  @Override
  public String state() {
    OpenShift4Facts now = work.look();
    String kubelet =
        UnitState.of(order.host(), "kubelet").running()
            ? "the kubelet runs"
            : "the kubelet is stopped";
    String pod =
        now.podKind() == Kind.RESTORE
            ? ", with the manifest of %s for etcd".formatted(order.source().script())
            : now.podKind() == Kind.NONE ? ", without a manifest of etcd" : "";
    return "%s; %s%s."
        .formatted(fate().whereDataIs(work.oldData(), now.hasMoved(), now.hasData()), kubelet, pod);
  }

  private DataFate fate() {
    return order.source().replacesData() ? DataFate.MOVED : DataFate.COPIED;
  }
}
