package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.PortProbe.Place;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A machine from which a {@link PortWatch} tries ports. Equal lookouts share one record. */
public interface Lookout {
  /** The machine on which the SDK runs. */
  Lookout HERE = new LocalLookout();

  static Lookout on(RemoteHost host) {
    return new PortProbe.OnHost(host);
  }

  /** How one attempt at one port has ended. */
  enum Outcome {
    OPEN,
    /** The connection was refused, by that machine or by this one. */
    CLOSED,
    UNRESOLVED,
    /** The network has said that it finds no such machine. */
    UNREACHABLE,
    /** Nothing has answered in the whole time. */
    LATE,
    /** The lookup of the name may have used up the time. */
    UNTRIED;

    /** {@return whether the attempt has found no machine} */
    boolean isSilent() {
      return this == LATE || this == UNREACHABLE;
    }
  }

  /**
   * One attempt at some ports.
   *
   * @param took its time, with the way to the lookout; zero on a host without a network
   */
  record Attempt(Map<Place, Outcome> outcomes, Duration took) {}

  /**
   * Tries all ports at the same time, and gives each so many seconds.
   *
   * @throws io.clusterrecovery.RecoveryException if the lookout cannot ask
   */
  Attempt tryPorts(List<Place> ports, int seconds);
}
