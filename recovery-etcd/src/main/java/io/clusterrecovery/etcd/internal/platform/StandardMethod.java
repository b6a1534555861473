package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Start;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.RestoreMethod.Order;
import io.clusterrecovery.etcd.RestoreMethod.OwnDataOrder;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.RestoreMethod.Undo;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime.Downtime;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Restore, undo, fence and rejoin, for each platform that has an {@link EtcdRuntime}. The public
 * methods delegate to it. Each call reads the host afresh.
 *
 * @param tool an {@code etcdutl} on this machine, which is used instead of the host's
 */
public record StandardMethod(EtcdRuntime.Reader runtimes, Optional<Path> tool) {
  /** A path at which a host has nothing. */
  static final String NOWHERE = "/nonexistent";

  public Restoration prepare(Order order, RunContext run, Plan.Builder plan) {
    return checkSurvivor(order.host(), order.memberName(), order.peerUrl(), run, plan)
        .map(survivor -> StandardRestore.fromSnapshot(survivor, order, tool, plan))
        .orElseGet(RefusedRestoration::new);
  }

  public Restoration prepareOwnData(OwnDataOrder order, RunContext run, Plan.Builder plan) {
    return checkSurvivor(order.host(), order.memberName(), order.peerUrl(), run, plan)
        .map(survivor -> StandardRestore.fromOwnData(survivor, order, tool, run.runId(), plan))
        .orElseGet(RefusedRestoration::new);
  }

  private Optional<CheckedHost> checkSurvivor(
      RemoteHost host, String memberName, URI peerUrl, RunContext run, Plan.Builder plan) {
    EtcdRuntime etcd = read(host, run.runId());
    Optional<String> cure = etcd.foreignFence();
    if (cure.isPresent()) {
      plan.refuse(
          Code.ETCD_CONFIG_UNSUPPORTED,
          "An earlier run keeps etcd from starting on %s.".formatted(labelOf(host)),
          "Roll that run back, or end it if it is unfinished; 'recover diagnose' prints the commands. If the cluster that it has left is lost too, %s, and plan again."
              .formatted(cure.get()));
      etcd = etcd.behindFence();
    }
    return CheckedHost.check(host, etcd, memberName, peerUrl, run.runId(), plan);
  }

  public Undo prepareUndo(RemoteHost host, RunId undone, Plan.Builder plan) {
    EtcdRuntime etcd = read(host, undone);
    DataUndo data = DataUndo.of(host, etcd.dataDirectory().orElse(NOWHERE), undone, plan);
    if (!data.facts().hasDataDir()) {
      plan.refuse(
          Code.ETCD_CONFIG_UNSUPPORTED,
          "etcd's settings on %s name no data directory that exists.".formatted(labelOf(host)),
          "Put etcd's unit or manifest back as it was at the restore. The run keeps the manifests that it has moved in %s."
              .formatted(RunFolder.of(undone)));
    }
    data.refuseIfMixedUp(plan);
    Downtime downtime = etcd.forUndo(data, plan);
    return data.prepare(undone, downtime, data::moveOldBack, plan);
  }

  /**
   * Plans a fence. A host whose etcd the runtime does not know is refused.
   *
   * @param method names the platform in that refusal
   */
  public Consumer<RunContext> prepareFence(
      RemoteHost other, RestoreMethod method, RunContext run, Plan.Builder plan) {
    EtcdRuntime etcd = read(other, run.runId());
    if (!etcd.isInstalled()) {
      EtcdProcesses.refuseAny(other, method, plan);
    }
    return etcd.fence(plan).addTo(plan);
  }

  public Consumer<RunContext> prepareUnfence(RemoteHost other, RunContext run, Plan.Builder plan) {
    return read(other, run.runId()).unfence().addTo(plan);
  }

  public Start prepareStart(JoiningMember member, RunContext run, Plan.Builder plan) {
    return StandardJoin.prepare(
        () -> read(member.host(), run.runId()).behindFence(), member, run, plan);
  }

  /** {@return why a host cannot join, whatever the state of the cluster} */
  public List<Refusal> check(String name, RemoteHost host) {
    return setUpRefusals(name, runtimes.read(host, NOWHERE).behindFence());
  }

  /** {@return the same, and the refusal of unreadable data that the join would meet} */
  public List<Refusal> checkNew(String name, RemoteHost host) {
    EtcdRuntime etcd = runtimes.read(host, NOWHERE).behindFence();
    Optional<Refusal> unreadable =
        etcd.dataDirectory()
            .flatMap(path ->
                HostDataRules.againstUnreadable(labelOf(host), name, HostData.on(host, path)));
    Optional<Refusal> data =
        unreadable.isPresent()
                && !etcd.join().isFenced()
                && !StandardJoin.mayWriteFirstLog(etcd.join())
            ? unreadable
            : Optional.empty();
    return Stream.concat(setUpRefusals(name, etcd).stream(), data.stream()).toList();
  }

  private static List<Refusal> setUpRefusals(String name, EtcdRuntime etcd) {
    return Stream.of(etcd.refusals(name), etcd.join().refusals(), etcd.startRefusals(false))
        .flatMap(List::stream)
        .toList();
  }

  private EtcdRuntime read(RemoteHost host, RunId run) {
    return runtimes.read(host, RunFolder.of(run));
  }
}
