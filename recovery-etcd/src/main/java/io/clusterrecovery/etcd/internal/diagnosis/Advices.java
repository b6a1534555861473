package io.clusterrecovery.etcd.internal.diagnosis;

import static io.clusterrecovery.etcd.internal.diagnosis.MemberRoster.words;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Advice.Need;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Makes the usual shapes of {@link Advice}. */
final class Advices {
  private Advices() {}

  static Advice of(Action action, String text, List<String> hosts, Need needs) {
    return onHosts(action, text, hosts, List.of(), needs);
  }

  static Advice onHosts(
      Action action, String text, List<String> hosts, List<HostCommand> commands, Need needs) {
    return new Advice(action, text, hosts, List.of(), List.of(), List.of(), commands, needs);
  }

  static Advice joining(Action action, String text, List<MemberObservation> hosts, Need needs) {
    return new Advice(
        action,
        text,
        MemberRoster.names(hosts),
        List.of(),
        reinstalled(hosts),
        List.of(),
        List.of(),
        needs);
  }

  static List<String> reinstalled(List<MemberObservation> hosts) {
    return MemberRoster.names(
        hosts.stream()
            .filter(look ->
                look.process() == ProcessState.NOT_INSTALLED || look.has(Cause.Kind.HALF_MADE))
            .toList());
  }

  /** {@return the advice to switch silent hosts on, unless the caller has called them all lost} */
  static List<Advice> switchOn(
      MemberRoster roster, List<MemberObservation> silent, Set<String> off) {
    List<MemberObservation> open =
        silent.stream()
            .filter(look ->
                !off.contains(look.name()) && !look.evidence().contains(HostReports.REASSIGNED))
            .toList();
    return open.isEmpty()
        ? List.of()
        : List.of(
            of(Action.SWITCH_ON, switchOnText(roster, open), MemberRoster.names(open), Need.HOST));
  }

  /** The address of a member that has never started may be wrong, and its host may be on. */
  private static String switchOnText(MemberRoster roster, List<MemberObservation> silent) {
    List<String> sentences = new ArrayList<>();
    List<MemberObservation> started = new ArrayList<>();
    for (MemberObservation look : silent) {
      roster
          .entry(look)
          .filter(entry -> !entry.started())
          .ifPresentOrElse(
              entry ->
                  sentences.add(
                      "%s was added at %s, and has never started. If its host is off, switch it on. If it is on, it has joined with an address that the members do not reach: stop its etcd, and treat this member as gone."
                          .formatted(
                              look.name(),
                              entry.peerUrls().stream().findFirst().orElse(look.peerUrl()))),
              () -> started.add(look));
    }
    if (!started.isEmpty()) {
      sentences.add(
          0, "If you can switch %s on, do that first. It loses least.".formatted(words(started)));
    }
    return String.join(" ", sentences);
  }

  /** {@return the beginning of a sentence, up to its verb} */
  static String ifGone(List<MemberObservation> silent, boolean vouched) {
    String are = words(silent) + (silent.size() == 1 ? " is" : " are");
    return (vouched ? "Since %s lost, " : "If %s gone for good, ").formatted(are);
  }

  /** {@return the advice to start etcd, with the command of each host where it does not run} */
  static Advice starting(String text, List<MemberObservation> down, Advice.Need needs) {
    return onHosts(
        Advice.Action.START,
        text,
        MemberRoster.names(down),
        down.stream()
            .filter(look -> !look.runs())
            .flatMap(look -> look.service().controls().start().stream())
            .toList(),
        needs);
  }
}
