package io.clusterrecovery.etcd.internal.members;

import java.util.List;
import java.util.stream.Collectors;

/** The strongest sign of life at one place. */
public record Sighting(Place place, Place.Sign sign) {

  /** {@return the places, as a list in a sentence} */
  public static String labels(List<Sighting> all) {
    return all.stream()
        .map(one -> one.place().label())
        .distinct()
        .collect(Collectors.joining(", "));
  }
}
