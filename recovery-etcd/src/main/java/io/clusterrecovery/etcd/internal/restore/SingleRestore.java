package io.clusterrecovery.etcd.internal.restore;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.JsonText;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.plan.Claims;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import io.clusterrecovery.internal.shared.plan.OldData;
import io.clusterrecovery.internal.shared.plan.SingleOperation;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import io.clusterrecovery.internal.stored.StoredOldData;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets a restore without a runbook continue when it is called again. Until the restore is verified,
 * the survivor keeps its state in {@code /var/lib/cluster-recovery/RUN/operation.json}.
 */
final class SingleRestore {
  /** The way on after a failure. */
  static final String NEXT =
      "Plan and run the same restore again to continue from here, or put the old data back with rollback().";

  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  /**
   * The stored form; the names of its components stay.
   *
   * @param members the ids of the members when the restore began, and of those in its snapshot
   */
  record Stored(
      String member,
      String source,
      boolean rewind,
      List<String> members,
      SingleOperation.State state) {}

  private final RestoreSettings settings;
  private final RestoreSource source;
  private final Optional<Stored> earlier;
  private String written = "";

  private SingleRestore(RestoreSettings settings, RestoreSource source, Optional<Stored> earlier) {
    this.settings = settings;
    this.source = source;
    this.earlier = earlier;
  }

  /**
   * Lets the run continue the survivor's newest restore, if that is the same one and unfinished.
   */
  static SingleRestore continueOrBegin(
      RestoreSettings settings,
      RestoreSource source,
      List<RestoreMarker> markers,
      List<RestoreRecord> verified,
      RunContext run) {
    SingleRestore fresh = new SingleRestore(settings, source, Optional.empty());
    Optional<SingleOperation> single = SingleOperation.of(run);
    Optional<RunId> unfinished =
        UnfinishedRestore.among(markers, verified)
            .filter(marker -> marker.undoing() == RestoreMarker.Undoing.NOT)
            .map(RestoreMarker::run);
    if (single.isEmpty() || unfinished.isEmpty()) {
      return fresh;
    }
    RunId id = unfinished.get();
    Optional<Stored> earlier = read(settings.survivor(), id).filter(fresh::isSameRestore);
    if (earlier.isEmpty() || !fresh.isSameOutage(id, earlier.get())) {
      return fresh;
    }
    if (!id.equals(run.runId()) || RestoreCheckpoint.of(run).isEmpty()) {
      single.get().continueRun(id, earlier.get().state());
    }
    return new SingleRestore(settings, source, earlier);
  }

  static Optional<Stored> read(RemoteHost survivor, RunId run) {
    Optional<byte[]> content = survivor.read(file(run));
    try {
      return content.isEmpty()
          ? Optional.empty()
          : Optional.of(JSON.readValue(content.get(), Stored.class));
    } catch (IOException e) {
      UnreadNotes.add("whether run %s can be continued".formatted(run), file(run) + " is damaged.");
      return Optional.empty();
    }
  }

  private boolean isSameRestore(Stored stored) {
    return stored.member().equals(settings.memberName())
        && stored.source().equals(source.id())
        && stored.rewind() == settings.rewind();
  }

  /** Nobody may have come back to a restore, while the restored or the old cluster has lived on. */
  private boolean isSameOutage(RunId id, Stored stored) {
    RemoteHost host = settings.survivor();
    List<EtcdMember> members;
    long revision;
    EtcdEndpoints etcd = EtcdEndpoints.of(settings.etcd());
    try (EtcdClient client = etcd.connect(etcd.first())) {
      members = client.members();
      revision = client.status().revision();
    } catch (EtcdCallException silent) {
      SurvivorData data = SurvivorData.of(host, settings.method());
      members = data.members();
      revision = data.revision();
    }
    boolean grown =
        members.stream()
            .anyMatch(one ->
                !stored.members().contains(one.id())
                    && !one.peerUrls().contains(settings.peerUrl()));
    return !grown
        && (revision <= StoredOldData.read(stored.state().acceptedLoss()).highest()
            || hasChangedSurvivor(id));
  }

  private boolean hasChangedSurvivor(RunId id) {
    RemoteHost host = settings.survivor();
    Plan.Builder undo = Plan.of("look", host.name());
    settings
        .method()
        .prepareUndo(host, id, RunContext.builder().listener(EventListener.NONE).build(), undo);
    return !undo.build().changes().isEmpty() || SurvivorFence.isBy(id, host);
  }

  void describe(RunContext run, Plan.Builder plan) {
    if (earlier.isPresent()) {
      plan.warn("This continues the unfinished restore of run %s.".formatted(run.runId()));
    }
  }

  /** {@return the same preparation, whose action stores its state before each change} */
  <R> Prepared<R> keepState(QuorumObservation seen, Prepared<R> prepared) {
    List<String> members =
        earlier
            .map(Stored::members)
            .orElseGet(() ->
                Stream.concat(
                        seen.members().stream().map(MemberEvidence::member),
                        source.members().stream())
                    .map(EtcdMember::id)
                    .distinct()
                    .toList());
    return new Prepared<>(
        prepared.plan(),
        run -> {
          Optional<SingleOperation> single = SingleOperation.of(run);
          return single.isPresent()
              ? carryOut(prepared, members, single.get(), run)
              : prepared.act().apply(run);
        });
  }

  private <R> R carryOut(
      Prepared<R> prepared, List<String> members, SingleOperation single, RunContext run) {
    if (earlier.isPresent()) {
      if (!single.hasAcceptedPlan()) {
        requireEarlierConsent(prepared.plan(), earlier.get(), run);
      }
      earlier.get().state().tasks().forEach(run::remains);
    }
    Runnable store = () -> store(members, single.state(), run.runId());
    single.beforeEachChange(store);
    R result;
    try {
      result = prepared.act().apply(run);
    } catch (RecoveryException e) {
      // The failure itself can have added a value, such as for members that have returned.
      throw written.isEmpty() && earlier.isEmpty()
          ? e
          : InnerSteps.cleanUpAfter(e, run, store, (first, second) -> first);
    } finally {
      single.beforeEachChange(() -> {});
    }
    HostCommands.runChecked(
        settings.survivor(),
        "removing the state of the restore",
        Command.of("rm", "-f", "--", file(run.runId())).asRoot());
    return result;
  }

  /** A call without a plan may give up only the data that the earlier call has found. */
  private void requireEarlierConsent(Plan plan, Stored stored, RunContext run) {
    String next = "Make a plan, read its loss, and run that plan if you still want the restore.";
    if (settings.survivor().read(LockEntry.abandonmentFile(run.runId().value())).isPresent()) {
      throw Refusals.refused(
          Code.PLAN_DRIFTED,
          "Somebody has abandoned the restore of run %s.".formatted(run.runId()),
          next);
    }
    OldData accepted = StoredOldData.read(stored.state().acceptedLoss());
    OldData later = Claims.of(plan).oldData().beyond(List.of(accepted));
    if (!accepted.isEmpty() && !later.isEmpty()) {
      throw Refusals.refused(
          Code.PLAN_DRIFTED,
          "The old data may have taken writes since this restore was interrupted (%s)."
              .formatted(later.words()),
          next);
    }
  }

  private void store(List<String> members, SingleOperation.State state, RunId run) {
    String text =
        JsonText.of(
            JSON,
            new Stored(settings.memberName(), source.id(), settings.rewind(), members, state));
    if (!text.equals(written)) {
      HostFile.write(settings.survivor(), file(run), Secret.of(text));
      written = text;
    }
  }

  private static String file(RunId run) {
    return RunFolder.of(run) + "/operation.json";
  }
}
