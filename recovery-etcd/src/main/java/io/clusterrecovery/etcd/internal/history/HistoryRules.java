package io.clusterrecovery.etcd.internal.history;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.plan.LossEntry;
import io.clusterrecovery.internal.shared.plan.OldData;
import io.clusterrecovery.internal.shared.plan.PlanEntry.GivesUp;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether a change may work through one member, and so give up every other history on the hosts: a
 * pure function of what was seen. The size of a side decides nothing, because after a restore the
 * old side is the larger one.
 *
 * <p>The change goes on only if one of these holds for each other side:
 *
 * <ul>
 *   <li>It was created empty: it has never had a write. With kubeadm, it also counts as empty if
 *       its running etcd has another {@code kube-system}, none of three objects that {@code kubeadm
 *       init} writes, and a revision below a million.
 *   <li>A restore has superseded it, by the record on a host of the kept side, and it does not
 *       serve. If it serves again, somebody may have chosen it since. Without a host, a bumped
 *       revision counts as that record, if the old member is stopped and has no other {@code
 *       kube-system}.
 *   <li>An earlier run has discarded it, that run's fence is still in place, and the kept side is
 *       not empty.
 *   <li>The caller names the side to keep. A side without a write is never kept in place of one
 *       with writes.
 *   <li>It has only members that leave. The kept side has quorum, is not behind, and still lists
 *       them, while they no longer list it.
 * </ul>
 *
 * <p>A running member that does not serve and is ahead of the cluster is never emptied. A damaged
 * database causes no refusal, but a failed read does, unless the caller names the side to keep. A
 * member that was removed while it was down looks like one that a forced cluster has dropped, so
 * its writes count as lost in both cases.
 *
 * @param keep a member of the side that a person wants to keep
 * @param masters see {@link InUseRules}
 */
