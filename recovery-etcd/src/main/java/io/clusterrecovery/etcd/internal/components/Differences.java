package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.internal.shared.text.LogQuotes;
import io.clusterrecovery.internal.shared.text.SideBySide;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The result of a comparison of the masters.
 *
 * @param notes the differences with which the masters still work together
 * @param unproven the comparisons that were left out, each with its reason
 */
public record Differences(List<Cause> causes, List<String> notes, List<String> unproven) {
  /** {@return the differences between these masters} A pure function. */
  public static Differences between(List<MasterValues> masters) {
    Differences found = new Differences(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    new TrustRules(masters, found).compare();
    new AgreementRules(masters, found).compare();
    return found;
  }

  void addFault(String host, String evidence, String cure) {
    causes.add(new Cause(Cause.Kind.MASTERS_DIFFER, host, evidence, cure, List.of()));
  }

  /** {@return each master's value, side by side} */
  static SideBySide show(List<MasterValues> masters, Function<MasterValues, String> value) {
    Map<String, String> values = new LinkedHashMap<>();
    masters.forEach(master -> values.put(master.host(), value.apply(master)));
    return SideBySide.of(values, LogQuotes::clean);
  }
}
