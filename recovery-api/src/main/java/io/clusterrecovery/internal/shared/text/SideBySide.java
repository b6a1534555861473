package io.clusterrecovery.internal.shared.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The values that several hosts have for one thing, so that the odd one stands out. */
public final class SideBySide {
  /** The hosts by their values, the rarest value last. */
  private final List<Map.Entry<String, List<String>>> groups;

  private SideBySide(List<Map.Entry<String, List<String>>> groups) {
    this.groups = groups;
  }

  /** Takes the values by the names of their hosts. */
  public static SideBySide of(Map<String, String> values) {
    return of(values, UnaryOperator.identity());
  }

  /** Compares the whole values, and shows each in the form that the function gives it. */
  public static <T> SideBySide of(Map<String, T> values, Function<T, String> shown) {
    Map<T, List<String>> hosts = new LinkedHashMap<>();
    new TreeMap<>(values)
        .forEach((host, value) -> hosts.computeIfAbsent(value, any -> new ArrayList<>()).add(host));
    return new SideBySide(
        hosts.entrySet().stream()
            .sorted(Comparator.comparingInt(group -> -group.getValue().size()))
            .map(group -> Map.entry(shown.apply(group.getKey()), group.getValue()))
            .toList());
  }

  public boolean differs() {
    return groups.size() > 1;
  }

  /** {@return a host with the rarest value; without a majority, that proves no guilt} */
  public String oddHost() {
    return groups.getLast().getValue().get(0);
  }

  /** {@return such as "m0, m1: a; m2: b"} */
  @Override
  public String toString() {
    return groups.stream()
        .map(group -> String.join(", ", group.getValue()) + ": " + group.getKey())
        .collect(Collectors.joining("; "));
  }
}
