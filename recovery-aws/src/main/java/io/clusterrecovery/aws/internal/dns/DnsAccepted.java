package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The changes that the caller accepts, by the names as they were given.
 *
 * @param routed the set identifier of the one to be changed, by name
 */
public record DnsAccepted(
    boolean publicZone,
    Set<String> alias,
    Map<String, String> routed,
    Set<String> severalValues,
    Set<String> foreign) {

  public DnsAccepted {
    alias = Set.copyOf(alias);
    routed = Map.copyOf(routed);
    severalValues = Set.copyOf(severalValues);
    foreign = Set.copyOf(foreign);
  }

  /** Each by the name of its setter, for the plan. */
  List<String> shown() {
    List<String> shown = new ArrayList<>();
    if (publicZone) {
      shown.add(Setting.FORCED_PUBLIC_ZONE.toString());
    }
    new TreeSet<>(alias).forEach(name -> shown.add(Setting.DNS_ALIAS.with(name)));
    new TreeMap<>(routed)
        .forEach((name, id) -> shown.add(Setting.DNS_ROUTED.with(name + ", " + id)));
    new TreeSet<>(severalValues).forEach(name -> shown.add(Setting.DNS_SEVERAL_VALUES.with(name)));
    new TreeSet<>(foreign).forEach(name -> shown.add(Setting.DNS_FOREIGN.with(name)));
    return shown;
  }

  /** The same, by whole names. */
  DnsAccepted within(String zone) {
    Map<String, String> ids = new TreeMap<>();
    routed.forEach((name, id) -> DnsNames.within(zone, name).ifPresent(w -> ids.put(w, id)));
    return new DnsAccepted(
        publicZone, whole(zone, alias), ids, whole(zone, severalValues), whole(zone, foreign));
  }

  private static Set<String> whole(String zone, Set<String> names) {
    Set<String> whole = new TreeSet<>();
    names.forEach(name -> DnsNames.within(zone, name).ifPresent(whole::add));
    return whole;
  }
}
