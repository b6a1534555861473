package io.clusterrecovery.etcd.internal.host;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a script on a host has printed as lines {@code KEY=VALUE}. A key can have several values.
 */
public final class HostAnswers {
  private final Map<String, List<String>> values = new LinkedHashMap<>();

  public HostAnswers(String printed) {
    printed
        .lines()
        .filter(line -> line.contains("="))
        .forEach(
            line ->
                values
                    .computeIfAbsent(line.substring(0, line.indexOf('=')), k -> new ArrayList<>())
                    .add(line.substring(line.indexOf('=') + 1).strip()));
  }

  public Set<String> keys() {
    return values.keySet();
  }

  public boolean is(String key) {
    return text(key).equals("yes");
  }

  /** {@return the first value of that key; empty if there is none} */
  public String text(String key) {
    return all(key).stream().findFirst().orElse("");
  }

  public List<String> all(String key) {
    return values.getOrDefault(key, List.of());
  }

  /** {@return the rest of each line that begins with a prefix, with its blanks} */
  public static List<String> after(String prefix, List<String> lines) {
    return lines.stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }
}
