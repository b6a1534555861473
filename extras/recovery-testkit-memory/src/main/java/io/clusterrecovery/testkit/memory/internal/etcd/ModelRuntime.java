package io.clusterrecovery.testkit.memory.internal.etcd;

import static io.clusterrecovery.etcd.internal.platform.RestoreSequence.change;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.DataUndo;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime.Programs;
import io.clusterrecovery.etcd.internal.platform.FenceRecord;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster.Version;
import io.clusterrecovery.etcd.internal.setup.EtcdSettings;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Stops and starts etcd on a host of the model. The stop of a restore is a fence.
 *
 * @param peerUrl the peer URL with which etcd would join
 */
record ModelRuntime(ModelHost host, String runFolder, URI peerUrl) implements EtcdRuntime {
  ModelRuntime(ModelHost host, String runFolder) {
    this(host, runFolder, host.machine().peerUrl());
  }

  @Override
  public boolean isInstalled() {
    return true;
  }

  @Override
  public List<Refusal> refusals(String memberName) {
    return List.of();
  }

  @Override
  public Optional<EtcdSettings> settings() {
    return Optional.of(EtcdSettings.ofPod(List.of("etcd"), Map.of()));
  }

  @Override
  public Optional<String> dataDirectory() {
    return Optional.of(ModelPlatform.DATA);
  }

  @Override
  public Optional<Version> version() {
    return Version.in(ModelClient.VERSION);
  }

  @Override
  public String state() {
    return host.does("look for etcd", at -> at.runs ? "etcd runs" : "etcd is stopped");
  }

  @Override
  public List<String> logged(List<String> phrases) {
    return List.of();
  }

  @Override
  public Downtime forRestore(RestorePaths paths) {
    return new Downtime(
        act(
            change(host, "stop", "stop etcd", "as it is", "stopped"),
            at -> {
              at.files.putIfAbsent(paths.unitState(), at.enabled ? "ActiveState=active" : "");
              at.fencedBy = runFolder;
              fenceEtcd(at);
            }),
        act(
            change(host, "start", "start etcd", "stopped", "a cluster of one"),
            at -> {
              release(at);
              etcd().start(at);
            }));
  }

  @Override
  public Downtime forUndo(DataUndo data, Plan.Builder plan) {
    Actions stop =
        act(data.change("stop", "stop etcd", "a cluster of one", "stopped"), this::fenceEtcd);
    boolean ranBefore = data.ranBefore();
    Actions start =
        act(
            data.change("start", "start etcd", "stopped", "as it was before the restore"),
            at -> {
              at.fenced &= !at.fencedBy.equals(runFolder);
              if (ranBefore || data.isRestored()) {
                etcd().start(at);
              }
            });
    boolean starts =
        data.isMoved()
            || (data.wasStopped()
                && new ModelService().fencedBy(host).equals(Optional.of(runFolder)));
    return new Downtime(stop.onlyIf(data.isMoved()), start.onlyIf(starts));
  }

  @Override
  public Programs programs(RestorePaths paths) {
    return Programs.installed(version(), Optional.of("/usr/local/bin/etcd"));
  }

  @Override
  public Actions fence(Plan.Builder plan) {
    Change fence =
        Change.of("fence@" + host.name(), "fence", host.name(), "may start", "stopped for good");
    return Actions.of(
            fence,
            run -> {
              perform(
                  "fence",
                  at -> {
                    at.fenced = !host.world().lacks(Rule.FENCE);
                    at.fencedBy = runFolder;
                    etcd().stop(at);
                  });
              host.pause("wait for the stop", SlowWork::fenceStarts);
            })
        .onlyIf(!hasFence());
  }

  @Override
  public Actions unfence() {
    Change unfence =
        Change.of(
            "unfence@" + host.name(), "unfence", host.name(), "stopped for good", "may start");
    return act(
            unfence,
            at -> {
              release(at);
              if (at.data != null) {
                etcd().start(at);
              }
            })
        .onlyIf(hasFence());
  }

  @Override
  public void unfenceStopped(RunContext run) {
    perform("unfence", ModelRuntime::release);
  }

  @Override
  public Optional<String> foreignFence() {
    return new ModelService()
        .fencedBy(host)
        .filter(run -> !run.equals(runFolder))
        .filter(run -> !FenceRecord.isOnlyAStop(host, ModelPlatform.DATA, run))
        .map(run -> "call InMemoryCluster.liftFence");
  }

  @Override
  public Join join() {
    return new Join() {
      @Override
      public String subject(JoiningMember member) {
        return host.name();
      }

      @Override
      public boolean isFenced() {
        return hasFence();
      }

      @Override
      public boolean hasBegun() {
        return host.does("does it join", at -> at.enabled && !at.joining.isEmpty());
      }

      @Override
      public void stop(RunContext run) {
        perform("stop etcd", ModelRuntime.this::block);
      }

      @Override
      public void start(List<String> initialCluster, RunContext run) {
        perform(
            "start etcd",
            at -> {
              release(at);
              at.peerUrl = peerUrl;
              etcd().join(at, initialCluster);
            });
      }

      @Override
      public Optional<String> failure() {
        return Optional.empty();
      }

      /* The model's hosts run no clients of etcd. */
      @Override
      public void unfence() {}
    };
  }

  private boolean hasFence() {
    return host.does("is it fenced", at -> at.fenced);
  }

  private void fenceEtcd(Machine at) {
    if (!at.fenced) {
      at.fenced = true;
      at.fencedBy = runFolder;
    }
    etcd().stop(at);
  }

  private void block(Machine at) {
    at.blocked = true;
    etcd().stop(at);
  }

  private static void release(Machine at) {
    at.blocked = false;
    at.fenced = false;
  }

  private ModelEtcd etcd() {
    return host.world().etcd();
  }

  private Actions act(Change change, Consumer<Machine> effect) {
    return Actions.of(change, run -> perform(change.what(), effect));
  }

  private void perform(String what, Consumer<Machine> effect) {
    host.does(
        what,
        at -> {
          effect.accept(at);
          return true;
        });
  }
}
