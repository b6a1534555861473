package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth.Data;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.memberdata.DataCheck;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.memberdata.HostLog;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.members.EtcdOnHost;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.sources.DataSource;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.etcd.internal.storage.LogPosition;
import io.clusterrecovery.etcd.internal.storage.WalBacklog;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.etcd.internal.voters.StoredMembers;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The data on the hosts of a restore. A member that crashes on damaged data looks alive for a
 * moment at each start; this tells it from one that can come back.
 *
 * @param checks by the members' names
 * @param directories where each check has looked; a fence can move the settings that tell this
 */
record MemberData(
    RestoreSettings settings,
    Map<String, DataCheck> checks,
    Map<String, String> directories,
    List<String> crashes,
    MovedMembers moved) {

  static final String ANOTHER_MASTER =
      "If the cluster has another master, run 'recover diagnose' there: it may have all data.";

  /** Looks at the survivor unless its etcd answers, and at each other host that has a member. */
  static MemberData of(RestoreSettings settings, QuorumObservation seen) {
    if (settings.service().isEmpty()
        || seen.members().stream().anyMatch(m -> m.client() == ClientAnswer.READ_SUCCEEDED)) {
      return none(settings);
    }
    Map<String, RemoteHost> hosts = new TreeMap<>(settings.otherHosts());
    if (!seen.members().isEmpty()) {
      hosts.keySet().removeIf(name -> seen.named(name).filter(m -> m.host().hasMember()).isEmpty());
    }
    if (seen.status().isEmpty() && !settings.kind().emptyHost()) {
      hosts.put(settings.memberName(), settings.survivor());
    }
    Map<String, DataCheck> checks = new ConcurrentSkipListMap<>();
    Map<String, String> directories = new ConcurrentSkipListMap<>();
    List<Optional<String>> crashes =
        Concurrently.map(
            List.copyOf(hosts.entrySet()),
            host -> {
              ServiceState state = state(settings.service().get(), host.getValue());
              Supplier<Optional<String>> directory =
                  () -> {
                    Optional<String> found = settings.method().dataDirectory(host.getValue());
                    found.ifPresent(path -> directories.put(host.getKey(), path));
                    return found;
                  };
              checks.put(host.getKey(), DataCheck.of(host.getValue(), directory, state::log));
              return state
                  .crash()
                  .map(crash -> "etcd on %s has ended with %s.".formatted(host.getKey(), crash));
            });
    return new MemberData(
        settings,
        checks,
        directories,
        crashes.stream().flatMap(Optional::stream).toList(),
        MovedMembers.read(settings, seen, hosts, checks));
  }

  static MemberData none(RestoreSettings settings) {
    return new MemberData(settings, Map.of(), Map.of(), List.of(), MovedMembers.NONE);
  }

  /**
   * {@return the members that the source names} If the survivor's data cannot tell who has joined
   * or left since a snapshot, another host's newer data does.
   */
  static List<EtcdMember> members(
      RestoreSettings settings, RestoreSource source, CompletableFuture<SurvivorData> own) {
    if (!(source instanceof RestoreSource.FromSnapshot from)
        || settings.memberHosts().isEmpty()
        || settings.service().isEmpty()
        || settings.rewind()
        || Concurrently.join(own) instanceof SurvivorData.Read) {
      return source.members();
    }
    return Concurrently.map(
            List.copyOf(settings.memberHosts().values()),
            host -> SurvivorData.of(host, settings.method()))
        .stream()
        .flatMap(data ->
            data instanceof SurvivorData.Read read ? Stream.of(read.data()) : Stream.empty())
        .filter(data -> data.consistentIndex() >= from.snapshot().contents().consistentIndex())
        .filter(data -> data.identity().equals(from.snapshot().contents().kubernetes().identity()))
        .filter(data ->
            data.stored().why().isEmpty()
                && data.current().stream().anyMatch(m -> m.name().equals(settings.memberName())))
        .max(
            Comparator.comparingLong(HostDatabase::consistentIndex)
                .thenComparingInt(data -> data.stored().removed().size()))
        .map(data -> StoredMembers.withFormer(data.current(), source.members()))
        .orElse(source.members());
  }

  /**
   * {@return the present revision of each other host's data that the plan could read} A host that
   * fails behind its fence must not hold the restore up, so it is left out.
   */
  Map<String, Long> readOthersAgain(RunContext run) {
    List<String> names =
        settings.otherHosts().keySet().stream()
            .filter(name -> !name.equals(settings.memberName()))
            .filter(name -> checks.getOrDefault(name, DataCheck.NO_DIRECTORY).revision() > 0)
            .toList();
    Map<String, Long> revisions = new ConcurrentSkipListMap<>();
    Concurrently.map(
            names,
            name -> {
              try {
                revisions.put(
                    name,
                    HostDatabase.revisionOfStopped(
                        requireNonNull(settings.otherHosts().get(name)),
                        requireNonNull(directories.get(name))));
                return Optional.<String>empty();
              } catch (IOException | RecoveryException e) {
                return Optional.of(OldDataWatch.UNKNOWN.formatted(name, FailureText.of(e)));
              }
            })
        .forEach(failure -> failure.ifPresent(run::line));
    return revisions;
  }

  static ServiceState state(EtcdService service, RemoteHost host) {
    return Reading.of(() -> service.state(host))
        .orNote("the state of etcd on " + labelOf(host))
        .orElse(ServiceState.UNKNOWN);
  }

  /** {@return the observation, in which members with damaged data are down unless they run now} */
  QuorumObservation applyTo(QuorumObservation seen) {
    return seen.with(member ->
        broken(member, seen)
            .or(() ->
                moved.judge(
                    member,
                    () ->
                        mayRun(
                            settings
                                .memberHosts()
                                .getOrDefault(member.member().name(), settings.survivor()),
                            member.member())))
            .map(member::down)
            .orElse(member));
  }

  /** {@return the observation, in which a member is down if its host has another cluster's data} */
  QuorumObservation withoutForeign(QuorumObservation seen) {
    EtcdOnHost foreign = new EtcdOnHost(EtcdOnHost.Etcd.CANNOT_START, "another cluster's data");
    return seen.with(m ->
        Optional.ofNullable(checks.get(MemberName.given(m.member())))
                .filter(check -> isOfOtherCluster(check, seen))
                .isPresent()
            ? m.down(foreign)
            : m);
  }

  /**
   * {@return whether that data is known to be of no voter of the survivor's cluster} A restore can
   * have kept the id of the cluster from which it is.
   */
  boolean isOfOtherCluster(DataCheck check, QuorumObservation seen) {
    return !isOfPeer(check, seen)
        || findOwner(seen)
            .flatMap(
                own -> check.owner().filter(other -> !other.clusterId().equals(own.clusterId())))
            .isPresent();
  }

  private Optional<EtcdOnHost> broken(MemberEvidence member, QuorumObservation seen) {
    boolean survivor = member.standing() == MemberEvidence.Standing.SURVIVOR;
    if (member.client() != ClientAnswer.SILENT
        || member.standing() == MemberEvidence.Standing.VOUCHED_LOST
        || !(survivor || member.host().hasMember())) {
      return Optional.empty();
    }
    return checks.entrySet().stream()
        .filter(check -> check.getValue().data().isBroken())
        // An empty directory does not show where a member that may run has its data.
        .filter(check -> check.getValue().data() != Data.NONE || !member.host().mayRun())
        .filter(check ->
            seen.named(check.getKey())
                .filter(named -> named.equals(member) || isSuccessor(member, named))
                .isPresent())
        .filter(check ->
            !mayRun(
                settings.memberHosts().getOrDefault(check.getKey(), settings.survivor()),
                member.member()))
        .map(check -> check.getValue().data())
        // A stopped host without data opens no port, so another machine has the member's address.
        .filter(data ->
            data != Data.NONE
                || member.peerPort() != MemberEvidence.PeerPort.OPEN
                || member.host().etcd() != EtcdOnHost.Etcd.DOES_NOT_RUN)
        .map(data ->
            new EtcdOnHost(
                EtcdOnHost.Etcd.CANNOT_START, data == Data.NONE ? "no data" : data.phrase()))
        .findFirst();
  }

  private static boolean isSuccessor(MemberEvidence member, MemberEvidence old) {
    return member.host().hasMember() && StoredMembers.succeeds(member.member(), old.member());
  }

  private boolean mayRun(RemoteHost host, EtcdMember member) {
    return Reading.of(() ->
            settings
                .method()
                .dataDirectory(host)
                .map(directory -> DataCheck.staysRunning(host, directory, member))
                .orElse(true))
        .orNote("whether etcd runs on " + labelOf(host))
        .orElse(true);
  }

  /** Names the members that have more than the source of the restore. */
  void tell(
      RestoreSource source,
      QuorumObservation seen,
      SurvivorData own,
      LossLine loss,
      Plan.Builder plan) {
    crashes.forEach(plan::note);
    if (seen.members().stream().anyMatch(this::isUnreadVoter)) {
      loss.addLostMembers();
    }
    boolean snapshot = source instanceof RestoreSource.FromSnapshot;
    Map<String, LogPosition> logs =
        source instanceof RestoreSource.Survivor ? readLogs(seen, own) : Map.of();
    DataSource restored = positionOf(source, seen, own).with(logs);
    for (Map.Entry<String, DataCheck> other : checks.entrySet()) {
      if (!other.getKey().equals(settings.memberName())) {
        tellOther(
            other.getKey(),
            other.getValue(),
            isOfPeer(other.getValue(), seen),
            restored,
            logs,
            loss,
            plan);
        if (settings.lost().contains(other.getKey())
            && hasRemovedSurvivor(other.getValue(), seen)) {
          loss.addPerhapsForced(other.getKey());
        }
      }
    }
    if (!(source instanceof RestoreSource.Survivor)) {
      tellWritesInLogs(restored, seen, loss);
    }
    if (snapshot && hasBrokenDataAheadOf(restored)) {
      String danger =
          "The survivor's database is newer than the snapshot, and can be read. To keep it, %s instead of %s."
              .formatted(Setting.USE_DATABASE_COPY, Setting.SNAPSHOT);
      settings.avoidableLoss(settings.memberName(), danger).addTo(plan);
    }
  }

  /**
   * Adds the silent members whose logs have writes that their databases and the source lack, or
   * cannot be read. A copy's own plan counts those of the survivor.
   */
  private void tellWritesInLogs(DataSource restored, QuorumObservation seen, LossLine loss) {
    boolean snapshot = restored.kind() == DataSource.Kind.SNAPSHOT;
    List<String> silent =
        checks.keySet().stream()
            .filter(name -> snapshot || !name.equals(settings.memberName()))
            .filter(
                name -> seen.named(name).filter(m -> m.client() != ClientAnswer.SILENT).isEmpty())
            .toList();
    List<Optional<Long>> writes =
        Concurrently.map(silent, name -> countWritesInLog(name, restored));
    for (int i = 0; i < silent.size(); i++) {
      if (writes.get(i).isEmpty()) {
        loss.addUnreadLog(silent.get(i));
      } else if (writes.get(i).get() > 0) {
        loss.addAhead(silent.get(i));
      }
    }
  }

  /** {@return nothing if the log of sound data cannot be read} */
  private Optional<Long> countWritesInLog(String name, DataSource restored) {
    DataCheck check = requireNonNull(checks.get(name));
    if (check.data() != Data.SOUND || check.database().isEmpty()) {
      return Optional.of(0L);
    }
    // Only a source that is ahead of the database can have entries that follow it.
    long applied =
        Math.max(
            check.database().get().consistentIndex(),
            restored.revision() > check.revision() ? restored.index() : 0);
    RemoteHost host = settings.otherHosts().getOrDefault(name, settings.survivor());
    return HostLog.findBacklog(host, requireNonNull(directories.get(name)), applied)
        .map(WalBacklog::writes);
  }

  /** Such data went on without the survivor, so an equal revision does not mean the same writes. */
  static boolean hasRemovedSurvivor(DataCheck other, QuorumObservation seen) {
    return seen.members().stream()
        .filter(one -> one.standing() == MemberEvidence.Standing.SURVIVOR)
        .anyMatch(own ->
            other
                .database()
                .filter(data -> data.stored().removed().contains(own.member().id()))
                .isPresent());
  }

  private boolean isUnreadVoter(MemberEvidence one) {
    return one.member().votes()
        && one.standing() != MemberEvidence.Standing.SURVIVOR
        && !checks.containsKey(MemberName.given(one.member()));
  }

  private DataSource positionOf(RestoreSource source, QuorumObservation seen, SurvivorData own) {
    if (source instanceof RestoreSource.FromSnapshot from) {
      return DataSource.of(from.snapshot());
    }
    return new DataSource(
        source instanceof RestoreSource.DatabaseCopy
            ? DataSource.Kind.DATABASE_COPY
            : DataSource.Kind.OWN_DATA,
        settings.memberName(),
        seen.status()
            .map(EndpointStatus::raftIndex)
            .orElseGet(() -> survivor().map(DataCheck::index).orElse(0L)),
        Math.max(own.revision(), seen.status().map(EndpointStatus::revision).orElse(0L)));
  }

  private void tellOther(
      String name,
      DataCheck check,
      boolean peer,
      DataSource restored,
      Map<String, LogPosition> logs,
      LossLine loss,
      Plan.Builder plan) {
    boolean snapshot = restored.kind() == DataSource.Kind.SNAPSHOT;
    boolean sound = check.data() == Data.SOUND;
    boolean ahead =
        DataSource.of(name, check).filter(other -> other.with(logs).isAheadOf(restored)).isPresent()
            || (!snapshot
                && peer
                && check.database().isEmpty()
                && check.index() > restored.index());
    if (ahead) {
      loss.addAhead(name);
      String danger =
          "%1$s%3$s is ahead of %2$s. The restore loses what only %1$s has; its data is moved aside.%4$s"
              .formatted(
                  name,
                  snapshot ? "the snapshot" : settings.memberName(),
                  sound ? "" : " (" + check.data().phrase() + ")",
                  logs.containsKey(name)
                      ? " It has the later log, so it is the better source: restore its own data instead."
                      : "");
      // Only a voter's sound data could be restored in place of the source.
      if (sound && peer) {
        settings.avoidableLoss(name, danger).addTo(plan);
      } else {
        plan.warn(danger);
      }
    } else if (check.unread().isPresent()) {
      loss.addUnknown(name, "its database could not be read: " + check.unread().get());
    } else if (restored.kind() == DataSource.Kind.OWN_DATA
        && check.data() != Data.NONE
        && peer
        && !(logs.containsKey(name) && restored.last().isPresent())) {
      loss.addUnknown(name, "its log could not be compared");
    } else if (snapshot && check.data() == Data.DATABASE_DAMAGED) {
      loss.addUnknown(name, "its database is damaged");
    }
  }

  private boolean hasBrokenDataAheadOf(DataSource restored) {
    return survivor()
        .filter(check -> check.data().isBroken())
        .flatMap(check -> DataSource.of(settings.memberName(), check))
        .filter(database -> database.isAheadOf(restored))
        .isPresent();
  }

  /** {@return why the survivor's data cannot be the source} */
  Optional<Refusal> refusal(RestoreSource source, QuorumObservation seen) {
    return source instanceof RestoreSource.FromSnapshot
        ? Optional.empty()
        : refuseBlank(seen).or(() -> refuseDamaged(source, seen));
  }

  /** A cluster that serves is the gate's matter, and may get its first write before any outage. */
  private Optional<Refusal> refuseBlank(QuorumObservation seen) {
    boolean serves =
        seen.members().stream()
            .anyMatch(m ->
                m.standing() == MemberEvidence.Standing.SURVIVOR
                    && m.client() == ClientAnswer.READ_SUCCEEDED);
    return !serves && isBlank(seen)
        ? Optional.of(
            new Refusal(
                Code.DATA_DAMAGED,
                "%s has lost its data: what etcd has there now has never had a write. Its restore would make an empty cluster."
                    .formatted(settings.memberName()),
                findSoundPeer(seen)
                    .map("Restore on %s, whose data is sound."::formatted)
                    .orElse(ANOTHER_MASTER + " Otherwise restore from a snapshot.")))
        : Optional.empty();
  }

  private boolean isBlank(QuorumObservation seen) {
    return seen.status()
        .map(status -> !MemberHistory.isWritten(status.revision()))
        .or(() ->
            survivor()
                .flatMap(check -> DataSource.of(settings.memberName(), check))
                .map(DataSource::isBlank))
        .orElse(false);
  }

  /** {@return another voter with sound data, unless the survivor's own is better} */
  private Optional<String> findSoundPeer(QuorumObservation seen) {
    return DataSource.rank(sources(seen)).stream()
        .filter(one ->
            one.kind() == DataSource.Kind.OWN_DATA || one.name().equals(settings.memberName()))
        .findFirst()
        .map(DataSource::name)
        .filter(name -> !name.equals(settings.memberName()));
  }

  private Optional<Refusal> refuseDamaged(RestoreSource source, QuorumObservation seen) {
    Optional<DataCheck> own =
        survivor().filter(check -> check.data().isBroken() && check.data() != Data.NONE);
    if (own.isEmpty()) {
      return Optional.empty();
    }
    if (own.get().unread().isPresent()) {
      return own.get().unread().map(SurvivorData.Unread::new).map(RestoreRules::unreadDatabase);
    }
    Optional<String> peer = findSoundPeer(seen);
    boolean readable = own.get().database().isPresent();
    if (source instanceof RestoreSource.DatabaseCopy && readable && peer.isEmpty()) {
      return Optional.empty();
    }
    String otherwise =
        readable
            ? "Restore from a copy of its database with %s, or from a snapshot."
                .formatted(Setting.DATABASE_COPY)
            : "Restore from a snapshot.";
    return Optional.of(
        new Refusal(
            Code.DATA_DAMAGED,
            "etcd cannot start with the data of %s (%s): %s."
                .formatted(settings.memberName(), own.get().data().phrase(), own.get().evidence()),
            peer.map("Restore on %s, whose data is sound."::formatted).orElse(otherwise)));
  }

  /** {@return the data of the survivor, and of the voters that are not lost} */
  private List<DataSource> sources(QuorumObservation seen) {
    return checks.entrySet().stream()
        .filter(check -> !settings.lost().contains(check.getKey()))
        .filter(check -> isOfPeer(check.getValue(), seen))
        .filter(check ->
            seen.members().isEmpty()
                || seen.named(check.getKey()).filter(m -> m.member().votes()).isPresent())
        .flatMap(check -> DataSource.of(check.getKey(), check.getValue()).stream())
        .toList();
  }

  /** {@return the ids that the survivor's etcd tells, or else its log} */
  Optional<WalHead> findOwner(QuorumObservation seen) {
    return seen.status()
        .map(status -> new WalHead(status.memberId(), status.clusterId()))
        .or(() -> survivor().flatMap(DataCheck::owner));
  }

  /**
   * {@return whether that is the data of a voter in the survivor's list, or may be} A host that
   * returns after a restore has the same cluster id and a longer log, but its member is removed.
   */
  private static boolean isOfPeer(DataCheck check, QuorumObservation seen) {
    return check
        .owner()
        .map(WalHead::memberId)
        .filter(
            any -> !seen.members().isEmpty() && seen.source() != QuorumObservation.Source.SNAPSHOT)
        .map(id ->
            seen.members().stream().anyMatch(m -> m.member().id().equals(id) && m.member().votes()))
        .orElse(true);
  }

  /**
   * {@return the ends of the logs of the survivor and of the other voters with sound data} A log is
   * fetched whole, so none is read without a second one.
   */
  private Map<String, LogPosition> readLogs(QuorumObservation seen, SurvivorData own) {
    Map<String, Supplier<Optional<LogPosition>>> reads = new TreeMap<>();
    checks.forEach((name, check) -> {
      RemoteHost host = settings.otherHosts().get(name);
      if (host != null && check.data() == Data.SOUND && isOfPeer(check, seen)) {
        reads.put(name, () -> HostLog.findLast(host, requireNonNull(directories.get(name))));
      }
    });
    Map<String, LogPosition> logs = new ConcurrentSkipListMap<>();
    if (!reads.isEmpty() && own instanceof SurvivorData.Read read) {
      reads.put(
          settings.memberName(), () -> HostLog.findLast(settings.survivor(), read.directory()));
      Concurrently.map(
          List.copyOf(reads.entrySet()),
          one -> one.getValue().get().map(last -> logs.put(one.getKey(), last)));
    }
    return logs;
  }

  /** {@return whether the survivor's data directory is proven empty} */
  boolean hasNothingToLose() {
    return survivor().filter(check -> check.data() == Data.NONE).isPresent();
  }

  private Optional<DataCheck> survivor() {
    return Optional.ofNullable(checks.get(settings.memberName()));
  }
}
