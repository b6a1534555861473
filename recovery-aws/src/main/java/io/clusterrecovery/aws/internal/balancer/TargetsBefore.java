package io.clusterrecovery.aws.internal.balancer;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.aws.LoadBalancerResult;
import io.clusterrecovery.aws.Registration;
import io.clusterrecovery.aws.Target;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A group's targets at a run's first look: kept with the run, so that a resumed one can still tell
 * all that it changed.
 */
public record TargetsBefore(List<Registration> registered) {

  private static final Pattern KEY = Pattern.compile(".*/targets of (arn:\\S+) before");

  public static TargetsBefore of(RunContext run, GroupSeen group) {
    String kept =
        run.once(
            "targets of " + group.arn() + " before",
            () -> new TargetsBefore(registrations(group.targets())).text());
    return parse(kept);
  }

  /** {@return what another run has begun to change in each group} Health is not known. */
  public static List<LoadBalancerResult.Group> changedBy(RunHistory other) {
    Map<String, TargetsBefore> first = new LinkedHashMap<>();
    other
        .remembered()
        .forEach((key, text) -> {
          Matcher group = KEY.matcher(key);
          if (group.matches()) {
            first.putIfAbsent(group.group(1), parse(text));
          }
        });
    return first.entrySet().stream()
        .map(group -> group.getValue().changedBy(other, group.getKey()))
        .filter(group -> !group.registered().isEmpty() || !group.deregistered().isEmpty())
        .<LoadBalancerResult.Group>map(group -> group)
        .toList();
  }

  private LoadBalancerResult.Updated changedBy(RunHistory other, String arn) {
    List<Target> before = registered.stream().map(Registration::target).toList();
    List<Target> out = begun(other, arn, "deregister");
    return new LoadBalancerResult.Updated(
        arn,
        arn,
        List.of(),
        begun(other, arn, "register").stream().filter(target -> !before.contains(target)).toList(),
        registered.stream().filter(one -> out.contains(one.target())).toList());
  }

  private static List<Target> begun(RunHistory other, String arn, String verb) {
    Pattern id =
        Pattern.compile(".*/" + Pattern.quote(GroupActions.idPrefix(arn, verb)) + "(.+):(\\d+)");
    return other.begun().stream()
        .map(id::matcher)
        .filter(Matcher::matches)
        .map(found -> new Target(found.group(1), Integer.parseInt(found.group(2))))
        .toList();
  }

  private static List<Registration> registrations(TargetList list) {
    return list.registered().stream().map(TargetsBefore::registration).toList();
  }

  private static Registration registration(TargetSeen seen) {
    return new Registration(seen.target(), seen.zone(), seen.healthy());
  }

  /** The group's result after the changes. */
  LoadBalancerResult.Updated updated(GroupActions allActions, TargetList now) {
    List<Target> before = registered.stream().map(Registration::target).toList();
    List<Target> present = now.registered().stream().map(TargetSeen::target).toList();
    return new LoadBalancerResult.Updated(
        allActions.arn(),
        allActions.name(),
        now.healthy(),
        allActions.wanted().stream().filter(t -> !before.contains(t)).toList(),
        registered.stream().filter(r -> !present.contains(r.target())).toList());
  }

  String text() {
    return registered.stream().map(TargetsBefore::line).collect(Collectors.joining("\n"));
  }

  private static String line(Registration one) {
    return String.join(
        " ",
        one.target().id(),
        Integer.toString(one.target().port()),
        Boolean.toString(one.healthy()),
        one.availabilityZone());
  }

  static TargetsBefore parse(String text) {
    return new TargetsBefore(
        Arrays.stream(text.split("\n", -1))
            .filter(l -> !l.isEmpty())
            .map(TargetsBefore::one)
            .toList());
  }

  private static Registration one(String line) {
    List<String> part = List.of(line.split(" ", -1));
    Target target = new Target(part.get(0), Integer.parseInt(part.get(1)));
    return new Registration(target, part.get(3), Boolean.parseBoolean(part.get(2)));
  }
}
