package io.clusterrecovery.etcd.internal.sources;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.history.SharedIds;
import io.clusterrecovery.etcd.internal.memberdata.DataCheck;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.memberdata.HostLog;
import io.clusterrecovery.etcd.internal.sources.SurvivorState.Known;
import io.clusterrecovery.etcd.internal.sources.SurvivorState.Source;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.etcd.internal.status.StatusObservation;
import io.clusterrecovery.etcd.internal.status.StatusObserver;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.util.List;
import java.util.Optional;

/**
 * Finds out how current a survivor's etcd is. It asks etcd, or reads the files if etcd is silent.
 *
 * @param name the name of its member
 * @param named whether the caller gave that name, so that the data has to belong to that member
 * @param etcd how its etcd is reached, if it is
 */
public record SurvivorObserver(
    String name, boolean named, RemoteHost host, Optional<EtcdCluster> etcd) {
  /** Never throws for what is wrong with the host. */
  public Candidate observe(StatusObserver observer) {
    try {
      return candidate(observer.examine(host, etcd.map(cluster -> () -> cluster), List.of()));
    } catch (RecoveryException e) {
      return Candidate.unknown(name, "its data could not be read: " + e.found());
    }
  }

  /** {@return the candidate after a second look, which only a shared member id needs} */
  public Candidate locate(Candidate first, SharedIds shared) {
    try {
      return new Candidate(
          first.state(),
          first.history().map(one -> shared.locate(one, host)),
          first.damage(),
          first.arbiter(),
          first.last());
    } catch (RecoveryException e) {
      return Candidate.unknown(name, "its data could not be read: " + e.found());
    }
  }

  private Candidate candidate(StatusObservation seen) {
    DataCheck files = seen.files();
    Optional<HostDatabase> database = seen.database().get();
    boolean live = seen.reply().listing().isPresent();
    if (!live && (database.isEmpty() || files.data() == MemberHealth.Data.UNKNOWN)) {
      return Candidate.unknown(
          name,
          "its data could not be read: "
              + (files.open() ? "etcd keeps writing to it" : files.evidence())
              + (files.open()
                  ? seen.reply()
                      .denied()
                      .map(why -> ", and the SDK cannot ask it: " + why)
                      .orElse("")
                  : ""));
    }
    MemberHistory history = MemberHistory.of(name, seen, List::of).orElseThrow();
    return known(live ? database.map(history::correctedBy).orElse(history) : history, seen);
  }

  /** A host that was given as one member and is another is not compared. */
  private Candidate known(MemberHistory history, StatusObservation seen) {
    DataCheck files = seen.files();
    Optional<String> damage =
        files.data().isBroken()
            ? Optional.of(files.data().phrase() + "; " + files.evidence())
            : Optional.empty();
    Optional<EtcdMember> member = history.entry();
    if (member.isEmpty()) {
      return Candidate.unknown(name, damage.orElse("its own member list does not contain it"));
    }
    if (named && member.get().started() && !MemberName.means(name, member.get())) {
      return Candidate.unknown(
          name, "the data there belongs to member " + MemberName.label(member.get()));
    }
    return new Candidate(
        new Known(
            named || !member.get().started() ? name : member.get().name(),
            history.owner().map(WalHead::clusterId).orElse(""),
            history.identity(),
            member.get().role(),
            DataSource.of(name, files).map(DataSource::index).orElse(seen.index()),
            history.revision(),
            seen.database().get().flatMap(HostDatabase::newest),
            seen.reply().listing().isPresent() ? Source.ETCD : Source.OWN_DATA),
        Optional.of(history),
        damage,
        seen.service().get().arbiter(),
        seen.directory()
            .get()
            .filter(any -> damage.isEmpty() && history.state() != ProcessState.SERVES)
            .flatMap(directory -> HostLog.findLast(host, directory)));
  }
}
