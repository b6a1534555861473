package io.clusterrecovery.site.internal.cluster;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.site.WaitLimit;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;

/** The limits that the caller has set; the other waits keep their defaults. */
public record WaitLimits(Map<WaitLimit, Duration> given) {
  public static final WaitLimits DEFAULTS = new WaitLimits(Map.of());

  public WaitLimits {
    given = Map.copyOf(given);
  }

  public WaitLimits with(WaitLimit wait, Duration limit) {
    Map<WaitLimit, Duration> more = new HashMap<>(given);
    more.put(requireNonNull(wait, "wait"), Limits.positive("limit", limit));
    return new WaitLimits(more);
  }

  /** {@return the builder, with the limit of this wait if there is one} */
  public <B> B set(WaitLimit wait, B builder, BiFunction<B, Duration, B> setter) {
    Duration limit = given.get(wait);
    return limit == null ? builder : setter.apply(builder, limit);
  }
}