public record HistoryRules(
    List<HostHistory> hosts, Optional<String> keep, List<MasterIdentity> masters) {
  private static final String AGAIN_OR_KEEP =
      "Plan again. If you are sure that you do not need that data, name a member of your cluster with %s."
          .formatted(Setting.KEEP_CLUSTER_OF);

  /** The rules without the addresses of masters. */
  public HistoryRules(List<HostHistory> hosts, Optional<String> keep) {
    this(hosts, keep, List.of());
  }

  /** {@return the refusals and warnings of a change that keeps this member's history} */
  public Plan decide(MemberHistory through) {
    return decide(through, Set.of());
  }

  /**
   * Decides in a run, which may have removed members since its plan was accepted.
   *
   * @param givenUp the members whose own clusters that plan gives up
   */
  public Plan decide(MemberHistory through, Set<String> givenUp) {
    Plan.Builder plan = Plan.of("compare the members' data", through.name());
    List<Refusal> mismatches = mismatches(through.members());
    if (!mismatches.isEmpty()) {
      mismatches.forEach(plan::refuse);
      return plan.build();
    }
    List<Side> sides = Histories.sidesFrom(through, histories());
    Side kept = sides.get(0);
    List<Side> others = sides.subList(1, sides.size());
    boolean named = keep.filter(kept.names()::contains).isPresent();
    if (keep.isPresent() && !named) {
      return plan.refuse(notKept(keep.get(), sides)).build();
    }
    List<Refusal> inUse = new InUseRules(hosts, masters).beside(through);
    if (!inUse.isEmpty()) {
      inUse.forEach(plan::refuse);
      return plan.build();
    }
    hosts.forEach(host -> tellUnseen(host, through, named, plan));
    Optional<Refusal> open =
        others.stream().anyMatch(other -> whyGivenUp(other, kept, givenUp).isEmpty())
            ? Optional.of(undecided(sides))
            : dropped(kept, through).or(() -> ahead(kept, through));
    if (open.isPresent()) {
      if (named && kept.isBlank() && !others.stream().allMatch(Side::isBlank)) {
        return plan.refuse(nothingToKeep(sides)).build();
      }
      if (!named) {
        return plan.refuse(open.get()).build();
      }
      plan.forced(Setting.KEEP_CLUSTER_OF.quoting(keep.orElseThrow()));
      dropped(kept, through).map(Refusal::found).ifPresent(plan::warn);
      if (others.isEmpty()) {
        LossEntry.uncounted(open.get().found()).addTo(plan);
      }
    }
    others.forEach(other ->
        LossEntry.uncounted("any writes that only the cluster on %s has".formatted(other.words()))
            .addTo(plan));
    others.forEach(other ->
        plan.warn(
            "The data on %s is of another cluster, which %s. %sWrites that only that cluster has are not kept."
                .formatted(
                    other.words(),
                    whyGivenUp(other, kept, givenUp).orElse("you give up"),
                    other.serves()
                        ? "That cluster takes writes until its hosts are stopped, or join this one. "
                        : "")));
    // Only the acceptance of this plan gives such a cluster up, so a resume is held to it.
    others.stream()
        .filter(other ->
            !named
                && other.whyDispensableBeside(kept).isEmpty()
                && isRemovedWhole(other, kept, givenUp))
        .flatMap(other -> other.names().stream())
        .forEach(name -> plan.add(new GivesUp(name, OldData.APART)));
    if (!others.isEmpty()) {
      // The stand-in for a snapshot has no members, and the plan describes that file by itself.
      Side.show(through.members().isEmpty() ? others : sides, kept::equals, plan);
    }
    tellUncertainLoss(kept, through, plan);
    return plan.build();
  }

  /**
   * {@return the refusal of a change through a member that seems founded anew, while the hosts that
   * could show the real cluster do not answer}
   */
  public Optional<Refusal> besideSilent(List<String> silent, MemberHistory through) {
    Side side = Histories.sidesFrom(through, histories()).get(0);
    List<String> unlisted =
        silent.stream()
            .filter(
                name -> through.members().stream().noneMatch(entry -> entry.name().equals(name)))
            .toList();

    return keep.isPresent() || unlisted.isEmpty() || !side.seemsFoundedAlone()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.TWO_CLUSTERS,
                "etcd on %s seems to have founded a cluster of its own. It does not list %s, and the SDK cannot log in there to compare the data."
                    .formatted(side.words(), MemberName.inWords(unlisted)),
                "Make these hosts reachable. If the cluster on %s is the one that you want, use %s."
                    .formatted(side.words(), Setting.KEEP_CLUSTER_OF.quoting(through.name()))));
  }

  /**
   * {@return the members of the side beside which all others are obsolete; empty with one side, or
   * without such a proof}
   */
  public List<String> prevailing() {
    for (MemberHistory through : candidates()) {
      List<Side> sides = Histories.sidesFrom(through, histories());
      Side kept = sides.get(0);
      if (sides.size() > 1
          && mismatches(through.members()).isEmpty()
          && sides.stream().skip(1).allMatch(other -> other.whyObsoleteBeside(kept).isPresent())) {
        return kept.names();
      }
    }
    return List.of();
  }

  /**
   * {@return the refusal to restart members} One whose data was not seen may be of another cluster.
   */
  public Optional<Refusal> againstRestartOf(List<String> restarted) {
    return hosts.stream()
        .filter(host -> restarted.contains(host.name()))
        .flatMap(host ->
            host
                .failure()
                .or(() ->
                    unread(host)
                        .map(found ->
                            new Refusal(
                                Code.FILE_UNREADABLE,
                                found,
                                "Plan again, or name only the other hosts.")))
                .stream())
        .findFirst()
        .or(() -> StartRules.ofRestart(restarted, histories()));
  }

  private static Optional<String> unread(HostHistory host) {
    return host.history().filter(MemberHistory::isFenced).isEmpty()
        ? host.unread()
            .map(why ->
                "The SDK could not read the database on %s, which may be of another cluster: %s."
                    .formatted(host.name(), why))
        : Optional.empty();
  }

  /** {@return the members that stay, the best one to work through first} */
  public List<MemberHistory> candidates() {
    return hosts.stream()
        .filter(host -> host.part() == KnownHost.Part.STAYS)
        .flatMap(host -> host.history().stream())
        .sorted(
            Comparator.comparing(MemberHistory::state)
                .thenComparing(one -> new Side(List.of(one)).restore().isEmpty()))
        .toList();
  }

  /** {@return the members outside this member's side, if a host has writes of that side} */
  public List<String> apartFrom(MemberHistory through) {
    List<MemberHistory> kept = Histories.sidesFrom(through, histories()).get(0).members();
    return histories().stream().filter(kept::contains).allMatch(MemberHistory::isBlank)
        ? List.of()
        : histories().stream()
            .filter(one -> !kept.contains(one) && !one.isFenced())
            .map(MemberHistory::name)
            .toList();
  }

  /**
   * {@return the members that seem to be on this member's side, but may have writes that it lacks}
   * A forced cluster may have dropped them, or they may have dropped this member.
   */
  public List<String> perhapsApartFrom(MemberHistory through) {
    Side kept = Histories.sidesFrom(through, histories()).get(0);
    return kept.members().stream()
        .filter(one ->
            !one.isFenced()
                && (kept.mayHaveDropped(one)
                    || isUnawareOfRemoval(one, through)
                    || (kept.mayHaveDropped(through) && one.hasRemoved(through))))
        .map(MemberHistory::name)
        .toList();
  }

  public List<MemberHistory> histories() {
    return hosts.stream().flatMap(host -> host.history().stream()).toList();
  }

  private List<Refusal> mismatches(List<EtcdMember> members) {
    List<HostHistory> described =
        hosts.stream().filter(host -> host.part() != KnownHost.Part.IS_NEW).toList();
    List<String> names = described.stream().map(HostHistory::name).toList();
    List<EtcdMember> listed =
        Stream.concat(members.stream(), histories().stream().flatMap(one -> one.members().stream()))
            .toList();
    return described.stream()
        .flatMap(
            host -> DescriptionRules.otherMember(host.name(), host.found(), names, listed).stream())
        .toList();
  }

  /** A host that was not seen is not changed, and it does not hold up the change of another. */
  private static void tellUnseen(
      HostHistory host, MemberHistory through, boolean named, Plan.Builder plan) {
    if (host.part() == KnownHost.Part.STAYS) {
      warnUncompared(host, plan);
      return;
    }
    host.failure().ifPresent(plan::refuse);
    if (named) {
      unread(host).ifPresent(any -> warnUncompared(host, plan));
    } else {
      unread(host).ifPresent(found -> plan.refuse(Code.FILE_UNREADABLE, found, AGAIN_OR_KEEP));
    }
    host.history()
        .filter(one ->
            !named
                && !one.isStopped()
                && one.members().isEmpty()
                && through.isCurrent()
                && !through.lists(one))
        .ifPresent(one ->
            plan.refuse(
                Code.TWO_CLUSTERS,
                "etcd runs on %s as a member that %s does not list, and the SDK can neither ask it nor read its data."
                    .formatted(host.name(), through.name()),
                AGAIN_OR_KEEP));
  }

  private static void warnUncompared(HostHistory host, Plan.Builder plan) {
    host.failure()
        .map(Refusal::found)
        .or(() -> host.unread().map("Its database was not read: %s."::formatted))
        .ifPresent(why -> {
          plan.warn(
              "The data on %s was not compared, and may be of another cluster."
                  .formatted(host.name()));
          FailedObservation.tell(host.name(), why, plan);
        });
  }

  private Optional<String> whyGivenUp(Side other, Side kept, Set<String> givenUp) {
    Optional<String> obsolete = other.whyDispensableBeside(kept);
    if (obsolete.isPresent()
        || kept.whyObsoleteBeside(other).isPresent()
        || !kept.serves()
        || other.revision() > kept.revision()) {
      return obsolete;
    }
    if (isRemovedWhole(other, kept, givenUp)) {
      return Optional.of("has only members that you remove");
    }
    return seemsRestored(kept, other)
        ? Optional.of("is stopped, and seems to be from before a restore")
        : Optional.empty();
  }

  private boolean isRemovedWhole(Side other, Side kept, Set<String> givenUp) {
    return other.members().stream()
        .allMatch(one -> isNamedForRemoval(one) && hasLeft(one, kept, givenUp));
  }

  private boolean isNamedForRemoval(MemberHistory member) {
    return hosts.stream()
        .anyMatch(
            host -> host.part() == KnownHost.Part.LEAVES && host.name().equals(member.name()));
  }

  /**
   * The cluster counts on the member, or did so at the run's plan, and the member no longer knows
   * the cluster.
   */
  private static boolean hasLeft(MemberHistory member, Side cluster, Set<String> givenUp) {
    return cluster.members().stream()
            .anyMatch(
                one -> one.serves() && (one.listsNameOf(member) || givenUp.contains(member.name())))
        && cluster.members().stream().noneMatch(member::listsNameOf);
  }

  /**
   * A single operation need not be given a host of the cluster, and then cannot read the record of
   * a restore. The bump in the cluster's revision is then that record.
   */
  private boolean seemsRestored(Side kept, Side other) {
    return !readsRecords()
        && other.members().stream().allMatch(MemberHistory::isStopped)
        && !Histories.areOtherClusters(kept.identity(), other.identity())
        && kept.revision() / RestoreRecord.BUMP > other.revision() / RestoreRecord.BUMP;
  }

  private boolean readsRecords() {
    return hosts.stream().anyMatch(host -> host.part() == KnownHost.Part.STAYS);
  }

  /** {@return the members whose data a change gives up; none if this member does not serve} */
  private Stream<MemberHistory> changedThrough(MemberHistory through) {
    return hosts.stream()
        .filter(host -> through.serves() && host.part() != KnownHost.Part.STAYS)
        .flatMap(host -> host.history().stream());
  }

  /** Once its peers were replaced, nothing tells a forced cluster from an ordinary removal. */
  private static boolean isUnawareOfRemoval(MemberHistory one, MemberHistory through) {
    return through.hasRemoved(one)
        && !one.hasRemoved(one)
        && MemberHistory.isWritten(one.revision());
  }

  private Optional<Refusal> dropped(Side kept, MemberHistory through) {
    return changedThrough(through)
        .filter(one -> readsRecords() && kept.mayHaveDropped(one))
        .findFirst()
        .map(one ->
            new Refusal(
                Code.TWO_CLUSTERS,
                "%s lists neither %s nor most of its peers, and no restore is recorded. If somebody has forced a new cluster, %<s may have writes that the cluster lacks."
                    .formatted(through.name(), one.name()),
                "To give up the data on %s, use %s."
                    .formatted(one.name(), Setting.KEEP_CLUSTER_OF.quoting(through.name()))));
  }

  /**
   * The serving member was read last, so no member of its history can be ahead of it. Members that
   * were restored by hand can have their old ids, and then still list a member that was left out.
   */
  private Optional<Refusal> ahead(Side kept, MemberHistory through) {
    return changedThrough(through)
        .filter(one -> kept.members().contains(one) && through.lists(one))
        .filter(one -> !one.serves() && !one.isStopped() && one.revision() > through.revision())
        .findFirst()
        .map(one ->
            new Refusal(
                Code.TWO_CLUSTERS,
                "etcd on %s does not serve, and has a newer revision than %s, which does. If somebody has restored the other members by hand, %1$s has writes that they lack."
                    .formatted(one.name(), through.name()),
                "Stop etcd on %s, and diagnose again. To give up its data, use %s."
                    .formatted(one.name(), Setting.KEEP_CLUSTER_OF.quoting(through.name()))));
  }

  /**
   * Once its peers were replaced, or if they are lost, nothing tells a member that a forced cluster
   * has dropped from one that was removed while it was down. So the change goes on, and says so. An
   * earlier plan has given up the data behind a fence.
   */
  private void tellUncertainLoss(Side kept, MemberHistory through, Plan.Builder plan) {
    changedThrough(through)
        .filter(one ->
            kept.members().contains(one)
                && MemberHistory.isWritten(one.revision())
                && !one.isFenced()
                && !through.lists(one)
                && !one.hasRemoved(one))
        .forEach(one ->
            LossEntry.uncounted(
                    "the writes that only %s has, if the cluster was restored or forced without it"
                        .formatted(one.name()))
                .addTo(plan));
  }

  private static Refusal nothingToKeep(List<Side> sides) {
    return new Refusal(
        Code.TWO_CLUSTERS,
        "The cluster on %s, which you keep, has never had a write. %s"
            .formatted(sides.get(0).words(), describe(sides)),
        "Check whether you have mixed the sides up. 'recover diagnose' prints the command that keeps your data.");
  }

  private static Refusal undecided(List<Side> sides) {
    return new Refusal(
        Code.TWO_CLUSTERS,
        describe(sides),
        "Check that these are the right hosts. Then decide which cluster has your data; 'recover diagnose' shows the way for each. Or name a member of the cluster to keep with %s."
            .formatted(Setting.KEEP_CLUSTER_OF));
  }

  private static Refusal notKept(String member, List<Side> sides) {
    return sides.stream().anyMatch(side -> side.names().contains(member))
        ? new Refusal(
            Code.TWO_CLUSTERS,
            "%s You keep the cluster of %s, but this change keeps that on %s."
                .formatted(describe(sides), member, sides.get(0).words()),
            "Work through a member of the cluster that you keep. 'recover diagnose' shows the way.")
        : new Refusal(
            Code.MEMBER_UNKNOWN,
            "You keep the cluster of '%s', but the SDK has found no data in use of such a member."
                .formatted(member),
            "Name one of these members with %s: %s."
                .formatted(
                    Setting.KEEP_CLUSTER_OF,
                    sides.stream()
                        .flatMap(side -> side.names().stream())
                        .collect(Collectors.joining(", "))));
  }

  static String describe(List<Side> sides) {
    return "The hosts have the data of different clusters: "
        + Side.servingFirst(sides).stream()
            .map(side ->
                "one on %s (%s)%s"
                    .formatted(
                        side.words(),
                        side.describe(),
                        side.whyObsoleteAmong(sides).map(why -> ", which " + why).orElse("")))
            .collect(Collectors.joining("; "))
        + ".";
  }
}
