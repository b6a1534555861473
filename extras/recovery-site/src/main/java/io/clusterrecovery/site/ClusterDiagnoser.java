package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.internal.shared.failure.LibraryConflicts;
import io.clusterrecovery.internal.shared.host.PortWatch;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.diagnosis.SiteObserver;
import io.clusterrecovery.site.internal.scope.ScopedCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says what is wrong with a control plane, and how to get out with the least loss. It looks at all
 * hosts at the same time, and changes nothing. Immutable and thread-safe.
 */
public final class ClusterDiagnoser {
  private final Cluster cluster;
  private final List<String> lost;
  private final Optional<Path> snapshot;
  private final boolean hashLarge;

  private ClusterDiagnoser(Builder settings) {
    this.cluster = settings.cluster;
    this.lost = List.copyOf(settings.lost);
    this.snapshot = Optional.ofNullable(settings.snapshot);
    this.hashLarge = settings.hashLarge;
  }

  /** {@return a builder} The description stays the caller's. */
  public static Builder on(ClusterDescription cluster) {
    return new Builder(requireNonNull(cluster, "cluster").unwrap());
  }

  /**
   * {@return the diagnosis} A host that does not answer is part of it, and no failure.
   *
   * @throws RefusedException if the snapshot cannot be used, or the platform has no diagnosis
   */
  public Diagnosis diagnose() {
    return PortWatch.during(this::diagnoseInScope);
  }

  private Diagnosis diagnoseInScope() {
    if (cluster.hasPresentMasters()) {
      return diagnosePresent();
    }
    if (!cluster.hosts().stream().map(ClusterHost::name).toList().containsAll(lost)) {
      return diagnoseWithin(search());
    }
    Diagnosis found = diagnoseDescribed();
    if (provesScope(found)) {
      return found;
    }
    Cluster present = search();
    // The scope also tells the cluster's own backups from a copy's.
    if (present.hosts().equals(cluster.hosts())
        && present.scope().hints().isEmpty()
        && !found.hasBackup()) {
      return found;
    }
    return diagnoseWithin(present);
  }

  private Cluster search() {
    return ScopedCluster.forDiagnosis(cluster, lost, snapshot);
  }

  private Diagnosis diagnoseWithin(Cluster present) {
    Builder again = new Builder(present);
    present.hosts().stream().map(ClusterHost::name).filter(lost::contains).forEach(again::lost);
    snapshot.ifPresent(again::snapshot);
    again.hashLarge = hashLarge;
    return again.build().diagnosePresent();
  }

  /**
   * A lost master is no longer one once its successor serves at its peer URL, or once etcd has its
   * full size without it.
   */
  private Diagnosis diagnosePresent() {
    Diagnosis found = diagnoseDescribed();
    List<ClusterHost> serving = hostsOf(found, one -> one.etcd() == MemberHealth.Etcd.SERVING);
    List<ClusterHost> removed = hostsOf(found, one -> one.etcd() == MemberHealth.Etcd.REMOVED);
    boolean whole = serving.size() >= cluster.countWrittenMembers();
    List<ClusterHost> succeeded =
        hostsOf(found, one -> lost.contains(one.name()) && one.host() != MemberHealth.Host.ANSWERS)
            .stream()
            .filter(old ->
                serving.stream().anyMatch(old::sharesPeerUrlWith)
                    || (whole && removed.contains(old)))
            .toList();
    return succeeded.isEmpty() ? found : diagnoseWithin(cluster.without(succeeded));
  }

  private List<ClusterHost> hostsOf(Diagnosis found, Predicate<MemberHealth> wanted) {
    List<String> names = found.members().stream().filter(wanted).map(MemberHealth::name).toList();
    return cluster.hosts().stream().filter(host -> names.contains(host.name())).toList();
  }

  /**
   * {@return whether a search can find nothing new} That holds if all hosts serve as one cluster,
   * or if only the host answers from which the others were discovered.
   */
  private boolean provesScope(Diagnosis found) {
    long on =
        found.members().stream().filter(one -> one.host() != MemberHealth.Host.SILENT).count();
    return found.members().size() > 1
        && cluster.connections().caller().options().findAny().isEmpty()
        && (found.situation() == Situation.HEALTHY
            || (cluster.connections().isDiscovered() && on == 1));
  }

  private Diagnosis diagnoseDescribed() {
    Set<String> notes = new ConcurrentSkipListSet<>();
    return LibraryConflicts.refusing(() ->
        UnreadNotes.collect(
            notes::add, () -> cluster.connections().resources().whileOpen(() -> look(notes))));
  }

  private Diagnosis look(Set<String> notes) {
    return new Diagnosis(
        new SiteObserver(cluster, new SiteObserver.Request(lost, snapshot, hashLarge), notes)
            .observe());
  }

  @Override
  public String toString() {
    return "ClusterDiagnoser of " + cluster;
  }

  /** Collects the settings. Not thread-safe. */
  public static final class Builder {
    private final Cluster cluster;
    private final List<String> lost = new ArrayList<>();
    private @Nullable Path snapshot;
    private boolean hashLarge;

    private Builder(Cluster cluster) {
      this.cluster = cluster;
    }

    /**
     * Compares the members' keys also if a database has more than 256 MiB. Writes can time out
     * while a member computes its hash.
     */
    public Builder hashLargeDatabases() {
      hashLarge = true;
      return this;
    }

    /** Sets the newest snapshot that you have, so that the advice can compare and use it. */
    public Builder snapshot(Path file) {
      snapshot = SetOnce.value("snapshot", snapshot, file);
      return this;
    }

    /**
     * Vouches that these hosts are off for good. A host that answers is judged as it is.
     *
     * @throws IllegalArgumentException if the cluster has no such host
     */
    public Builder lost(String... names) {
      Stream.of(names)
          .map(each -> ScopedCluster.findHost(cluster, each))
          .map(ClusterHost::name)
          .forEach(lost::add);
      return this;
    }

    /** {@return the diagnoser} Does no I/O. */
    public ClusterDiagnoser build() {
      return new ClusterDiagnoser(this);
    }

    @Override
    public String toString() {
      return "ClusterDiagnoser of " + cluster + ", not built yet";
    }
  }
}
