package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.Link;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Cause.Kind;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.components.StaleCaches;
import io.clusterrecovery.etcd.internal.components.Verdict;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Turns the links without proof into causes: a pure function. A cause that keeps etcd down belongs
 * to its member, so that {@link CureRules} guards the start that its cure brings.
 */
public final class ChainCauses {

  private final MemberRoster roster;
  private final boolean staticPods;

  private ChainCauses(MemberRoster roster, boolean staticPods) {
    this.roster = roster;
    this.staticPods = staticPods;
  }

  /**
   * {@return the look, with the causes}
   *
   * @param staticPods whether the kubelet runs etcd
   */
  public static ClusterObservation add(
      ClusterObservation seen, List<Verdict> verdicts, boolean staticPods) {
    ChainCauses rules = new ChainCauses(MemberRoster.of(seen.members()), staticPods);
    List<MemberObservation> members = new ArrayList<>(seen.members());
    List<Cause> causes = new ArrayList<>(seen.causes());
    for (Verdict verdict : verdicts) {
      Link link = verdict.link();
      if (link.evidence().isEmpty() || StaleCaches.isStale(link)) {
        continue;
      }
      if (rules.keepsEtcdDown(link) && MemberRoster.names(members).contains(link.host())) {
        members.replaceAll(
            look -> look.name().equals(link.host()) ? rules.with(look, verdict) : look);
      } else {
        causes.add(aboveEtcd(verdict, verdicts));
      }
    }
    return seen.with(members, causes).withVerdicts(verdicts);
  }

  private boolean keepsEtcdDown(Link link) {
    return link.state().isBroken()
        && (link.part() == Part.ETCD
            || (staticPods && (link.part() == Part.RUNTIME || link.part() == Part.KUBELET)));
  }

  private MemberObservation with(MemberObservation look, Verdict verdict) {
    Optional<Cause> cause =
        verdict.link().part() == Part.ETCD ? ofEtcd(look, verdict) : ofSupervisor(look, verdict);
    boolean onlyClue =
        verdict.basis() == Verdict.Basis.CLUE
            && cause.isEmpty()
            && look.causes().isEmpty()
            && roster.isSound(look);
    MemberObservation found =
        onlyClue
            ? look.with(look.hash(), List.of(), verdict.cure())
            : look.with(look.hash(), cause.stream().toList());
    if (look.process() != ProcessState.STARTING) {
      return found;
    }
    return found.with(
        verdict.link().part() == Part.ETCD && verdict.link().state() == State.CRASHING
            ? ProcessState.CRASHES
            : ProcessState.STOPPED);
  }

  /** The rules for stopped members decide whether a kubelet may start etcd. */
  private static Optional<Cause> ofSupervisor(MemberObservation look, Verdict verdict) {
    boolean kubelet = verdict.link().part() == Part.KUBELET;
    if (look.process() == ProcessState.NOT_INSTALLED
        || (kubelet && verdict.basis() == Verdict.Basis.STOPPED && !look.runs())) {
      return Optional.empty();
    }
    Kind kind =
        verdict.basis() == Verdict.Basis.SWAP
            ? Kind.SWAP
            : kubelet ? Kind.KUBELET_DOWN : Kind.RUNTIME_DOWN;
    return Optional.of(cause(kind, verdict, verdict.cure()));
  }

  private Optional<Cause> ofEtcd(MemberObservation look, Verdict verdict) {
    // A new master can have etcd's manifest already. Its pod fails until the host joins.
    if (staticPods
        && look.process() == ProcessState.NOT_INSTALLED
        && verdict.link().state() != State.UNDEFINED) {
      return Optional.empty();
    }
    boolean unnoticed =
        look.quorum()
            || (look.process() == ProcessState.STARTING
                && roster.isSound(look)
                && (verdict.basis() == Verdict.Basis.SYMPTOM
                    || verdict.basis() == Verdict.Basis.CLUE));
    if (!(verdict.basis() == Verdict.Basis.SETUP || unnoticed)
        || !roster.hasOwnData(look)
        || !look.causes().stream()
            .allMatch(cause -> CauseTraits.of(cause).evidence() == CauseTraits.Evidence.VAGUE)) {
      return Optional.empty();
    }
    String start =
        look.service().controls().start().stream()
            .map(command -> "'" + String.join(" ", command.words()) + "'")
            .collect(Collectors.joining(" and "));
    String then = look.runs() ? " Then restart etcd." : " Then run %s.".formatted(start);
    return Optional.of(
        cause(
            Kind.ETCD_DOWN,
            verdict,
            verdict.cure()
                + (roster.isSound(look) && !look.quorum()
                    ? then + " etcd's data there is sound."
                    : "")));
  }

  /**
   * Silence is no mere time-out if the endpoint answers no master, and the kubelet's own reports
   * have stopped too.
   */
  private static boolean isDeadEndpoint(Link link, List<Verdict> all) {
    List<Link> links = all.stream().map(Verdict::link).toList();
    return link.part() == Part.ENDPOINT
        && (link.state() != State.UNKNOWN
            || (links.stream().noneMatch(other -> other.part() == Part.ENDPOINT && other.isProven())
                && links.stream()
                    .anyMatch(other ->
                        other.part() == Part.NODE
                            && other.host().equals(link.host())
                            && other.state().isBroken())));
  }

  private static Cause aboveEtcd(Verdict verdict, List<Verdict> all) {
    Link link = verdict.link();
    if (link.state() == State.STARTING) {
      return cause(
          Kind.STARTING, verdict, "The control plane is still starting. Give it a minute.");
    }
    boolean deadEndpoint = isDeadEndpoint(link, all);
    if (link.state() == State.UNKNOWN && !deadEndpoint) {
      return cause(
          Kind.BROKEN_LINK,
          verdict,
          link.part() == Part.HOST
              ? "Check that the host is on, and that commands by SSH end there."
              : "After a time-out, look at the host's load. If the login fails, name a kubeconfig that works as 'kubeconfig' under 'kubernetes' in a site file.");
    }
    if (deadEndpoint) {
      return cause(Kind.DEAD_ENDPOINT, verdict, verdict.cure());
    }
    return cause(
        link.part() == Part.API_SERVER ? Kind.API_DOWN : Kind.BROKEN_LINK, verdict, verdict.cure());
  }

  private static Cause cause(Kind kind, Verdict verdict, String cure) {
    String host = verdict.link().host();
    return new Cause(
        kind,
        host,
        verdict.evidence(),
        verdict.link().cure().orElse(cure),
        verdict.command().isEmpty()
            ? List.of()
            : List.of(new HostCommand(host, verdict.command())));
  }
}
