package io.clusterrecovery.internal.shared.host;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The output of a script on a host, as lines {@code KEY=VALUE}. A key can have several values. */
public final class HostAnswers {
  private final Map<String, List<String>> values = new LinkedHashMap<>();

  public HostAnswers(String printed) {
    printed
        .lines()
        .filter(line -> line.contains("="))
        .forEach(line ->
            values
                .computeIfAbsent(line.substring(0, line.indexOf('=')), k -> new ArrayList<>())
                .add(line.substring(line.indexOf('=') + 1).strip()));
  }

  /** Runs a script whose last answer is {@code looked=yes}, and fails without that. */
  public static HostAnswers ask(RemoteHost host, String action, Command script) {
    CommandResult result = runChecked(host, action, script.asRoot());
    HostAnswers answers = new HostAnswers(result.wholeOut());
    if (!answers.is("looked")) {
      throw HostCommands.failed(host, action, result);
    }
    return answers;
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

  /** {@return the first value as a number; 0 if there is none} */
  public long number(String key) {
    return text(key).isEmpty() ? 0 : Long.parseLong(text(key));
  }

  public List<String> words(String key) {
    return text(key).isEmpty() ? List.of() : List.of(text(key).split("\\s+", -1));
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
