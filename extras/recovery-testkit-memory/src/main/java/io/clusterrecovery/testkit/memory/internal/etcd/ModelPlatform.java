package io.clusterrecovery.testkit.memory.internal.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Upload;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.RestoreMethod.Gate;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.health.EtcdService;
import io.clusterrecovery.etcd.internal.health.Supervised;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** How etcd runs on hosts of the model: a platform of one's own, as any caller can write it. */
final class ModelPlatform implements RestoreMethod, MemberStarter, Supervised {
  /** The data directory of each host. */
  static final String DATA = "/var/lib/etcd";

  private final ModelWorld world;
  private final Optional<SlowWork> slowWork;

  /**
   * A platform.
   *
   * @param slowWork what happens during slow work; without it, nothing takes time
   */
  ModelPlatform(ModelWorld world, Optional<SlowWork> slowWork) {
    this.world = world;
    this.slowWork = slowWork;
  }

  @Override
  public EtcdService service() {
    return new ModelService();
  }

  private static String folder(RunId run) {
    return "/var/lib/cluster-recovery/" + run;
  }

  private static <T> T on(RemoteHost host, String what, Function<Machine, T> act) {
    return ((ModelHost) host).does(what, act);
  }

  private static Change change(String id, RemoteHost host, String from, String to) {
    return Change.of(id + "@" + host.name(), id, host.name(), from, to);
  }

  // ---- RestoreMethod ----------------------------------------------------------------------------

  @Override
  public Restoration prepare(Order order, RunContext run, Plan.Builder plan) {
    String folder = folder(run.runId());
    String snapshot = folder + "/snapshot.db";
    Runnable beside =
        () -> {
          pause(order.host(), "begin the upload", SlowWork::uploadStarts);
          approach(order.gate(), run);
          order.host().upload(Upload.of(order.snapshot().file(), snapshot), sent -> {});
          approach(order.gate(), run);
          pause(order.host(), "start the restore tool", SlowWork::toolStarts);
          on(
              order.host(),
              "restore beside",
              at -> {
                Agreed content = world.snapshot(requireNonNull(at.files.get(snapshot)));
                Data made = world.etcd().restored(content, at, order.revisionBump());
                requireRoom(at, order.host());
                at.kept.put(folder + "/restored", made);
                return true;
              });
        };
    return restoration(
        order.host(),
        run,
        plan,
        order.gate(),
        beside,
        at -> requireNonNull(at.kept.remove(folder + "/restored")),
        at -> world.snapshot(order.snapshot().sha256()));
  }

  @Override
  public Restoration prepareOwnData(OwnDataOrder order, RunContext run, Plan.Builder plan) {
    return restoration(
        order.host(),
        run,
        plan,
        order.gate(),
        () -> {},
        at -> world.etcd().forced(at.data()),
        at -> requireNonNull(at.kept.get(folder(run.runId()) + "/old-data")).agreed());
  }

  @Override
  public boolean restoresOwnData() {
    return true;
  }

  /** A platform that was written for an earlier release calls this before and after the upload. */
  @SuppressWarnings("deprecation")
  private static void approach(Gate gate, RunContext run) {
    gate.approach(run);
  }

  /** Starts something on a host, and waits as long as that takes. */
  private void pause(RemoteHost host, String what, Function<SlowWork, Duration> starts) {
    world.pause(on(host, what, at -> slowWork.map(starts).orElse(Duration.ZERO)));
  }

  private static void requireRoom(Machine at, RemoteHost host) {
    if (at.full) {
      throw new RefusedException(
          new Refusal(Code.DISK_FULL, host.name() + " has no room.", "Free some space there."),
          null);
    }
  }

  /**
   * A restore in the order that the SDK asks for.
   *
   * @param beside makes the new data beside the old
   * @param taken gives the new data, once etcd is stopped
   * @param source gives what the new data must hold
   */
  private Restoration restoration(
      RemoteHost host,
      RunContext run,
      Plan.Builder plan,
      Gate gate,
      Runnable beside,
      Function<Machine, Data> taken,
      Function<Machine, Agreed> source) {
    String old = folder(run.runId()) + "/old-data";
    Change make = change("restore beside", host, "none", "new");
    Change replace = change("replace the data", host, "old", "restored");
    boolean inPlace = on(host, "is it in place", at -> at.kept.containsKey(old));
    if (!inPlace) {
      plan.change(make);
      gate.changes().forEach(plan::change);
    }
    plan.change(replace);
    return new Restoration() {
      @Override
      public boolean inPlace() {
        return inPlace;
      }

      @Override
      public boolean serving() {
        return false;
      }

      @Override
      public Optional<String> restoredDirectory() {
        return Optional.of(DATA);
      }

      @Override
      public boolean raisesRevisions() {
        return true;
      }

      @Override
      public void carryOut(RunContext acting) {
        if (!inPlace) {
          if (world.lacks(Rule.FRESH_PROOF)) {
            gate.pass(acting);
          }
          acting.change(make, beside);
          if (!world.lacks(Rule.GATE) && !world.lacks(Rule.FRESH_PROOF)) {
            gate.pass(acting);
          }
        }
        acting.change(replace, () -> on(host, "replace the data", this::replaced));
      }

      private boolean replaced(Machine at) {
        if (!at.kept.containsKey(old)) {
          world.etcd().stop(at);
          Data made = taken.apply(at);
          at.kept.put(old, at.data);
          at.replace(made);
          world.restored(source.apply(at));
        }
        at.fenced = false;
        world.etcd().start(at);
        return true;
      }
    };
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
    return on(
        host,
        "look for etcd",
        at -> at.runs || at.crashes() ? EtcdPresence.runs("etcd runs") : EtcdPresence.stopped(""));
  }

  @Override
  public Consumer<RunContext> prepareFence(RemoteHost other, RunContext run, Plan.Builder plan) {
    if (on(other, "is it fenced", at -> at.fenced)) {
      return nothing -> {};
    }
    Change fence = change("fence", other, "may start", "stopped for good");
    plan.change(fence);
    return acting ->
        acting.change(
            fence,
            () -> {
              on(
                  other,
                  "fence",
                  at -> {
                    at.fenced = !world.lacks(Rule.FENCE);
                    world.etcd().stop(at);
                    return true;
                  });
              pause(other, "wait for the stop", SlowWork::fenceStarts);
            });
  }

  // ---- MemberStarter ----------------------------------------------------------------------------

  @Override
  public Start prepareStart(JoiningMember member, RunContext run, Plan.Builder plan) {
    RemoteHost host = member.host();
    boolean old =
        member.stage() == Stage.NEW && on(host, "is there old data", at -> at.data != null);
    Change aside = change("move old data aside", host, "old", "none");
    return new Start() {
      @Override
      public Optional<Change> clearing() {
        return old ? Optional.of(aside) : Optional.empty();
      }

      @Override
      public void clear() {
        on(host, "move old data aside", at -> moveAside(at, run));
      }

      @Override
      public void start(List<String> initialCluster) {
        on(
            host,
            "start etcd",
            at -> {
              at.fenced = false;
              at.peerUrl = member.peerUrl();
              world.etcd().join(at, initialCluster);
              return true;
            });
      }

      @Override
      public void undo() {
        on(host, "stop etcd, and move its data aside", at -> moveAside(at, run));
      }
    };
  }

  private boolean moveAside(Machine at, RunContext run) {
    world.etcd().stop(at);
    if (at.data != null) {
      at.kept.put(folder(run.runId()) + "/aside-" + at.kept.size(), at.data());
      at.replace(null);
    }
    return true;
  }

  @Override
  public String toString() {
    return "etcd of the model";
  }
}
