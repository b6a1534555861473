package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.members.MemberEvidence;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.snapshot.StandInSnapshot;
import io.clusterrecovery.etcd.internal.sources.DataSource;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Whether snapshot, names and members belong together: pure functions of what was seen. */
final class RestoreRules {
  private RestoreRules() {}

  /**
   * {@return what speaks against a snapshot}
   *
   * @param memberName the member that the snapshot must have, if any
   * @param empty whether the host has no data to lose
   */
  static List<Refusal> snapshotRefusals(
      Snapshot snapshot,
      QuorumObservation seen,
      Optional<String> memberName,
      boolean withoutChecksum,
      boolean empty) {
    List<Refusal> refusals = new ArrayList<>();
    if (DataSource.of(snapshot).isBlank() && !StandInSnapshot.is(snapshot)) {
      refusals.add(
          new Refusal(
              Code.ETCD_DATA_LOST,
              "The snapshot has never had a write, so its restore would make an empty cluster.",
              MemberData.ANOTHER_MASTER
                  + " Otherwise use a snapshot from before the data was lost."));
    }
    if (snapshot.checksum() == Snapshot.Checksum.ABSENT && !withoutChecksum) {
      refusals.add(
          new Refusal(
              Code.SNAPSHOT_WITHOUT_CHECKSUM,
              "The snapshot %s has no checksum, so the SDK cannot check whether it is damaged."
                  .formatted(PrivateFolder.origin(snapshot.file())),
              "Use a snapshot taken with 'etcdctl snapshot save', or accept this one with %s."
                  .formatted(Setting.WITHOUT_CHECKSUM)));
    }
    Optional<EtcdMember> survivor = memberName.flatMap(seen::named).map(MemberEvidence::member);
    if (survivor.isPresent()
        && snapshot.members().stream().noneMatch(m -> isSame(m, survivor.get()))) {
      refusals.add(
          new Refusal(
              Code.SNAPSHOT_OF_OTHER_CLUSTER,
              "The snapshot has no member '%s'. Its members are %s. Neither a signature nor the cluster's UID proves its origin."
                  .formatted(memberName.orElseThrow(), MemberName.labels(snapshot.members())),
              empty
                  ? "Check that this is the right snapshot. This host has no etcd data to lose, so you can accept its new name with %s."
                      .formatted(Setting.NEW_PEER_URL)
                  : "Check the name given with %s, and check that the snapshot is from this cluster. If this master has joined later, restore on one that the snapshot lists, or use a signed backup."
                      .formatted(Setting.MEMBER)));
    }
    return refusals;
  }

  /** One that a snapshot has without a name is known by its id or a peer URL. */
  private static boolean isSame(EtcdMember stored, EtcdMember survivor) {
    return stored.started()
        ? stored.name().equals(survivor.name())
        : stored.id().equals(survivor.id())
            || MasterIdentity.ofMember(survivor.name(), survivor.peerUrls())
                .hasMember(stored.name(), stored.peerUrls());
  }

  /**
   * Whether it is known who of the members votes. A living etcd's list tells; so does one that this
   * run has kept.
   */
  static boolean votersKnown(QuorumObservation seen, RestoreSource source, SurvivorData own) {
    return switch (seen.source()) {
      case ETCD, THIS_RUN -> true;
      case OWN_DATA -> own.votersUnknown().isEmpty();
      case SNAPSHOT -> source.tellsVoters() && !seen.hasAssumedMembers();
    };
  }

  /**
   * The reasons against restoring that member.
   *
   * @param overrides say whether it may get a peer URL that the cluster does not know
   */
  static List<Refusal> memberRefusals(
      QuorumObservation seen, String memberName, URI peerUrl, Set<Setting> overrides) {
    List<Refusal> refusals = new ArrayList<>();
    Optional<MemberEvidence> survivor = seen.named(memberName);
    if (survivor.isEmpty()) {
      refusals.add(unknown(seen, memberName, Setting.MEMBER.toString()));
    } else if (!overrides.contains(Setting.NEW_PEER_URL)
        && !survivor.get().member().peerUrls().contains(peerUrl)) {
      refusals.add(
          new Refusal(
              Code.MEMBER_MISMATCH,
              "Member '%s' has the peer URLs %s, not %s."
                  .formatted(memberName, survivor.get().member().peerUrls(), peerUrl),
              "Correct the peer URL given with %s.".formatted(Setting.MEMBER)
                  // A cluster that lives reaches the member at the URL that it lists.
                  + (overrides.contains(Setting.REWIND)
                      ? ""
                      : " If the host has a new address or name, confirm the new URL with %s."
                          .formatted(Setting.NEW_PEER_URL))));
    }
    survivor.ifPresent(s -> notTheOneAsked(seen, s.member()).ifPresent(refusals::add));
    return refusals;
  }

  /** A learner may lack much of what the voters have. */
  static Optional<Refusal> learnersData(QuorumObservation seen, String memberName) {
    return seen.named(memberName)
        .map(MemberEvidence::member)
        .filter(member -> !member.votes())
        .map(member ->
            new Refusal(
                Code.MEMBER_WITHOUT_VOTE,
                "'%s' is a learner: it has no vote, and may not have all data."
                    .formatted(memberName),
                "Choose a survivor that votes, or restore from a snapshot."));
  }

