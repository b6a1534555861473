package io.clusterrecovery.etcd.internal.members;

import java.util.List;
import java.util.stream.Collectors;

/** The strongest sign of life at one place. */
public record Sighting(Place place, Place.Sign sign) {

  /**
   * {@return those at which another part of the old cluster runs}
   *
   * @param started whether the restored data serves already
   */
  public static List<Sighting> running(List<Sighting> all, boolean started) {
    return all.stream().filter(one -> one.place.kind().isStoppedBy(one.sign, started)).toList();
  }

  /** {@return the places, as a list in a sentence} */
  public static String labels(List<Sighting> all) {
    return all.stream()
        .map(one -> one.place().label())
        .distinct()
        .collect(Collectors.joining(", "));
  }

  /** {@return each place once, in order} A new master may have the name of an old one. */
  public static List<String> labelsWithAddresses(List<Sighting> found) {
    return found.stream().map(one -> one.place().labelWithAddress()).distinct().sorted().toList();
  }
}
