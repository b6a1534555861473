package io.clusterrecovery.internal.screen;

import io.clusterrecovery.Change;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.stored.StoredFacts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/** The old and the new value of each DNS record and target group that a plan changes. */
final class AddressLines {

  private static final String TARGET = "targets/";

  private AddressLines() {}

  /** The ids of changes are stable across releases. */
  static boolean covers(Change change) {
    return change.id().startsWith(Plans.RECORD) || change.id().startsWith(TARGET);
  }

  static List<String> of(List<Change> changes) {
    Map<String, StringJoiner> lines = new LinkedHashMap<>();
    for (Change change : changes) {
      StoredFacts.Target target = StoredFacts.target(change.on());
      Optional<String> group = target.within().filter(any -> change.id().startsWith(TARGET));
      lines
          .computeIfAbsent(
              group.orElse(target.name()), name -> new StringJoiner(", ", name + ": ", ""))
          .add(
              group.isPresent()
                  ? change.what().replace("target", target.name())
                  : change.from() + " -> " + change.to());
    }
    return lines.values().stream().map(StringJoiner::toString).toList();
  }
}
