package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.host.HostLogin;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The masters that were to join again, and have died before they did. The run goes on without them.
 * Thread-safe.
 */
public final class DiedBeforeRejoin {
  private final Site site;
  private final List<Master> rejoining;
  private volatile List<Master> dead = List.of();

  public DiedBeforeRejoin(Site site, List<Master> rejoining) {
    this.site = site;
    this.rejoining = rejoining;
  }

  /** {@return those of the last look} */
  public List<Master> all() {
    return dead;
  }

  public List<Master> leaveOutOf(List<Master> masters) {
    return masters.stream().filter(master -> !dead.contains(master)).toList();
  }

  /** Asks the hosts, and returns whether one more has died. */
  public boolean lookAgain() {
    List<Master> before = dead;
    dead =
        ReadOnlyWork.run(() ->
                Concurrently.map(
                    rejoining, master -> Stream.of(master).filter(this::isDead).toList()))
            .stream()
            .flatMap(List::stream)
            .toList();
    return !before.containsAll(dead);
  }

  /**
   * {@return the hosts that a check before the first change looks at} Only a resumed run leaves any
   * out: a new one is told which masters are lost.
   */
  public List<Master> toCheck(List<Master> masters, RunContext run) {
    if (rejoining.isEmpty()
        || LockEntry.readOn(site.host(site.survivor()))
            .filter(lock -> lock.run().equals(run.runId().value()))
            .isEmpty()) {
      return masters;
    }
    lookAgain();
    return leaveOutOf(masters);
  }

  private boolean isDead(Master master) {
    return isDead(site, master, HostLogin.slowLimit(site.host(master)));
  }

  /** A host that answers at all has another fault, which its plan names. */
  static boolean isDead(Site site, Master master, Duration limit) {
    RemoteHost host = site.host(master);
    return HostLogin.attempt(host, limit, () -> false)
        .filter(failure ->
            !failure.isAnswered(() ->
                PortProbe.findsSsh(site.host(site.survivor()), host, List.of(master.address()))))
        .isPresent();
  }
}
