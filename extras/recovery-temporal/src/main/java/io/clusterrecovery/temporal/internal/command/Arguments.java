package io.clusterrecovery.temporal.internal.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A command line of {@code bin/many}. No message repeats a value: it may be a misplaced secret. */
public final class Arguments {
  private static final Set<String> FLAGS = Set.of("--tls", "--json");

  private final List<String> words = new ArrayList<>();
  private final Map<String, List<String>> options = new HashMap<>();

  private Arguments() {}

  /**
   * {@return the words and the options}
   *
   * @param known the options besides those of {@link ServerOptions}
   */
  public static Arguments parse(List<String> typed, Set<String> known) {
    Arguments parsed = new Arguments();
    for (Iterator<String> rest = typed.iterator(); rest.hasNext(); ) {
      String word = rest.next();
      if (!word.startsWith("--")) {
        parsed.words.add(word);
        continue;
      }
      String[] parts = word.split("=", 2);
      String option = parts[0];
      if (!known.contains(option) && !ServerOptions.NAMES.contains(option)) {
        throw new UsageException("unknown option " + option);
      }
      boolean flag = FLAGS.contains(option);
      if (flag ? parts.length == 2 : parts.length == 1 && !rest.hasNext()) {
        throw new UsageException(option + (flag ? " takes no value" : " needs a value"));
      }
      String value = parts.length == 2 ? parts[1] : flag ? "" : rest.next();
      parsed.options.computeIfAbsent(option, any -> new ArrayList<>()).add(value);
    }
    return parsed;
  }

  public List<String> words() {
    return List.copyOf(words);
  }

  public boolean has(String option) {
    return options.containsKey(option);
  }

  public List<String> values(String option) {
    return List.copyOf(options.getOrDefault(option, List.of()));
  }

  /** {@return the last value of an option} */
  public Optional<String> value(String option) {
    return values(option).stream().reduce((earlier, later) -> later);
  }

  /** {@return the task queue of the workers} */
  public String queue() {
    return value("--queue").orElse("recoveries");
  }

  /** {@return the whole number of an option} */
  public int number(String option, int least, int otherwise) {
    String text = value(option).orElse(String.valueOf(otherwise));
    if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) < least) {
      throw new UsageException("%s needs a number, %s or more".formatted(option, least));
    }
    return Integer.parseInt(text);
  }
}
