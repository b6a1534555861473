package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.stream.Collectors.joining;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.util.Optional;

/**
 * Whether a host's etcd data is the new member's own, old, or something that must not be touched: a
 * pure function of what was seen. Data that a listed member may use is never called old, so that no
 * voter is ever wiped; data of the same cluster whose member is not listed is, as what {@code
 * --force-new-cluster} and an undone add leave.
 */
public record HostDataRules(JoiningMember joining, HostData data, boolean running) {

  public sealed interface Verdict {

    /** There is none, or it is the member's own: it is started with what is there. */
    record Fresh() implements Verdict {}

    /** It is moved out of the way; the words say whose it is. */
    record Old(String whose) implements Verdict {}

    /** The member is not started. */
    record Refused(Refusal why) implements Verdict {}
  }

  /** {@return the verdict} On a fenced host, damaged data is that of its old member. */
  public Verdict verdict(boolean fenced) {
    return fenced ? behindFence() : verdict();
  }

  public Verdict verdict() {
    if (data instanceof HostData.Of of) {
      Optional<EtcdMember> listed = listed(of.owner());
      if (listed.isPresent()) {
        return ofMember(listed.get());
      }
      String whose =
          "data of member %s of cluster %s"
              .formatted(of.owner().memberId(), of.owner().clusterId());
      return running ? refused("runs etcd with " + whose) : new Verdict.Old(whose);
    }
    return againstUnreadable(labelOf(joining.host()), joining.name(), data)
        .<Verdict>map(Verdict.Refused::new)
        .orElseGet(
            () -> running ? refused("runs etcd already, without data") : new Verdict.Fresh());
  }

  /** {@return the refusal of data without a known owner} This needs no member list. */
  public static Optional<Refusal> againstUnreadable(String host, String member, HostData data) {
    return data instanceof HostData.Unreadable unreadable
        ? Optional.of(
            refusal(
                host,
                member,
                "has etcd data already, and the SDK cannot tell which member it belongs to: "
                    + unreadable.why()))
        : Optional.empty();
  }

  /**
   * {@return whose data has to be moved aside; empty if none} Adds a refusal to the plan.
   *
   * @param fenced whether a run has fenced the host: then damaged data is that of its old member
   */
  public Optional<String> oldData(boolean fenced, Plan.Builder plan) {
    Verdict verdict = verdict(fenced);
    if (verdict instanceof Verdict.Refused refused) {
      plan.refuse(refused.why());
    }
    return verdict instanceof Verdict.Old old ? Optional.of(old.whose()) : Optional.empty();
  }

  /** A member is only added while all voters serve, so none of them uses a fenced host's data. */
  private Verdict behindFence() {
    if (data instanceof HostData.Of of && !running && joining.stage() == Stage.NEW) {
      return listed(of.owner())
          .filter(member ->
              member.votes() && member.started() && !member.peerUrls().contains(joining.peerUrl()))
          .<Verdict>map(
              member -> new Verdict.Old("a copy of the data of member " + MemberName.label(member)))
          .orElseGet(this::verdict);
    }
    return data instanceof HostData.Unreadable ? new Verdict.Old("damaged data") : verdict();
  }

  private Optional<EtcdMember> listed(WalHead owner) {
    boolean sameCluster =
        joining.clusterId().isEmpty() || owner.clusterId().equals(joining.clusterId());
    return joining.members().stream()
        .filter(m -> sameCluster && m.id().equals(owner.memberId()))
        .findFirst();
  }

  private Verdict ofMember(EtcdMember listed) {
    boolean itself =
        listed.peerUrls().contains(joining.peerUrl())
            && (!listed.started() || listed.name().equals(joining.name()))
            && !(listed.votes() && listed.started());
    return itself
        ? new Verdict.Fresh()
        : refused(
            "has the data of member %s (%s), which is still in the member list"
                .formatted(MemberName.label(listed), listed.id()));
  }

  private Verdict refused(String found) {
    return new Verdict.Refused(refusal(labelOf(joining.host()), joining.name(), found));
  }

  private static Refusal refusal(String host, String member, String found) {
    return new Refusal(
        Code.MEMBER_ALREADY_THERE,
        "%s cannot become the new member %s, because it %s.".formatted(host, member, found),
        "Check that this is the right host. If its data is old, stop etcd there, move its data directory aside, and plan again.");
  }
}
