package io.clusterrecovery;

import java.util.function.Supplier;

/** The listener of a run that was given none; nobody, unless a prompt or a script says so. */
final class DefaultListener {
  private static volatile Supplier<EventListener> maker = () -> EventListener.NONE;

  private DefaultListener() {}

  static void madeBy(Supplier<EventListener> listeners) {
    maker = listeners;
  }

  /** {@return a listener for one more run} */
  static EventListener next() {
    return maker.get();
  }
}
