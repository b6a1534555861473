package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.members.Place;
import io.clusterrecovery.etcd.internal.members.Places;
import io.clusterrecovery.etcd.internal.members.Sighting;
import io.clusterrecovery.internal.shared.plan.Permissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The {@link Places} of a rollback. Members may run while the old data goes back, and the plan
 * compares those. One that returns later may serve another cluster, so the rollback asks again
 * before it starts any data.
 *
 * @param running those at which the plan has found an etcd
 */
record RollbackProof(RestoreSettings settings, Places places, List<Sighting> running) {

  /**
   * Asks all places. Call this before the plan reads the hosts, so that no return falls between the
   * two looks.
   *
   * @param old the data that the rollback leaves on the survivor
   * @param further masters that may have joined the restored cluster
   */
  static RollbackProof of(RestoreSettings settings, SurvivorData old, List<Master> further) {
    RemoteHost host = settings.survivor();
    List<GivenMaster> masters = new ArrayList<>(settings.others().masters());
    further.forEach(one ->
        masters.add(
            new GivenMaster(labelOf(one), Optional.of(one.address()), Optional.empty(), true)));
    Places places =
        new RestorePlaces(settings, masters, old.members(), List.of(), any -> false, any -> true)
            .collect(SupersededPlaces.read(host, RestoreMarker.on(host)), Map.of(), old.identity());
    return new RollbackProof(settings, places, settings.placeObserver().findRunning(places, false));
  }

  static String labelOf(Master further) {
    return "%s (%s)".formatted(further.name(), further.address());
  }

  boolean runsOn(Master further) {
    return running.stream().anyMatch(one -> one.place().label().equals(labelOf(further)));
  }

  /** {@return the places of members that serve, besides those whose hosts the plan can read} */
  List<Place> servingBesides(Collection<RemoteHost> readable) {
    return running.stream()
        .filter(one -> one.sign() == Place.Sign.QUORUM)
        .map(Sighting::place)
        .filter(place -> place.login().filter(readable::contains).isEmpty())
        .toList();
  }

  /** Does the rollback's work. The run looks before the first change at which the check is due. */
  void guard(Consumer<RunContext> work, RunContext run) {
    Permissions permissions = Permissions.of(run);
    permissions.setCheckDue(true);
    permissions.withCheck(
        () -> {
          requireNoneBack(run);
          // From now on, the rollback itself starts members.
          permissions.setCheckDue(false);
        },
        () -> work.accept(run));
    permissions.setCheckDue(false);
  }

  private void requireNoneBack(RunContext run) {
    List<Place> known = running.stream().map(Sighting::place).toList();
    List<Sighting> back =
        settings.placeObserver().findRunning(places.only(place -> !known.contains(place)), false);
    if (!back.isEmpty()) {
      throw run.failure(
          Code.PLAN_DRIFTED,
          "etcd has started on %s since the rollback was planned, so the rollback has started nothing."
              .formatted(
                  MemberName.inWords(
                      back.stream().map(one -> one.place().label()).distinct().toList())),
          "Repeat the rollback: its plan compares the data on all hosts that answer.",
          null);
    }
  }
}
