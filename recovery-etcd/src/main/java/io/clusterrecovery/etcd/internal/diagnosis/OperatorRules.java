package io.clusterrecovery.etcd.internal.diagnosis;

import static io.clusterrecovery.etcd.internal.diagnosis.MemberRoster.words;
import static java.util.stream.Collectors.joining;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Advice.Need;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.internal.status.EtcdOperator;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The advice for a cluster with quorum whose members an operator adds: a pure function of what was
 * seen. The operator gets time for a member that it is adding. No member is only removed or only
 * added, because the operator goes by the nodes.
 */
record OperatorRules(ClusterObservation seen, MemberRoster roster, EtcdOperator operator) {
  /**
   * {@return the advice for this platform}
   *
   * @param usual the advice for a cluster without an operator
   */
  List<Advice> adapt(List<Advice> usual) {
    List<MemberObservation> silent = roster.those(look -> look.host() == Host.SILENT);
    List<MemberObservation> listed = silent.stream().filter(roster::isListed).toList();
    if (usual.isEmpty() || Set.of(Action.WAIT, Action.CURE).contains(usual.get(0).action())) {
      return usual;
    }
    if (!listed.isEmpty()) {
      return withSwitchOn(listed, replacement(listed));
    }
    List<MemberObservation> joining =
        roster.those(
            look -> usual.get(0).hosts().contains(look.name()) && look.host() == Host.ANSWERS);
    return joining.isEmpty()
        ? List.of(newHosts("etcd does not list %s. Let".formatted(words(silent)), silent))
        : rejoining(usual.get(0), joining);
  }

  private List<Advice> withSwitchOn(List<MemberObservation> silent, Advice otherwise) {
    return Stream.concat(
            Advices.switchOn(roster, silent, seen.off()).stream(), Stream.of(otherwise))
        .toList();
  }

  /** The SDK removes a failed member only while all other voters are healthy. */
  private Advice replacement(List<MemberObservation> silent) {
    String ifGone = Advices.ifGone(silent, seen.off().containsAll(MemberRoster.names(silent)));
    List<MemberObservation> down =
        roster.those(look -> !look.quorum() && (roster.votes(look) || silent.contains(look)));
    return down.size() == 1
        ? newHosts(ifGone + "let", silent)
        : Advices.of(
            Action.CURE,
            ifGone
                + "follow %s for %s. The SDK replaces a lost master only while all other voters are healthy."
                    .formatted(operator.memberProcedure(), words(down)),
            MemberRoster.names(down),
            Need.REPAIR);
  }

  private Advice newHosts(String beginning, List<MemberObservation> gone) {
    return Advices.of(
        Action.REPLACE,
        "%s a new host take %s place. %s %s"
            .formatted(
                beginning,
                gone.size() == 1 ? "its" : "each one's",
                RemedyRules.KEEPS_SERVED,
                operator.newHostNote()),
        MemberRoster.names(gone),
        Need.HOST);
  }

  /** The operator adds a host whose pod of etcd waits, and gives a learner its vote. */
  private List<Advice> rejoining(Advice usual, List<MemberObservation> joining) {
    boolean underWay =
        joining.stream()
            .allMatch(look ->
                !roster.votes(look)
                    && !Set.of(
                            ProcessState.STOPPED, ProcessState.FENCED, ProcessState.NOT_INSTALLED)
                        .contains(look.process()));
    return !underWay
        ? List.of(usual)
        : List.of(
            Advices.of(
                Action.WAIT,
                "etcd's operator adds %s by itself. Give it a minute, or ten during a rollout."
                    .formatted(words(joining)),
                usual.hosts(),
                Need.NOTHING),
            Advices.of(
                usual.action(),
                "If that does not help: " + usual.text(),
                usual.hosts(),
                Need.REPAIR));
  }
}
