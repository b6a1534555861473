package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.hold.ApiServerStop;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.platform.FenceRecord;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Fences the survivor itself, for a restore that needs its etcd stopped earlier than the method
 * would stop it. The method's own start lets etcd go; {@link #lift} lets the rest go.
 */
record SurvivorFence(RestoreSettings settings, List<Change> changes, Consumer<RunContext> fence) {

  /** Refuses a method that cannot start a fenced survivor again. */
  static void requireSupport(RestoreSettings settings) {
    if (settings.service().filter(EtcdService::startsFencedSurvivor).isEmpty()) {
      throw Refusals.refused(
          Code.PLATFORM_UNSUPPORTED,
          "%s can neither rewind nor restore from a copy of the database."
              .formatted(settings.method()),
          "Use the platform's own procedure, or restore a snapshot when quorum is lost.");
    }
  }

  static SurvivorFence prepare(RestoreSettings settings, RunContext run, Plan.Builder whole) {
    Plan.Builder own = Plan.of("fence", settings.survivor().name());
    Consumer<RunContext> fence = settings.method().prepareFence(settings.survivor(), run, own);
    RestoreGate.tell(own.build(), whole);
    return new SurvivorFence(settings, own.build().changes(), fence);
  }

  void carryOut(RunContext run) {
    HostFile.write(
        settings.survivor(),
        RunFolder.of(run.runId()) + FenceRecord.WHOLE_SURVIVOR,
        Secret.of("yes\n"));
    fence.accept(run);
  }

  /** {@return whether that run has fenced its survivor} */
  static boolean isBy(RunId run, RemoteHost survivor) {
    return survivor.read(RunFolder.of(run) + FenceRecord.WHOLE_SURVIVOR).isPresent();
  }

  /** Plans the end of the fence, and the start of API servers that a rewind has stopped. */
  static Consumer<RunContext> prepareLift(RestoreSettings settings, Plan.Builder plan) {
    RemoteHost host = settings.survivor();
    Change change =
        Change.of(
            "unfence/survivor@" + host.name(),
            "let etcd's clients start again",
            host.name(),
            "kept from starting",
            "may run");
    plan.change(change);
    return run -> run.change(change, () -> lift(settings));
  }

  /** The plan has this as one change, so the method's own changes stay out of the journal. */
  private static void lift(RestoreSettings settings) {
    RunContext quiet = RunContext.builder().listener(EventListener.NONE).build();
    settings
        .method()
        .prepareUnfence(settings.survivor(), quiet, Plan.of("unfence", ""))
        .accept(quiet);
    if (settings.rewind()) {
      Stream.concat(Stream.of(settings.survivor()), settings.apiHosts().stream())
          .distinct()
          .forEach(ApiServerStop::start);
    }
  }
}
