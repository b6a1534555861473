package io.clusterrecovery.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.history.SharedIds;
import io.clusterrecovery.etcd.internal.sources.Candidate;
import io.clusterrecovery.etcd.internal.sources.SurvivorObserver;
import io.clusterrecovery.etcd.internal.sources.SurvivorRules;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares several survivors and a snapshot before a restore. Recommends one survivor, and shows
 * how much each choice would lose.
 *
 * <ol>
 *   <li>Asks every candidate's etcd, all at the same time, which member it is, whether it votes,
 *       its commit index and revision; that is answered without quorum.
 *   <li>If an etcd does not answer, reads the same from its files: its database page by page, and
 *       the newest file of its write-ahead log (normally 64 MB), which contains the commit index
 *       (etcd, {@code server/storage/wal}). Deletes its copy of that file afterwards.
 *   <li>Recommends the source that restores most: a voter's own data, a copy of a damaged voter's
 *       database, or the snapshot. Never recommends a learner or an arbiter, and recommends no
 *       survivor if the candidates belong to different clusters.
 * </ol>
 *
 * <p>The data of the lost members is unknown, so the real loss may be larger than shown. The
 * comparison changes nothing, and is safe to run at any time. Immutable and thread-safe.
 *
 * <p>The diagnosis and a restore's plan rank sources in the same way. Of two members with sound
 * data, the one with the later log is better. Otherwise the revision that each source restores
 * decides, and the survivor's data is preferred to an equal snapshot. Only sources of one history
 * are compared, so a snapshot from before an earlier restore never outranks today's data. A copy of
 * a damaged member's database is refused if a peer has equally recent, intact data.
 */
public final class SurvivorChoice {
  private final RestoreMethod method;
  private final List<SurvivorObserver> candidates;
  private final @Nullable Path snapshot;

  private SurvivorChoice(Builder settings) {
    this.method = settings.method;
    this.candidates = List.copyOf(settings.candidates);
    this.snapshot = settings.snapshot;
  }

  /**
   * {@return a builder}
   *
   * @param method the way etcd runs on the candidates' hosts; it gives the data directory
   */
  public static Builder by(RestoreMethod method) {
    return new Builder(requireNonNull(method, "method"));
  }

  /**
   * Checks all candidates and recommends one. If a candidate cannot be checked, the advice says so;
   * that is not an exception.
   *
   * @throws RefusedException if the snapshot cannot be read or is damaged
   */
  public SurvivorAdvice compare() {
    Optional<Snapshot> inspected = Optional.ofNullable(snapshot).map(Snapshot::inspect);
    // The comparison needs only the figures.
    inspected.ifPresent(Snapshot::release);
    List<Candidate> states =
        Concurrently.map(candidates, each -> each.observe(SupervisedEtcd.statusOf(method)));
    SharedIds shared =
        new SharedIds(
            SupervisedEtcd.statusOf(method),
            states.stream().flatMap(one -> one.history().stream()).toList());
    return SurvivorRules.advice(
        IntStream.range(0, states.size())
            .mapToObj(i -> candidates.get(i).locate(states.get(i), shared))
            .toList(),
        inspected);
  }

  @Override
  public String toString() {
    return "choice between "
        + String.join(", ", candidates.stream().map(SurvivorObserver::name).toList());
  }

  /** Collects the settings. Not thread-safe. */
  public static final class Builder {
    private final RestoreMethod method;
    private final List<SurvivorObserver> candidates = new ArrayList<>();
    private @Nullable Path snapshot;

    private Builder(RestoreMethod method) {
      this.method = method;
    }

    /**
     * Adds a survivor; each name can be given once.
     *
     * @param name the name of its etcd member
     * @param host its host
     * @param etcd its own client endpoint, the first one of these
     */
    public Builder candidate(String name, RemoteHost host, EtcdCluster etcd) {
      return add(new SurvivorObserver(name, true, host, Optional.of(etcd)));
    }

    /** Adds a survivor whose etcd is not asked. The SDK reads its files instead. */
    public Builder candidate(String name, RemoteHost host) {
      return add(new SurvivorObserver(name, true, host, Optional.empty()));
    }

    /**
     * Adds a survivor whose member's name is not known: the SDK takes the name from the host's
     * data. Its etcd is not asked.
     */
    public Builder candidate(RemoteHost host) {
      return add(new SurvivorObserver(host.name(), false, host, Optional.empty()));
    }

    /**
     * Compares a snapshot too.
     *
     * @param file as for {@link Snapshot#inspect}
     */
    public Builder snapshot(Path file) {
      this.snapshot = SetOnce.value("snapshot", this.snapshot, file);
      return this;
    }

    /** {@return the choice; nothing is looked at yet} */
    public SurvivorChoice build() {
      if (candidates.isEmpty()) {
        throw new IllegalStateException("no candidate was given: add one with candidate(…)");
      }
      return new SurvivorChoice(this);
    }

    private Builder add(SurvivorObserver candidate) {
      requireNonNull(candidate.name(), "name");
      requireNonNull(candidate.host(), "host");
      if (candidates.stream().anyMatch(c -> c.name().equals(candidate.name()))) {
        throw new IllegalStateException(
            "candidate '%s' was given already".formatted(candidate.name()));
      }
      candidates.add(candidate);
      return this;
    }

    @Override
    public String toString() {
      return "SurvivorChoice of " + candidates.size() + " hosts, not built yet";
    }
  }
}
