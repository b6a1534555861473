package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.history.Histories;
import io.clusterrecovery.etcd.internal.history.HistoryRules;
import io.clusterrecovery.etcd.internal.history.HostHistory;
import io.clusterrecovery.etcd.internal.history.KnownHost;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the data on the hosts that a restore fences with the data that it restores. The hosts of
 * lost members are left out: the caller has given their data up.
 */
final class RestoreHistories {
  /** In the journal, with a member's name: an attempt has found it on the survivor's side. */
  private static final String KEPT = "kept-";

  /** Likewise, on another side. The fences of an attempt can hide that from the next one. */
  private static final String APART = "apart-";

  /** In the journal: the ids of the members whose data the accepted plan gives up. */
  private static final String COMPARED = "comparedMembers";

  private final RestoreSettings settings;
  private final RunContext run;
  private @Nullable CompletableFuture<List<HostHistory>> asked;

  /**
   * Begins to ask the hosts if that is due, so that silent ones are awaited with the other looks.
   */
  RestoreHistories(RestoreSettings settings, RunContext run) {
    this.settings = settings;
    this.run = run;
    if (isDue()) {
      asked = ask();
    }
  }

  /** {@return whether no earlier attempt has made this comparison} */
  boolean isDue() {
    return RestoreCheckpoint.of(run).isEmpty() || hasNewWord();
  }

  /** {@return whether a person has named a side to keep, and no attempt has checked that name} */
  boolean hasNewWord() {
    return settings.kind().keep().filter(name -> run.remembered(KEPT + name).isEmpty()).isPresent();
  }

  private List<HostHistory> answers() {
    if (asked == null) {
      asked = ask();
    }
    return Concurrently.join(asked);
  }

  private CompletableFuture<List<HostHistory>> ask() {
    List<KnownHost> hosts = new ArrayList<>();
    settings
        .memberHosts()
        .forEach((name, host) -> {
          if (!settings.lost().contains(name)) {
            hosts.add(KnownHost.of(name, KnownHost.Part.IS_EMPTIED, host));
          }
        });
    if (hosts.isEmpty()) {
      return CompletableFuture.completedFuture(List.of());
    }
    hosts.add(0, KnownHost.of(settings.memberName(), KnownHost.Part.STAYS, settings.survivor()));
    return Concurrently.start(() -> settings.histories().observe(hosts));
  }

  /** Adds refusals and warnings. The gate decides on hosts that it does not reach either. */
  void tell(RestoreSource source, QuorumObservation seen, Plan.Builder plan) {
    List<HostHistory> all = answers();
    if (all.isEmpty()) {
      return;
    }
    HostHistory survivor = all.get(0);
    survivor.failure().ifPresent(plan::refuse);
    List<HostHistory> reached = all.stream().filter(host -> isReached(host, seen)).toList();
    // The attempt that has found the named member on the survivor's side may have fenced it.
    Optional<String> keep =
        settings.kind().keep().map(name -> isDue() ? name : settings.memberName());
    Optional<Plan> decided = kept(source, survivor).map(new HistoryRules(reached, keep)::decide);
    decided.ifPresent(plan::addAll);
    if (decided.filter(found -> found.refusals().isEmpty()).isPresent()) {
      settings.kind().keep().ifPresent(name -> run.once(KEPT + name, () -> "yes"));
      run.once(
          COMPARED,
          () ->
              reached.stream()
                  .flatMap(host -> host.history().flatMap(MemberHistory::owner).stream())
                  .map(WalHead::memberId)
                  .collect(Collectors.joining(" ")));
    }
  }

  /** The gate does not look at a host that the survivor does not list, so its own failure tells. */
  private static boolean isReached(HostHistory host, QuorumObservation seen) {
    return host.failure().isEmpty()
        || seen.named(host.name())
            .map(member -> member.host().isReached())
            .orElse(!host.isSilent());
  }

