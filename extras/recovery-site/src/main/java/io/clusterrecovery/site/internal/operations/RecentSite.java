package io.clusterrecovery.site.internal.operations;

import io.clusterrecovery.Clock;
import io.clusterrecovery.site.internal.recovery.Site;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The last search for the present masters. Each search waits for the silent hosts, so the builders
 * of one runbook share it. Thread-safe.
 */
public final class RecentSite {
  private static final Duration HOLDS = Duration.ofMinutes(1);

  private final Clock clock;
  private volatile @Nullable Found last;

  private record Found(Site site, Duration at) {}

  public RecentSite(Clock clock) {
    this.clock = clock;
  }

  public Optional<Site> find() {
    return Optional.ofNullable(last)
        .filter(found -> clock.elapsed().minus(found.at()).compareTo(HOLDS) < 0)
        .map(Found::site);
  }

  public Site renew(Supplier<Site> search) {
    Site site = search.get();
    last = new Found(site, clock.elapsed());
    return site;
  }
}
