package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime;
import io.clusterrecovery.etcd.internal.platform.StandardMethod;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.Supervised;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The SDK's own restore, undo, fence and rejoin, over the {@link ModelRuntime}. */
final class ModelPlatform implements RestoreMethod, MemberStarter, Supervised {
  /** The data directory of each host. */
  static final String DATA = "/var/lib/etcd";

  private static final StandardMethod METHOD =
      new StandardMethod(
          (host, folder) -> new ModelRuntime(ModelHost.of(host), folder), Optional.empty());

  private final ModelWorld world;

  ModelPlatform(ModelWorld world) {
    this.world = world;
  }

  @Override
  public EtcdService service() {
    return new ModelService();
  }

  @Override
  public Restoration prepare(Order order, RunContext run, Plan.Builder plan) {
    return MisplacedGate.prepare(
        world,
        order.gate(),
        gate ->
            METHOD.prepare(
                new Order(
                    order.host(),
                    order.snapshot(),
                    order.memberName(),
                    order.peerUrl(),
                    order.token(),
                    order.revisionBump(),
                    gate),
                run,
                plan));
  }

  @Override
  public Restoration prepareOwnData(OwnDataOrder order, RunContext run, Plan.Builder plan) {
    return METHOD.prepareOwnData(order, run, plan);
  }

  @Override
  public boolean restoresOwnData() {
    return true;
  }

  @Override
  public Undo prepareUndo(RemoteHost host, RunId undone, RunContext run, Plan.Builder plan) {
    return METHOD.prepareUndo(host, undone, plan);
  }

  @Override
  public Consumer<RunContext> prepareRestart(
      RemoteHost host, boolean revisionsRaised, RunContext run, Plan.Builder plan) {
    return nothing -> {};
  }

  @Override
  public Optional<String> dataDirectory(RemoteHost host) {
    return Optional.of(DATA);
  }

  @Override
  public EtcdPresence presence(RemoteHost host, EtcdMember member) {
    return ModelHost.of(host)
        .does(
            "look for etcd",
            at ->
                at.runs || at.crashes()
                    ? EtcdPresence.runs("etcd runs")
                    : EtcdPresence.stopped(""));
  }

  @Override
  public Consumer<RunContext> prepareFence(RemoteHost other, RunContext run, Plan.Builder plan) {
    return METHOD.prepareFence(other, this, run, plan);
  }

  @Override
  public Consumer<RunContext> prepareUnfence(RemoteHost other, RunContext run, Plan.Builder plan) {
    return METHOD.prepareUnfence(other, run, plan);
  }

  /** A new host of the model has no settings, so it takes the peer URL that it is given. */
  @Override
  public Start prepareStart(JoiningMember member, RunContext run, Plan.Builder plan) {
    EtcdRuntime.Reader reader =
        (host, folder) -> new ModelRuntime(ModelHost.of(host), folder, member.peerUrl());
    return new StandardMethod(reader, Optional.empty()).prepareStart(member, run, plan);
  }

  @Override
  public List<Refusal> checkNew(String name, RemoteHost host) {
    return METHOD.checkNew(name, host);
  }

  @Override
  public String toString() {
    return "etcd of the model";
  }
}
