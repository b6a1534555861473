package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.Code;
import io.clusterrecovery.internal.shared.failure.Refusals;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** The connections and files that one description closes. Thread-safe. */
public final class OpenResources implements AutoCloseable {
  private final Deque<AutoCloseable> open = new ConcurrentLinkedDeque<>();
  private final Map<Class<?>, AutoCloseable> shared = new HashMap<>();
  private volatile boolean closed;

  /** Takes a resource over. One that an interrupted call opens too late is closed at once. */
  public <T extends AutoCloseable> T add(T resource) {
    open.push(resource);
    if (closed) {
      close();
    }
    return resource;
  }

  /** {@return the one resource of this type} The first call opens it. */
  public synchronized <T extends AutoCloseable> T share(Class<T> type, Supplier<T> opening) {
    AutoCloseable resource = shared.get(type);
    if (resource == null) {
      resource = add(opening.get());
      shared.put(type, resource);
    }
    return type.cast(resource);
  }

  /**
   * {@return the result of a look} A look whose connections were closed under it has seen nothing.
   */
  public <T> T whileOpen(Supplier<T> look) {
    boolean wasOpen = !closed;
    T seen = look.get();
    if (wasOpen && closed) {
      throw Refusals.refused(
          Code.INTERRUPTED,
          "The cluster's description was closed during the call.",
          "Open it again.");
    }
    return seen;
  }

  /** Closes the newest first, so a tunnel before its host. A failure keeps no other one open. */
  @Override
  public void close() {
    closed = true;
    for (AutoCloseable next = open.poll(); next != null; next = open.poll()) {
      try {
        next.close();
      } catch (Exception e) {
        LoggerFactory.getLogger(OpenResources.class).warn(next + " was not closed", e);
      }
    }
  }
}
