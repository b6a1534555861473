package io.clusterrecovery.etcd.internal.history;

import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.internal.host.HostIdentity;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.status.LiveAnswer;
import io.clusterrecovery.etcd.internal.status.MemberStatus;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.etcd.internal.status.StatusObservation;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The facts that place one member's data in a history.
 *
 * @param owner its member's and cluster's ids; empty if the log does not tell them
 * @param members its member list; empty if the database cannot be read
 * @param removed the ids of removed members; empty unless the database was read
 * @param bare whether it has Kubernetes' first objects, and none of the installer's
 * @param restores the restores that are recorded on its host
 * @param machine the machine whose disk has this data; only {@link SharedIds} reads it
 * @param size that of its database in bytes; 0 if unknown
 */
public record MemberHistory(
    String name,
    ProcessState state,
    Optional<WalHead> owner,
    List<EtcdMember> members,
    Optional<Set<String>> removed,
    long revision,
    Optional<ClusterIdentity> identity,
    boolean bare,
    List<PastRestore> restores,
    Optional<HostIdentity> machine,
    long size) {

  /** The facts of data whose machine and size were not read. */
  public MemberHistory(
      String name,
      ProcessState state,
      Optional<WalHead> owner,
      List<EtcdMember> members,
      Optional<Set<String>> removed,
      long revision,
      Optional<ClusterIdentity> identity,
      boolean bare,
      List<PastRestore> restores) {
    this(
        name,
        state,
        owner,
        members,
        removed,
        revision,
        identity,
        bare,
        restores,
        Optional.empty(),
        0);
  }

  static MemberHistory of(
      String name, LiveAnswer live, Optional<Set<String>> removed, List<PastRestore> restores) {
    return new MemberHistory(
        name,
        MemberStatus.of(live, MemberHealth.Data.SOUND).process(),
        Optional.of(live.owner()),
        live.members(),
        removed,
        live.status().revision(),
        live.identity(),
        live.bare(),
        restores,
        Optional.empty(),
        live.status().databaseBytes());
  }

  /** {@return the facts in etcd's answer, or else in the files; empty if neither has any} */
  public static Optional<MemberHistory> of(
      String name, StatusObservation seen, Supplier<List<PastRestore>> restores) {
    Optional<HostDatabase> database = seen.files().database();
    if (seen.files().owner().isEmpty() && database.isEmpty()) {
      return seen.reply()
          .listing()
          .map(live -> of(name, live, live.removed(seen.database()), restores.get()));
    }
    return Optional.of(
        new MemberHistory(
            name,
            seen.status().process(),
            seen.files().owner(),
            database.map(HostDatabase::current).orElse(List.of()),
            database.map(read -> read.stored().removed()),
            seen.files().revision(),
            database.flatMap(HostDatabase::identity),
            false,
            restores.get(),
            Optional.empty(),
            database.map(HostDatabase::allocated).orElse(0L)));
  }

  /** {@return the facts of data on which no etcd runs} */
  public static MemberHistory ofFiles(
      String name, Optional<WalHead> owner, HostDatabase database, List<PastRestore> restores) {
    return new MemberHistory(
        name,
        ProcessState.STOPPED,
        owner,
        database.current(),
        Optional.of(database.stored().removed()),
        database.revision(),
        database.identity(),
        false,
        restores,
        Optional.empty(),
        database.allocated());
  }

  /** {@return these facts as they are once a fence is lifted} */
  MemberHistory unfenced() {
    return new MemberHistory(
        name,
        isFenced() ? ProcessState.STOPPED : state,
        owner,
        members,
        removed,
        revision,
        identity,
        bare,
        restores,
        machine,
        size);
  }

  /** {@return these facts, with the votes and the Kubernetes cluster that the database shows} */
  public MemberHistory correctedBy(HostDatabase database) {
    return new MemberHistory(
        name,
        state,
        owner,
        database.stored().corrected(members),
        removed,
        revision,
        database.identity().or(() -> identity),
        bare,
        restores,
        machine,
        size);
  }

  MemberHistory on(HostIdentity found) {
    return new MemberHistory(
        name,
        state,
        owner,
        members,
        removed,
        revision,
        identity,
        bare,
        restores,
        Optional.of(found),
        size);
  }

  /** {@return whether both have the same member id and cluster id} */
  boolean hasIdsOf(MemberHistory other) {
    return owner.isPresent() && owner.equals(other.owner);
  }

  /**
   * {@return whether this member has to be asked again} A member that was read later can seem to be
   * ahead of its own cluster.
   */
  public boolean seemsBehind(List<MemberHistory> all) {
    return serves() && all.stream().anyMatch(one -> !one.serves() && one.revision > revision);
  }

  Optional<String> id() {
    return owner
        .map(WalHead::memberId)
        .or(() ->
            members.stream()
                .filter(entry -> entry.name().equals(name))
                .map(EtcdMember::id)
                .findFirst());
  }

  /** {@return this member in its own list} */
  public Optional<EtcdMember> entry() {
    return id().flatMap(id -> members.stream().filter(entry -> entry.id().equals(id)).findFirst());
  }

  Optional<String> clusterId() {
    return owner.map(WalHead::clusterId);
  }

  boolean serves() {
    return state == ProcessState.SERVES;
  }

  boolean isStopped() {
    return !state.runs();
  }

  public boolean isFenced() {
    return state == ProcessState.FENCED;
  }

  /** {@return whether the data can be read, and has never had a write} */
  public boolean isBlank() {
    return !members.isEmpty() && !isWritten(revision);
  }

  /** {@return whether data with this revision has had a write} A new etcd begins at revision 1. */
  public static boolean isWritten(long revision) {
    return revision > 1;
  }

  List<String> voters() {
    return members.stream().filter(EtcdMember::votes).map(EtcdMember::id).toList();
  }

  /** A cluster cannot change without its only voter, so that voter is current even if stopped. */
  boolean isCurrent() {
    return !members.isEmpty() && (serves() || id().map(List::of).equals(Optional.of(voters())));
  }

  /** {@return whether this list has the member whose data the other host has} */
  boolean lists(MemberHistory other) {
    return other
        .id()
        .filter(id -> members.stream().anyMatch(entry -> entry.id().equals(id)))
        .isPresent();
  }

  /**
   * {@return whether a restore lies between the other's data and this} Its record shows that, and
   * on the hosts that have joined since, the leap in the revisions.
   */
  boolean wasRestoredOver(MemberHistory old) {
    boolean recorded =
        restores.stream()
            .filter(past -> owner.filter(past::mayHaveMade).isPresent())
            .filter(past -> past.record().revision() <= revision)
            .anyMatch(past -> old.id().filter(past.superseded()::contains).isPresent());
    return !members.isEmpty()
        && !lists(old)
        && (recorded || (isWritten(old.revision) && RestoreRecord.isLeap(old.revision, revision)));
  }

  /** {@return whether the other lists a member that this data has neither listed nor removed} */
  boolean neverHadAll(MemberHistory other) {
    return removed.isPresent()
        && !members.isEmpty()
        && other.members.stream()
            .map(EtcdMember::id)
            .anyMatch(
                id -> !hasRemoved(id) && members.stream().noneMatch(own -> own.id().equals(id)));
  }

  /** {@return whether this list has a member of the other's name, whatever its data} */
  boolean listsNameOf(MemberHistory other) {
    return members.stream().anyMatch(entry -> entry.name().equals(other.name()));
  }

  boolean hasRemoved(MemberHistory other) {
    return other.id().filter(this::hasRemoved).isPresent();
  }

  public boolean hasRemoved(String id) {
    return removed.filter(ids -> ids.contains(id)).isPresent();
  }
}
