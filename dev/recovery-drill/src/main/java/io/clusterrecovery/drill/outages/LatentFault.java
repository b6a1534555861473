package io.clusterrecovery.drill.outages;

import io.clusterrecovery.Code;
import java.util.Optional;

/**
 * Takes one thing away that a working cluster does not miss.
 *
 * @param id the kind, a colon, and the thing
 * @param inject a shell script
 * @param undo likewise; the operator's files are put back without one
 * @param listedAs the code under which a check lists it as not proven, if none can find it
 */
record LatentFault(String id, Place place, String inject, String undo, Optional<Code> listedAs) {
  /** Where the scripts run. */
  enum Place {
    SURVIVOR,
    OPERATOR,
    NEW_HOST
  }

  static LatentFault onSurvivor(String id, String inject, String undo) {
    return new LatentFault(id, Place.SURVIVOR, inject, undo, Optional.empty());
  }

  static LatentFault onOperator(String id, String inject) {
    return new LatentFault(id, Place.OPERATOR, inject, "true", Optional.empty());
  }

  LatentFault unprovable(Place where, Code code) {
    return new LatentFault(id, where, inject, undo, Optional.of(code));
  }

  String kind() {
    return id.split(":", 2)[0];
  }
}
