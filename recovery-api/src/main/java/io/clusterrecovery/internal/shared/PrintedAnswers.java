package io.clusterrecovery.internal.shared;

import java.util.List;

/** The lines {@code KEY=VALUE} of a script. */
public record PrintedAnswers(String text) {
  public List<String> all(String key) {
    return text.lines()
        .filter(line -> line.startsWith(key + "="))
        .map(line -> line.substring(key.length() + 1))
        .toList();
  }

  public boolean is(String key) {
    return all(key).contains("yes");
  }
}
