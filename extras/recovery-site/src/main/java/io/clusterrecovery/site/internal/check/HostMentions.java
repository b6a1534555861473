package io.clusterrecovery.site.internal.check;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds hosts in a sentence, in order to show findings together. */
public final class HostMentions {
  private HostMentions() {}

  /** {@return a pattern for these names or addresses as whole words} */
  public static Pattern of(List<String> hosts) {
    return Pattern.compile(
        hosts.stream()
            .filter(host -> !host.isEmpty())
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(Pattern::quote)
            .collect(Collectors.joining("|", "(?<!\\w)(?:", ")(?!\\w)")));
  }
}
