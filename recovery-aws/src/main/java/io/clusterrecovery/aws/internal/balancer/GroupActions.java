package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.Change;
import io.clusterrecovery.aws.Registration;
import io.clusterrecovery.aws.Target;
import io.clusterrecovery.internal.shared.plan.Plans;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The registrations and deregistrations that one target group needs.
 *
 * @param seen the group as it was when this was decided
 * @param wanted every target that shall be registered in the end
 * @param awaited the wanted targets that must be healthy before another target leaves, and in the
 *     end
 * @param in the targets to register
 * @param out the targets to deregister, exactly as they are registered
 * @param named the ids of the targets that may leave even while they serve
 * @param alone whether only the wanted targets are registered in the end
 */
record GroupActions(
    GroupSeen seen,
    List<Target> wanted,
    List<Target> awaited,
    List<Registration> in,
    List<TargetSeen> out,
    Set<String> named,
    boolean alone) {

  String arn() {
    return seen.arn();
  }

  String name() {
    return seen.name();
  }

  List<Target> leaving() {
    return out.stream().map(TargetSeen::target).toList();
  }

  /** {@return the deregistration delay, if old targets cannot drain within that limit} */
  Optional<Duration> delayOver(Duration limit) {
    return seen.context().drainDelay().filter(delay -> delay.compareTo(limit) >= 0);
  }

  /** {@return the targets that leave, and may have connections} */
  List<Target> leavingAlive() {
    return out.stream().filter(TargetSeen::mayServe).map(TargetSeen::target).toList();
  }

  List<Change> registrations() {
    return in.stream().map(r -> change("register", r.target(), "absent", "registered")).toList();
  }

  List<Change> deregistrations() {
    return deregistrations(out);
  }

  List<Change> deregistrations(List<TargetSeen> of) {
    return of.stream().map(t -> change("deregister", t.target(), "registered", "absent")).toList();
  }

  static String idPrefix(String arn, String verb) {
    return Plans.TARGETS + arn + "/" + verb + "/";
  }

  private Change change(String verb, Target target, String from, String to) {
    String id = idPrefix(arn(), verb) + target;
    return Change.of(id, verb + " target", target + " in target group " + name(), from, to);
  }
}
