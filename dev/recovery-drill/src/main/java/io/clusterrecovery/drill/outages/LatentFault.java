package io.clusterrecovery.drill.outages;

import io.clusterrecovery.Code;
import java.util.Optional;

/**
 * Changes or takes away one thing, and the cluster keeps working.
 *
 * @param id the kind, a colon, and the thing
 * @param inject a shell script
 * @param before a script that sets the survivor up and restarts its etcd; may be empty
 * @param listedAs the code under which a check lists it as not proven, if none can find it
 */
record LatentFault(String id, Place place, String inject, String before, Optional<Code> listedAs) {
  /** Where the scripts run. */
  enum Place {
    SURVIVOR,
    OPERATOR,
    NEW_HOST
  }

  static LatentFault onSurvivor(String id, String inject) {
    return new LatentFault(id, Place.SURVIVOR, inject, "", Optional.empty());
  }

  static LatentFault onOperator(String id, String inject) {
    return new LatentFault(id, Place.OPERATOR, inject, "", Optional.empty());
  }

  LatentFault unprovable(Place where, Code code) {
    return new LatentFault(id, where, inject, before, Optional.of(code));
  }

  LatentFault after(String setUp) {
    return new LatentFault(id, place, inject, setUp, listedAs);
  }

  String kind() {
    return id.split(":", 2)[0];
  }
}
