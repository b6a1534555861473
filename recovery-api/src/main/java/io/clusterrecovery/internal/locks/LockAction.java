package io.clusterrecovery.internal.locks;

import io.clusterrecovery.Refusal;
import java.util.Optional;

/** The action that a run takes on a host's lock before it changes the host. */
sealed interface LockAction {

  /**
   * This run holds it.
   *
   * @param tookOverFrom whose lock it took the place of by force earlier
   */
  record Keep(Optional<String> tookOverFrom) implements LockAction {}

  /**
   * It can be taken.
   *
   * @param seen what it says now, empty if nobody holds it
   */
  record Take(String seen) implements LockAction {}

  /**
   * It is taken from who was named.
   *
   * @param seen what it says now
   * @param from whose it is
   */
  record TakeOver(String seen, String from) implements LockAction {}

  /** Its run is abandoned, and the plan lists that as a change. */
  record Abandon() implements LockAction {}

  /** It is another's. */
  record Refuse(Refusal why) implements LockAction {}
}
