package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.internal.shared.plan.PlanEntry.MasterOf;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The masters of hosts, for screens that show the stored target of a change. A sentence names its
 * master at its source, by {@code Labeled}.
 *
 * @param byHost the masters' names
 */
public record MasterNames(Map<String, String> byHost) {

  /** {@return these pairs of host and master, without those in which either has two partners} */
  public static MasterNames of(Stream<Map.Entry<String, String>> pairs) {
    List<Map.Entry<String, String>> all = pairs.distinct().toList();
    Map<String, String> names = new TreeMap<>();
    for (Map.Entry<String, String> pair : all) {
      if (all.stream()
              .filter(other ->
                  other.getKey().equals(pair.getKey()) || other.getValue().equals(pair.getValue()))
              .count()
          == 1) {
        names.put(pair.getKey(), pair.getValue());
      }
    }
    return new MasterNames(names);
  }

  public static MasterNames in(List<Plan> plans) {
    return new MasterNames(Plans.byKey(plans, MasterOf.class, MasterOf::host, MasterOf::master));
  }

  public void addTo(Plan.Builder plan) {
    byHost.forEach((host, master) -> plan.add(new MasterOf(host, master)));
  }

  /** {@return the step with these names in its plan} */
  public <R> RecoveryStep<R> addTo(RecoveryStep<R> step) {
    return new ForwardingStep<>(
        step,
        run -> {
          Prepared<R> own = step.prepare(run);
          Plan.Builder plan = own.plan().toBuilder();
          addTo(plan);
          return new Prepared<>(plan.build(), own.act());
        });
  }

  /** {@return the name of a host's master, or any other target as it is} */
  public String nameOf(String target) {
    return byHost.getOrDefault(target, target);
  }

  /** {@return the phrase of a change, with the name of its master} */
  public String phrase(Change change) {
    return Stream.of(change.phrase().split(" ", -1))
        .map(word -> word.equals(change.on()) ? nameOf(word) : word)
        .collect(Collectors.joining(" "));
  }

  /**
   * {@return the text with the master's name before a failure of its transport} A transport knows
   * no master, and begins each failure with "HOST: ".
   */
  public String nameFailures(String text) {
    String named = text;
    for (Map.Entry<String, String> pair : byHost.entrySet()) {
      String master = pair.getValue() + ": ";
      named =
          named.replaceAll(
              "(?:^|(?<=[.:] ))(?:%s)?%s: "
                  .formatted(Pattern.quote(master), Pattern.quote(pair.getKey())),
              Matcher.quoteReplacement(master));
    }
    return named;
  }
}
