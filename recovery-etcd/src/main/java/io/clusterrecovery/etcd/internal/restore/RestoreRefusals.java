package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.PasswordLogin;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.host.DataFiles;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.members.QuorumDecision;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.members.Sighting;
import io.clusterrecovery.etcd.internal.status.CertificateDates;
import io.clusterrecovery.etcd.internal.status.TakenPort;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.Reading;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Collects the refusals of a restore from all observations.
 *
 * @param elsewhere gives the signs at the proof's places besides the listed members
 * @param run the run that plans it
 */
record RestoreRefusals(
    RestoreSettings settings,
    SurvivorInventory survivor,
    MemberData data,
    RestoreProof proof,
    Supplier<List<Sighting>> elsewhere,
    RunContext run) {

  /** {@return why the restore is refused; if an unfinished restore is the cause, that alone} */
  List<Refusal> of(
      RestoreSource source,
      QuorumObservation seen,
      SurvivorData own,
      Restoration restoration,
      PlannedGate gate) {
    List<Refusal> refusals = each(source, seen, own, restoration, gate);
    return unfinished(refusals, seen).map(List::of).orElse(refusals);
  }

  private List<Refusal> each(
      RestoreSource source,
      QuorumObservation seen,
      SurvivorData own,
      Restoration restoration,
      PlannedGate gate) {
    List<Refusal> refusals = new ArrayList<>();
    if (source instanceof RestoreSource.FromSnapshot from) {
      refusals.addAll(
          RestoreRules.snapshotRefusals(
              from.snapshot(),
              seen,
              !restoration.inPlace() && isKnownOnlyByMembers(from, seen, own)
                  ? Optional.of(settings.memberName())
                  : Optional.empty(),
              settings.forces(Setting.WITHOUT_CHECKSUM),
              data.hasNothingToLose()));
    }
    if (restoration.inPlace()) {
      againstStart(seen).ifPresent(refusals::add);
      return List.copyOf(refusals);
    }
    if (settings.kind().emptyHost()) {
      refusals.addAll(onEmptyHost(seen, own, gate));
      return List.copyOf(refusals);
    }
    Optional<Refusal> first = outweighing(source, seen, own);
    if (first.isPresent()) {
      return List.of(first.get());
    }
    if (seen.members().isEmpty()) {
      refusals.add(RestoreRules.membersUnknown(labelOf(settings.survivor()), settings.etcd(), own));
      return List.copyOf(refusals);
    }
    refusals.addAll(ofMembers(source, seen, gate));
    refusals.addAll(ofSurvivorsEtcd(seen, restoration));
    return List.copyOf(refusals);
  }

  /** {@return the reason against data that an earlier attempt has put in place} */
  private Optional<Refusal> againstStart(QuorumObservation seen) {
    Optional<EndedRestore> ended = EndedRestore.of(RestoreRecord.readAll(settings.survivor()), run);
    if (ended.isPresent()) {
      return Optional.of(ended.get().refusal());
    }
    return seen.status().isEmpty() ? proof.refusalToStart(run) : Optional.empty();
  }

  private List<Refusal> ofMembers(RestoreSource source, QuorumObservation seen, PlannedGate gate) {
    List<Refusal> refusals =
        new ArrayList<>(
            RestoreRules.memberRefusals(
                seen, settings.memberName(), settings.peerUrl(), settings.overrides().flags()));
    if (source instanceof RestoreSource.Survivor) {
      RestoreRules.learnersData(seen, settings.memberName()).ifPresent(refusals::add);
    }
    refusals.addAll(unlisted(seen, source.members()));
    if (seen.named(settings.memberName()).isPresent()) {
      refusals.addAll(gate.refusals());
      if (settings.kind().damageRequired() && !settings.rewind() && gate.isOpen()) {
        QuorumDecision.soundMajority(data.withoutForeign(seen).members()).ifPresent(refusals::add);
      }
    }
    return refusals;
  }

  private List<Refusal> ofSurvivorsEtcd(QuorumObservation seen, Restoration restoration) {
    List<Refusal> refusals = new ArrayList<>();
    if (seen.status().isEmpty()) {
      takenPort(settings.survivor()).ifPresent(refusals::add);
    }
    if (restoration.serving()
        && seen.status().isEmpty()
        && !PasswordLogin.lacksLeader(EtcdEndpoints.of(settings.etcd()))) {
      refusals.add(RestoreRules.endpointSilent(labelOf(settings.survivor()), settings.etcd()));
    } else {
      refusals.addAll(
          RestoreRules.sourceRefusals(seen, settings.forces(Setting.MEMBERS_OF_SNAPSHOT)));
    }
    return refusals;
  }

  /**
   * Masters come and go, so their names count only if neither a signature nor a UID identifies the
   * cluster. {@link SnapshotFit#otherCluster} compares the UIDs.
   */
  private boolean isKnownOnlyByMembers(
      RestoreSource.FromSnapshot from, QuorumObservation seen, SurvivorData own) {
    if (settings.kind().emptyHost() || from.signed() || own.identity().isPresent()) {
      return false;
    }
    if (data.hasNothingToLose() && settings.forces(Setting.NEW_PEER_URL)) {
      return false;
    }
    if (from.inspected().clusters().isEmpty()) {
      return true;
    }
    if (seen.status().isPresent()) {
      return RewindFit.uid(settings, from.inspected())
          .filter(uid -> SnapshotFit.otherCluster(from.inspected(), Optional.of(uid)).isEmpty())
          .isEmpty();
    }
    return switch (seen.source()) {
      // An earlier attempt has passed this rule, and may have moved the survivor's data aside.
      case THIS_RUN -> false;
      // A survivor that was not assumed is listed by the snapshot, or by a peer with the same UID.
      case SNAPSHOT -> seen.hasAssumedMembers();
      case ETCD, OWN_DATA -> true;
    };
  }

  /** {@return what speaks against a restore on a host that is none of the old members} */
  List<Refusal> onEmptyHost(QuorumObservation seen, SurvivorData own, PlannedGate gate) {
    List<Refusal> refusals = new ArrayList<>();
    if (seen.status().isPresent() || own instanceof SurvivorData.Read) {
      refusals.add(RestoreRules.notEmpty(labelOf(settings.survivor())));
    }
    refusals.addAll(unlisted(seen, List.of()));
    refusals.addAll(gate.refusals());
    return refusals;
  }

  /**
   * {@return the refusals for places and names that the member list lacks} A member of the snapshot
   * is not among those seen if a successor has all its URLs.
   */
  private List<Refusal> unlisted(QuorumObservation seen, List<EtcdMember> snapshotted) {
    List<Sighting> running = Sighting.running(elsewhere.get(), false);
    List<Refusal> refusals = new ArrayList<>(proof.refusals(running, run));
    Set<String> lost = new LinkedHashSet<>(settings.lost());
    snapshotted.forEach(member -> lost.remove(member.name()));
    Set<String> given = new LinkedHashSet<>(settings.memberHosts().keySet());
    for (Sighting one : running) {
      lost.remove(one.place().label());
      given.remove(one.place().label());
    }
    refusals.addAll(RestoreRules.unknownNames(seen, lost, Setting.LOST.toString()));
    refusals.addAll(RestoreRules.unknownNames(seen, given, Setting.MEMBER_HOST.toString()));
    return refusals;
  }

  /** {@return a reason that makes the advice of all others wrong} */
  private Optional<Refusal> outweighing(
      RestoreSource source, QuorumObservation seen, SurvivorData own) {
    if (source instanceof RestoreSource.FromSnapshot from) {
      return SnapshotFit.foundedAnew(from.inspected(), own, settings.peerUrl());
    }
    return runsOnOtherData(settings, survivor)
        .or(() -> data.refusal(source, seen))
        .or(() -> deletedDatabase(seen, own));
  }

  /** An etcd goes on with a database that somebody has deleted, until it stops. */
  private Optional<Refusal> deletedDatabase(QuorumObservation seen, SurvivorData own) {
    if (seen.status().isEmpty()
        || settings.service().isEmpty()
        || own instanceof SurvivorData.Read) {
      return Optional.empty();
    }
    RemoteHost host = settings.survivor();
    return Reading.find(() ->
            survivor
                .dataDirectory()
                .filter(path -> {
                  DataFiles files = DataFiles.on(host, path, path + DataFiles.USUAL_LOG);
                  return files.log().isPresent() && !files.hasDatabase();
                }))
        .orNote("whether %s still has etcd's database".formatted(labelOf(host)))
        .map(path ->
            new Refusal(
                Code.DATA_DAMAGED,
                "etcd runs on %s, but its database %s/member/snap/db is gone."
                    .formatted(labelOf(host), path),
                "Do not stop that etcd. If the file was moved, put it back. Otherwise save a snapshot with 'recover save', and restore that; while etcd has quorum, 'recover replace' is enough."));
  }

  /** {@return why the restored etcd could not be reached, or others could not join it} */
  static List<Refusal> expiredCertificates(RemoteHost host, Map<String, String> etcdSettings) {
    return Stream.of(CertificateDates.ofEtcd(etcdSettings))
        .filter(files -> !files.isEmpty())
        .map(files -> CertificateDates.of(host, files))
        .flatMap(dates ->
            dates.invalid().stream()
                .map(span ->
                    new Refusal(
                        Code.CERTIFICATE_EXPIRED,
                        "%s: the certificate %s (%s) %s."
                            .formatted(
                                labelOf(host),
                                span.path(),
                                span.subject(),
                                dates.whyInvalid(span).words()),
                        dates.whyInvalid(span).cure())))
        .toList();
  }

  private Optional<Refusal> takenPort(RemoteHost host) {
    return settings
        .service()
        .flatMap(
            service -> TakenPort.refusal(host, service, () -> MemberData.state(service, host)));
  }

  /** Somebody has changed etcd's settings, and etcd still runs with the old ones. */
  static Optional<Refusal> runsOnOtherData(RestoreSettings settings, SurvivorInventory survivor) {
    RemoteHost host = settings.survivor();
    return survivor
        .dataDirectory()
        .filter(path ->
            EtcdProcesses.at(host, Optional.of(path)).showsOtherDirectory(settings.peerUrl()))
        .map(path -> RestoreRules.otherDirectory(labelOf(host), path));
  }

  private Optional<Refusal> unfinished(List<Refusal> refusals, QuorumObservation seen) {
    return refusals.isEmpty()
        ? Optional.empty()
        : UnfinishedRestore.refusal(
            refusals,
            seen.members().stream().filter(m -> m.member().votes()).count(),
            RestoreMarker.on(settings.survivor()),
            RestoreRecord.readAll(settings.survivor()),
            run.runId(),
            other -> SingleRestore.read(settings.survivor(), other).isPresent());
  }
}