  /** {@return the revision of each host's data, by the name of its member} */
  Map<String, Long> revisions() {
    return answers().stream()
        .collect(
            Collectors.toMap(
                HostHistory::name, host -> host.history().map(MemberHistory::revision).orElse(0L)));
  }

  /** {@return the ids of the members whose data was compared, also of those that nobody lists} */
  static Stream<String> comparedIds(RunContext run) {
    return run.remembered(COMPARED).stream()
        .flatMap(ids -> Stream.of(ids.split(" ", -1)))
        .filter(id -> !id.isEmpty());
  }

  /**
   * {@return the names of the members with another history} None, if nobody has written to the kept
   * one.
   */
  Set<String> givenUp(RestoreSource source) {
    List<HostHistory> all = answers();
    all.stream()
        .findFirst()
        .flatMap(survivor -> kept(source, survivor))
        .map(new HistoryRules(all, Optional.empty())::apartFrom)
        .ifPresent(names -> names.forEach(name -> run.once(APART + name, () -> "yes")));
    return all.stream()
        .filter(host -> run.remembered(APART + host.name()).isPresent())
        .flatMap(host -> Stream.concat(Stream.of(host.name()), host.found().stream()))
        .collect(Collectors.toSet());
  }

  /**
   * {@return whether another host records the removal of this host's member, which has no quorum}
   */
  boolean isRemoved(String name) {
    List<MemberHistory> all = new HistoryRules(answers(), Optional.empty()).histories();
    return all.stream()
        .filter(one -> one.name().equals(name) && one.state() != ProcessState.SERVES)
        .flatMap(one -> one.owner().stream())
        .anyMatch(owner -> all.stream().anyMatch(other -> other.hasRemoved(owner.memberId())));
  }

  /**
   * Adds the hosts of another history, and those that the survivor does not list and that may be
   * newer.
   */
  void tellLoss(RestoreSource source, QuorumObservation seen, LossLine loss) {
    HistoryRules rules = new HistoryRules(answers(), Optional.empty());
    answers().stream()
        .findFirst()
        .flatMap(survivor -> kept(source, survivor))
        .ifPresent(kept -> {
          long restored =
              source instanceof RestoreSource.FromSnapshot from
                  ? from.snapshot().contents().revision()
                  : kept.revision();
          rules.histories().stream()
              .filter(one -> !one.isBlank() && !one.isFenced() && !one.name().equals(kept.name()))
              .filter(one ->
                  Histories.areApart(kept, one, rules.histories())
                      || (kept.members().isEmpty() && isBeside(source, one))
                      || (seen.named(one.name()).isEmpty() && one.revision() > restored))
              .forEach(one -> loss.addAhead(one.name()));
          rules.perhapsApartFrom(kept).stream()
              .filter(
                  name -> source instanceof RestoreSource.FromSnapshot || !name.equals(kept.name()))
              .forEach(loss::addPerhapsForced);
        });
    if (source instanceof RestoreSource.FromSnapshot from) {
      Histories.perhapsDropped(
              rules.histories(),
              Histories.idsOf(from.snapshot()),
              from.snapshot().contents().revision())
          .forEach(loss::addPerhapsForced);
    }
  }

  /** The revisions of two histories cannot be compared. */
  private static boolean isBeside(RestoreSource source, MemberHistory member) {
    return source instanceof RestoreSource.FromSnapshot from
        && !member.members().isEmpty()
        && !Histories.shares(member, from.snapshot());
  }

  private Optional<MemberHistory> kept(RestoreSource source, HostHistory survivor) {
    return source instanceof RestoreSource.FromSnapshot from
        ? survivor
            .history()
            .filter(own -> !own.isBlank())
            .or(() -> Optional.of(restored(from.snapshot())))
        : survivor.history();
  }

  /** A survivor without data will have the snapshot's Kubernetes cluster, with new ids. */
  private MemberHistory restored(Snapshot snapshot) {
    return new MemberHistory(
        settings.memberName(),
        ProcessState.STOPPED,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        snapshot.contents().revision(),
        snapshot.contents().kubernetes().identity(),
        false,
        List.of());
  }
}
