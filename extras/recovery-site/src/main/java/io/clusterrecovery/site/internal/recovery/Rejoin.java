package io.clusterrecovery.site.internal.recovery;

import static java.util.stream.Collectors.joining;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.Goal;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Lets masters join again with empty data. A host that has died becomes a task, and blocks no
 * other.
 *
 * @param restored whether the run has reached a goal, even if no host joins
 */
public record Rejoin(Site site, SiteSettings settings, boolean restored)
    implements RecoveryStep<Membership> {
  public static final String TITLE = "let masters join again";
  private static final String SWITCH_ON =
      "Switch it on, and resume the run. If it is gone, abandon the run; 'recover diagnose' prints the command.";

  /** {@return the plan's words for this step, if these masters get empty data} */
  public static String intent(List<Master> emptied) {
    return emptied.isEmpty()
        ? "make sure that each added member votes"
        : "move the old data on %s aside, and add %s to etcd"
            .formatted(
                emptied.stream().map(Master::name).collect(Collectors.joining(", ")),
                emptied.size() == 1 ? "it" : "each");
  }

  @Override
  public String operation() {
    return TITLE;
  }

  @Override
  public List<RemoteHost> hosts() {
    return joining().isEmpty() ? List.of() : growth().hosts();
  }

  @Override
  public Prepared<Membership> prepare(RunContext run) {
    site.deadHosts().lookAgain();
    return Goal.MASTERS_REJOINED.statedBy(prepareLiving(run));
  }

  private Prepared<Membership> prepareLiving(RunContext run) {
    if (joining().isEmpty() && !restored) {
      throw Refusals.refused(
          Code.HOST_UNREACHABLE,
          "No host that is to join again answers: %s."
              .formatted(
                  site.deadHosts().all().stream()
                      .map(Master::name)
                      .collect(Collectors.joining(", "))),
          SWITCH_ON);
    }
    Prepared<Membership> first =
        InnerSteps.prepare(
            joining().isEmpty() ? fencing() : new FencedGrowth(fencing(), growth()), run);
    if (!first.plan().refusals().isEmpty() && hasOneMoreDied()) {
      return prepareLiving(run);
    }
    return new Prepared<>(
        first.plan(),
        acting -> {
          leaveTasks(acting);
          try {
            return first.act().apply(acting);
          } catch (RecoveryException e) {
            if (e.code() == Code.NOT_CONFIRMED || !hasOneMoreDied()) {
              throw e;
            }
            acting.line(e.found());
            return acting.carryOut(new ForwardingStep<>(this, this::prepareLiving));
          }
        });
  }

  private boolean hasOneMoreDied() {
    return !Thread.currentThread().isInterrupted() && site.deadHosts().lookAgain();
  }

  private List<Master> joining() {
    return site.deadHosts().leaveOutOf(settings.layout().rejoining());
  }

  /** etcd takes one learner at a time, so that of a dead host has to go. */
  private MemberRetirer fencing() {
    MemberRetirer.Builder fencing = site.parts().etcd().retirer();
    for (Master dead : site.deadHosts().all()) {
      URI url = settings.peerUrl(dead);
      if (EtcdMember.listedBy(settings.etcd()).stream()
          .anyMatch(member -> member.votes() && member.peerUrls().contains(url))) {
        throw Refusals.refused(
            Code.MEMBERSHIP_UNHEALTHY,
            "%s is a voter already, and its host does not answer.".formatted(dead.name()),
            SWITCH_ON);
      }
      fencing.remove(settings.memberName(dead), url);
    }
    return site.parts().etcd().fenceRejoining(fencing);
  }

  private MemberExpander growth() {
    return site.expander(joining()).starter(settings.platform().rejoining().orElseThrow()).build();
  }

  private void leaveTasks(RunContext run) {
    for (Master master : settings.layout().rejoining()) {
      run.remainsFor(
          TaskSubject.NOT_REJOINED.of(master.name()),
          joining().contains(master)
              ? List.of()
              : List.of(
                  "Let %s join again, or add a new master in its place: its host does not answer. 'recover diagnose' prints the commands."
                      .formatted(master.name())));
    }
  }
}
