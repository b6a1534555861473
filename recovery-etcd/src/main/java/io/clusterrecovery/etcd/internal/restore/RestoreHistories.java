package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.history.HistoryObserver;
import io.clusterrecovery.etcd.internal.history.HistoryRules;
import io.clusterrecovery.etcd.internal.history.HostHistory;
import io.clusterrecovery.etcd.internal.history.KnownHost;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.internal.shared.Concurrently;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Compares the data on the hosts that a restore fences with the data that it restores. The hosts of
 * lost members are left out: the caller has given their data up.
 */
final class RestoreHistories {
  private final RestoreSettings settings;
  private final CompletableFuture<List<HostHistory>> asked;

  /** Begins to ask the hosts, so that silent ones are awaited together with the other looks. */
  RestoreHistories(RestoreSettings settings) {
    this.settings = settings;
    List<KnownHost> hosts = new ArrayList<>();
    settings
        .memberHosts()
        .forEach(
            (name, host) -> {
              if (!settings.lost().contains(name)) {
                hosts.add(KnownHost.of(name, KnownHost.Part.IS_EMPTIED, host));
              }
            });
    if (hosts.isEmpty()) {
      this.asked = CompletableFuture.completedFuture(List.of());
    } else {
      hosts.add(0, KnownHost.of(settings.memberName(), KnownHost.Part.STAYS, settings.survivor()));
      this.asked =
          Concurrently.start(
              () -> new HistoryObserver(settings.method(), settings.service()).observe(hosts));
    }
  }

  /** Adds refusals and warnings. The gate decides on hosts that it does not reach either. */
  void tell(RestoreSource source, QuorumObservation seen, RunContext run, Plan.Builder plan) {
    List<HostHistory> all = Concurrently.join(asked);
    if (all.isEmpty()) {
      return;
    }
    HostHistory survivor = all.get(0);
    survivor.failure().ifPresent(plan::refuse);
    List<HostHistory> reached =
        all.stream()
            .filter(
                host ->
                    host.failure().isEmpty()
                        || seen.named(host.name())
                            .filter(member -> member.host().isReached())
                            .isPresent())
            .toList();
    Optional<MemberHistory> kept =
        source instanceof RestoreSource.FromSnapshot from
            ? survivor
                .history()
                .filter(own -> !own.isBlank())
                .or(() -> Optional.of(restored(from.snapshot())))
            : survivor.history();
    // An earlier attempt has found the named member on the survivor's side, and may have fenced it.
    Optional<String> keep =
        settings
            .kind()
            .keep()
            .map(name -> RestoreCheckpoint.of(run).isPresent() ? settings.memberName() : name);
    kept.map(new HistoryRules(reached, keep)::decide).ifPresent(plan::addAll);
  }

  /** A survivor without data will have the snapshot's Kubernetes cluster, with new ids. */
  private MemberHistory restored(Snapshot snapshot) {
    return new MemberHistory(
        settings.memberName(),
        MemberHistory.State.STOPPED,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        snapshot.contents().revision(),
        snapshot.contents().kubernetes().identity(),
        false,
        List.of());
  }
}
