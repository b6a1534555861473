package io.clusterrecovery.site.internal.operations;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.host.HostLogin;
import io.clusterrecovery.internal.shared.plan.Composition;
import io.clusterrecovery.internal.shared.plan.Filling;
import io.clusterrecovery.internal.shared.plan.Provisioning;
import io.clusterrecovery.internal.shared.plan.SettingList;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.recovery.NamedStep;
import io.clusterrecovery.site.internal.recovery.NewMasters;
import io.clusterrecovery.site.internal.recovery.SiteAssembly;
import io.clusterrecovery.site.internal.sitefile.Masters;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The masters that are lost, and those that take their places in the same order. */
public record Succession(Cluster cluster, List<ClusterHost> lost, NewMasters masters) {

  /** Plans an operation whose hosts have yet to be made. */
  interface Preview {
    /**
     * {@return what it will do, and what it would refuse in any case}
     *
     * @param there the new masters that exist already
     * @param step makes the operation for some masters
     */
    Plan of(
        RunContext run,
        String operation,
        List<Master> there,
        Function<List<Master>, RecoveryStep<?>> step);
  }

  /** {@return the described hosts that are neither lost nor new} */
  List<ClusterHost> staying(Cluster described) {
    List<String> others =
        Stream.concat(lost.stream().map(ClusterHost::name), masters.names().stream()).toList();
    return described.hosts().stream().filter(host -> !others.contains(host.name())).toList();
  }

  /** {@return the lost masters whose places are free} A present master may have taken one. */
  List<ClusterHost> places() {
    return lost.stream()
        .filter(host -> host.runs(ClusterHost.Role.ETCD))
        .filter(host ->
            host.peerUrl().isEmpty()
                || staying(cluster).stream()
                    .noneMatch(other -> other.peerUrl().equals(host.peerUrl())))
        .toList();
  }

  /**
   * Refuses if a master that stays is silent while others answer. An outdated description still has
   * the masters of an earlier outage, and these would get their records and clients back.
   */
  void requireStayingAnswer(Cluster described) {
    List<ClusterHost> staying =
        staying(described).stream().filter(host -> host.runs(ClusterHost.Role.ETCD)).toList();
    if (staying.size() < 2) {
      return;
    }
    List<String> silent =
        Concurrently.map(
                staying,
                host ->
                    HostLogin.attempt(described.connections().briefly(host.master()))
                        .filter(look -> look.reach() == Reach.SILENT)
                        .map(_ -> host.name()))
            .stream()
            .flatMap(Optional::stream)
            .toList();
    if (!silent.isEmpty() && silent.size() < staying.size()) {
      throw Refusals.refused(
          Code.HOST_UNREACHABLE,
          "These masters do not answer, and are not named as lost: %s."
              .formatted(String.join(", ", silent)),
          "Switch them on. If they are gone for good, name them with %s too, or take them out of the description."
              .formatted(Setting.LOST));
    }
  }

  /** {@return the step, held to these masters also when it has made some of them already} */
  public <R> RecoveryStep<R> declaring(RecoveryStep<R> step) {
    return new NamedStep<>(
        step.operation(),
        run -> {
          declare(run);
          return step.prepare(run);
        });
  }

  /** {@return the defaults of an operation that depends on the new masters alone} */
  <B> Filling<B> filling(Supplier<B> base, Function<List<Master>, B> whole, Preview preview) {
    return new Filling<>() {
      @Override
      public B base() {
        return base.get();
      }

      @Override
      public boolean hasNewMasters() {
        return masters.any();
      }

      @Override
      public Optional<B> findWhole() {
        if (!(masters instanceof NewMasters.Given)) {
          return Optional.empty();
        }
        SiteAssembly.requireDistinct(masters.there(), staying(cluster));
        return Optional.of(whole.apply(masters.there()));
      }

      @Override
      public <R> Prepared<R> prepare(
          RunContext run, String operation, Function<B, RecoveryStep<R>> build) {
        return Succession.this.prepare(run, operation, whole.andThen(build), preview);
      }
    };
  }

  /** Plans the operation for all new masters, or defers it behind the step that makes them. */
  <R> Prepared<R> prepare(
      RunContext run,
      String operation,
      Function<List<Master>, RecoveryStep<R>> step,
      Preview preview) {
    Composition.Earlier earlier = declare(run);
    List<Master> there = masters.find();
    List<String> missing = findMissing(there);
    if (missing.isEmpty()) {
      RecoveryStep<R> own = forMasters(there, step);
      own.hosts().forEach(run::lockAlso);
      return own.prepare(run);
    }
    if (!missing.stream().allMatch(name -> Provisioning.isPlanned(name, earlier.changes()))) {
      throw Refusals.refused(
          Code.STEP_REFUSED,
          "These new masters do not exist yet: %s.".formatted(String.join(", ", missing)),
          "Make them first, with %s.".formatted(Setting.MAKING_STEP));
    }
    return Composition.defer(
        preview.of(run, operation, there, step::apply), "the new masters are made first");
  }

  /** A provisioner's answer is input, and a wrong one is no fault of the program. */
  private <R> RecoveryStep<R> forMasters(
      List<Master> there, Function<List<Master>, RecoveryStep<R>> step) {
    try {
      SiteAssembly.requireDistinct(there, staying(cluster));
      return step.apply(there);
    } catch (IllegalArgumentException e) {
      throw Refusals.refused(
          Code.STEP_REFUSED,
          "The new masters cannot be used: %s.".formatted(FailureText.of(e)),
          "Correct them, and try again.",
          e);
    }
  }

  List<String> findMissing(List<Master> there) {
    return masters.names().stream()
        .filter(name -> there.stream().map(Master::name).noneMatch(name::equals))
        .toList();
  }

  /**
   * Tells the runbook what an approval covers. These lines are the same before and after the hosts
   * are made.
   */
  Composition.Earlier declare(RunContext run) {
    return Composition.declareAll(
        run,
        () -> {
          List<String> fresh =
              masters instanceof NewMasters.Given
                  ? masters.there().stream()
                      .map(master ->
                          master.name() + " at " + String.join(" and ", master.addresses()))
                      .toList()
                  : masters.names();
          List<ClusterHost> taken = places().stream().limit(fresh.size()).toList();
          SettingList list = new SettingList();
          for (int i = 0; i < fresh.size(); i++) {
            list.add(
                "new master",
                fresh.get(i) + (i < taken.size() ? ", for " + taken.get(i).master() : ""));
          }
          return list.addAll(
              "lost master",
              Masters.of(lost.stream().filter(host -> !taken.contains(host)).toList()));
        });
  }

  /** {@return the words for an address that is not known yet} */
  static String addressOf(String master) {
    return "the address of " + master;
  }
}
