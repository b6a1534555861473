package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.JournalCopy;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.history.HostHistory;
import io.clusterrecovery.etcd.internal.history.KnownHost;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.history.PastRestore;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.members.Place;
import io.clusterrecovery.etcd.internal.platform.DataUndo;
import io.clusterrecovery.internal.shared.host.Labeled;
import io.clusterrecovery.internal.shared.host.NameLookup;
import io.clusterrecovery.internal.shared.host.RunAge;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the data that a rollback would start, and looks for clusters beside it. Changes nothing.
 */
record RollbackObserver(RestoreSettings settings, RunId undone, Plan.Builder plan) {
  private static final Duration RESOLVING = Duration.ofSeconds(5);

  /** The way on after a rollback that would make a second cluster. */
  static final String KEEP_OTHER =
      "Keep the other cluster: abandon the run if it still has locks, and follow 'recover diagnose'.";

  /**
   * {@return the data on these hosts and on the survivor, as the rollback leaves it}
   *
   * @param serving the places of members that serve, and have no login
   * @param moved whether the survivor's old data is aside
   */
  List<MemberHistory> readHistories(
      Map<String, RemoteHost> others, List<Place> serving, boolean moved) {
    List<KnownHost> known = new ArrayList<>();
    others.forEach((name, host) -> known.add(KnownHost.of(name, KnownHost.Part.STAYS, host)));
    if (!moved) {
      known.add(KnownHost.of(settings.memberName(), KnownHost.Part.STAYS, settings.survivor()));
    }
    List<HostHistory> seen =
        settings.histories().observe(known).stream().filter(host -> !isStranger(host)).toList();
    seen.forEach(host -> host.failure().ifPresent(plan::refuse));
    seen.forEach(host ->
        host.unread().ifPresent(why -> refuseUnread("The database on " + host.name(), why)));
    List<MemberHistory> all = new ArrayList<>();
    if (moved) {
      readOldData().ifPresent(all::add);
    }
    seen.forEach(host -> host.history().ifPresent(all::add));
    serving.forEach(place -> askEndpoint(place).ifPresent(all::add));
    return all;
  }

  private Optional<MemberHistory> askEndpoint(Place place) {
    EtcdEndpoints own = EtcdEndpoints.of(settings.etcd());
    EtcdEndpoints there = own.at(place.endpoints(own.first()));
    try {
      return Optional.of(settings.histories().observe(there));
    } catch (RefusedException e) {
      plan.refuse(
          Code.QUORUM_UNKNOWN,
          "etcd serves on %s, and the SDK can neither log in there nor read its member list. The rollback might start a second cluster beside it."
              .formatted(place.labelWithAddress()),
          "Repair the network between the masters, or the login to that host. Then roll back again.");
      return Optional.empty();
    }
  }

  /**
   * {@return the data that the rollback leaves on the survivor}
   *
   * @param moved whether that is aside
   */
  SurvivorData oldData(boolean moved) {
    return SurvivorData.in(
        settings.survivor(),
        () -> moved ? findAside() : settings.method().dataDirectory(settings.survivor()));
  }

  private Optional<String> findAside() {
    return DataUndo.find(settings.survivor(), settings.method(), undone).map(DataUndo::oldData);
  }

  /** A lost member's address may have a new owner. */
  private boolean isStranger(HostHistory host) {
    return settings.lost().contains(host.name())
        && !host.found().isEmpty()
        && !host.found().contains(host.name())
        && host.history().filter(MemberHistory::isFenced).isEmpty();
  }

  /** {@return empty for data that is damaged or absent, since no cluster comes back from that} */
  private Optional<MemberHistory> readOldData() {
    RemoteHost host = settings.survivor();
    Optional<String> found = findAside();
    if (found.isEmpty() || !(HostData.on(host, found.get()) instanceof HostData.Of log)) {
      return Optional.empty();
    }
    String aside = found.get();
    try {
      return Optional.of(
          MemberHistory.ofFiles(
              settings.memberName(),
              Optional.of(log.owner()),
              HostDatabase.read(host, aside),
              PastRestore.readAll(host).stream()
                  .filter(past -> !past.record().run().equals(undone.value()))
                  .toList()));
    } catch (IOException e) {
      if (!HostDatabase.isLost(host, aside, e)) {
        refuseUnread("The old database on " + Labeled.labelOf(host), FailureText.of(e));
      }
      return Optional.empty();
    }
  }

  private void refuseUnread(String database, String why) {
    plan.refuse(
        Code.FILE_UNREADABLE,
        "%s could not be read, so the rollback might start a second cluster: %s."
            .formatted(database, why),
        "Correct the cause, or switch that host off unless it is the survivor. Then roll back again.");
  }

  /**
   * {@return the new masters, for a survivor that has lost the verified data and so cannot list
   * them} The journals of that run and of later ones name them; otherwise the plan refuses.
   */
  List<Master> findNewMasters() {
    Optional<List<Master>> fresh = readNewMasters();
    if (fresh.isEmpty()) {
      plan.refuse(
          Code.QUORUM_UNKNOWN,
          hasLostData()
              + ", and no journal there names the masters that may have joined its cluster.",
          "Run 'recover diagnose' with all masters that you have now. The old data stays on the host, and its file member/snap/db can be restored as a snapshot.");
    }
    return fresh.orElse(List.of());
  }

  /** Adds the refusal or the warning for one of those masters. */
  void tellOfNewMaster(Master master, boolean runs) {
    String label = RollbackProof.labelOf(master);
    if (runs) {
      plan.refuse(
          Code.TWO_CLUSTERS,
          "%s, but etcd runs on the new master %s.".formatted(hasLostData(), label),
          KEEP_OTHER);
    } else if (NameLookup.findOrNote(settings.survivor(), master.address(), RESOLVING).isEmpty()) {
      plan.refuse(
          Code.QUORUM_UNKNOWN,
          "%s, and cannot resolve the address of the new master %s."
              .formatted(hasLostData(), label),
          "Let that name resolve there, such as by /etc/hosts. Then roll back again.");
    } else {
      plan.warn(
          "The new master %s may have the restored cluster's later writes. The rollback gives those up: keep etcd off there."
              .formatted(label));
    }
  }

  private String hasLostData() {
    return "%s has lost the restored data".formatted(Labeled.labelOf(settings.survivor()));
  }

  /** {@return empty if they are unknown} On OpenShift, masters join that no plan has named. */
  private Optional<List<Master>> readNewMasters() {
    RemoteHost host = settings.survivor();
    List<RunId> runs = JournalCopy.runsOn(host);
    List<RunHistory> since =
        runs.stream()
            .filter(run -> runs.contains(undone) && !RunAge.isOlder(run.value(), undone.value()))
            .flatMap(run -> JournalCopy.read(host, run).stream())
            .toList();
    boolean named =
        !since.isEmpty()
            && since.stream().allMatch(run -> run.accepted().isPresent())
            && settings
                .service()
                .filter(one -> one.operator().isPresent() || one.restoresOnlySnapshots())
                .isEmpty();
    return named
        ? Optional.of(since.stream().flatMap(run -> run.newMasters().stream()).distinct().toList())
        : Optional.empty();
  }
}
