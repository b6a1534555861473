package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Lineage;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The facts that one host has shown to a {@code MasterSearch}.
 *
 * @param member the name in etcd's settings
 * @param live whether the list is from a running etcd
 * @param founders the members in etcd's settings
 */
public record Visit(
    Master master,
    Reach reach,
    Optional<String> member,
    List<EtcdMember> listed,
    boolean live,
    List<EtcdMember> founders,
    Details details) {

  /** The result of the login. */
  public enum Reach {
    SILENT,
    /** The host may be on, and could not be asked. */
    NOT_SEEN,
    SEEN
  }

  /**
   * The facts that are read only if the hosts differ from their description.
   *
   * @param node the host's own name, then its addresses; empty if nothing needs them
   */
  public record Details(List<String> node, boolean locked, boolean quorum, Past past) {
    public static final Details NONE = new Details(List.of(), false, false, Past.UNREAD);
  }

  /** The values of a {@link Lineage}. */
  public record Past(
      Optional<String> clusterId,
      Optional<String> uid,
      Set<String> removed,
      Set<String> superseded,
      boolean restored,
      boolean fenced) {

    public static final Past UNREAD =
        new Past(Optional.empty(), Optional.empty(), Set.of(), Set.of(), false, false);

    /** {@return whether its cluster has given members up, by a restore or a removal} */
    public boolean hasDroppedMembers() {
      return restored || !removed.isEmpty();
    }

    public static Past of(Lineage read) {
      return new Past(
          read.clusterId(),
          read.uid(),
          read.removed().orElse(Set.of()),
          read.superseded(),
          read.isRestored(),
          read.isFenced());
    }
  }

  public static Visit without(Master master, Reach reach) {
    return new Visit(master, reach, Optional.empty(), List.of(), false, List.of(), Details.NONE);
  }

  public Visit with(Details read) {
    return new Visit(master, reach, member, listed, live, founders, read);
  }

  public String address() {
    return master.address();
  }

  public Past past() {
    return details.past();
  }

  public Optional<String> node() {
    return details.node().stream().findFirst();
  }

  public boolean hasMember(String name) {
    return member.filter(name::equals).isPresent();
  }

  public boolean hasData() {
    return !listed.isEmpty();
  }

  public boolean lacksData() {
    return member.isPresent() && listed.isEmpty();
  }

  /** {@return the members in its data, or without data those in its settings} */
  public List<EtcdMember> peers() {
    return hasData() ? listed : founders;
  }

  /** {@return its own member in its list} */
  public Optional<EtcdMember> entry() {
    return listed.stream().filter(one -> hasMember(one.name())).findFirst();
  }

  /** {@return whether its cluster has removed this member, or replaced it by a restore} */
  public boolean hasOutlived(EtcdMember other) {
    return listed.stream().noneMatch(one -> one.id().equals(other.id()))
        && (past().removed().contains(other.id()) || past().superseded().contains(other.id()));
  }

  /**
   * {@return whether its cluster has, or has removed, one of these members} Its own id proves
   * nothing: a founder's id is a hash of peer URL and token ({@code NewMember} in etcd's
   * server/etcdserver/api/membership/member.go), so the next founder at that address can have it.
   */
  public boolean knowsAnyOf(List<EtcdMember> others) {
    Set<String> ids = new HashSet<>(past().removed());
    listed.stream().filter(one -> !hasMember(one.name())).forEach(one -> ids.add(one.id()));
    return others.stream().map(EtcdMember::id).anyMatch(ids::contains);
  }

  /** {@return whether both have data of one cluster, which no restore under a new id separates} */
  public boolean isKinOf(Visit other) {
    return hasData()
        && other.hasData()
        && !differ(past().clusterId(), other.past().clusterId())
        && !differ(past().uid(), other.past().uid())
        && (equals(other)
            || knowsAnyOf(other.listed)
            || other.past().removed().stream().anyMatch(this::lists));
  }

  private boolean lists(String id) {
    return listed.stream()
        .anyMatch(one -> one.id().equals(id) && (listed.size() == 1 || !hasMember(one.name())));
  }

  public static boolean differ(Optional<String> one, Optional<String> other) {
    return one.isPresent() && other.isPresent() && !one.equals(other);
  }
}