  /** Names that no member has, as given with a setter. */
  static List<Refusal> unknownNames(QuorumObservation seen, Set<String> names, String setter) {
    return names.stream()
        .filter(name -> seen.named(name).isEmpty())
        .map(name -> unknown(seen, name, setter))
        .toList();
  }

  /** A list that is from the snapshot may be older than members who have quorum by now. */
  static List<Refusal> sourceRefusals(QuorumObservation seen, boolean acceptSnapshotsList) {
    if (seen.source() != QuorumObservation.Source.SNAPSHOT || acceptSnapshotsList) {
      return List.of();
    }
    return List.of(
        new Refusal(
            Code.QUORUM_UNKNOWN,
            "The survivor's etcd does not answer, and the snapshot's member list (%s) may be out of date. Members that joined later could have quorum."
                .formatted(String.join(", ", seen.names())),
            "After a restart without quorum, etcd does not answer. If you know that no further member joined after the snapshot, confirm it with %s."
                .formatted(Setting.MEMBERS_OF_SNAPSHOT)));
  }

  /** Without a snapshot only the survivor's etcd can name the members who could have quorum. */
  static Refusal membersUnknown(String host, EtcdCluster etcd, SurvivorData own) {
    String why =
        own instanceof SurvivorData.Unread unread
            ? " Its data could not be read either: " + unread.why() + "."
            : "";
    return new Refusal(
        Code.ETCD_UNREACHABLE,
        "etcd does not answer at %s, so the SDK does not know the members of the cluster.%s"
            .formatted(EtcdEndpoints.of(etcd).first(), why),
        "Correct the endpoint given with %s, or start etcd on %s. After a restart without quorum, etcd may never answer: then restore from a snapshot."
            .formatted(Setting.ETCD, host));
  }

  /** etcd that was ready must answer: else the restored one could not be verified either. */
  static Refusal endpointSilent(String host, EtcdCluster etcd) {
    return new Refusal(
        Code.ETCD_UNREACHABLE,
        "etcd runs on %s, but nothing answers at %s."
            .formatted(host, EtcdEndpoints.of(etcd).first()),
        "Correct the endpoint given with %s, or remove what blocks the connection, such as a firewall. If that host or this machine is overloaded, try again."
            .formatted(Setting.ETCD));
  }

  /** A read that has failed proves no damage, and a snapshot may lose what the database has. */
  static Refusal unreadDatabase(SurvivorData.Unread own) {
    return new Refusal(
        own.damaged() ? Code.DATA_DAMAGED : Code.FILE_UNREADABLE,
        "The survivor's database cannot be read: %s.".formatted(own.why()),
        own.damaged()
            ? "Restore on a master with sound data, or else from a snapshot."
            : "Stop etcd there, since it writes at each start, check the disk, and plan again. If the file is gone or stays unreadable, restore on another master, or from a snapshot.");
  }

  /**
   * {@return the refusal for a given host whose peer port is open, and whose member is not listed}
   */
  static Refusal unlistedButRunning(QuorumObservation seen, String name) {
    return new Refusal(
        Code.MEMBER_UNKNOWN,
        "There is no member '%s', but an etcd runs on its host. The members are %s (source: %s)."
            .formatted(name, String.join(", ", seen.names()), seen.source()),
        "Check the name. If it is right, that etcd may have newer data, or be of another cluster; 'recover diagnose' compares them. To restore here anyway, stop etcd on that host, and plan again.");
  }

  static Refusal notEmpty(String host) {
    return new Refusal(
        Code.MEMBER_ALREADY_THERE,
        "%s is not empty: it has an etcd with data.".formatted(host),
        "Check that this is the right host. If it is a master of this cluster, restore on it as the survivor.");
  }

  static Refusal otherDirectory(String host, String configured) {
    return new Refusal(
        Code.ETCD_CONFIG_UNSUPPORTED,
        "etcd's settings on %s name the data directory %s, but the running etcd uses another one. The restore would keep the wrong data."
            .formatted(host, configured),
        "Put the directory of the running etcd back into its settings, then plan again. 'ls -l"
            + " /proc/PID/fd' shows its files.");
  }

  private static Optional<Refusal> notTheOneAsked(QuorumObservation seen, EtcdMember survivor) {
    return seen.status()
        .filter(status -> !status.memberId().equals(survivor.id()))
        .map(status ->
            new Refusal(
                Code.MEMBER_MISMATCH,
                "The endpoint given with %s is member %s, but '%s' is member %s."
                    .formatted(Setting.ETCD, status.memberId(), survivor.name(), survivor.id()),
                "Give the endpoint of the survivor's own etcd."));
  }

  private static Refusal unknown(QuorumObservation seen, String name, String setter) {
    return new Refusal(
        Code.MEMBER_UNKNOWN,
        "There is no member '%s'. The members are %s (source: %s)."
            .formatted(name, String.join(", ", seen.names()), seen.source()),
        "Correct the name given with "
            + setter
            + "."
            + (seen.members().stream().allMatch(m -> m.member().started())
                ? ""
                : " Give a member without a name by its id."));
  }
}
