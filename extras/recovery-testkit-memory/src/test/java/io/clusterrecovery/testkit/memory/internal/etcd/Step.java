package io.clusterrecovery.testkit.memory.internal.etcd;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** One step of a {@link Story}, in its notation. */
record Step(String text) {
  private static final Set<String> RESTORES = Set.of("own", "copy", "restore", "rewind");

  Step {
    text = text.replaceAll(" \\w+=(?= |$)", "").strip();
  }

  String verb() {
    return words().get(0);
  }

  boolean is(String... verbs) {
    return List.of(verbs).contains(verb());
  }

  boolean restores() {
    return RESTORES.contains(verb());
  }

  List<String> hosts() {
    return words().size() < 2 ? List.of() : letters(words().get(1));
  }

  List<String> hosts(String option) {
    return letters(option(option));
  }

  /** {@return the value of an option; empty without it} */
  String option(String name) {
    return words().stream()
        .filter(word -> word.startsWith(name + "="))
        .map(word -> word.substring(name.length() + 1))
        .findFirst()
        .orElse("");
  }

  /** {@return the fault that strikes before this change; 0 is just after the plan} */
  Optional<Step> faultAt(int change) {
    return Stream.of(text.split(" @" + change + " ", 2)).skip(1).findFirst().map(Step::new);
  }

  Step withoutFault() {
    return new Step(String.join(" ", words()));
  }

  private List<String> words() {
    return List.of(text.replaceFirst(" @.*", "").split(" +", -1));
  }

  /** A member without a name goes by its id, which is a letter with digits, such as a4. */
  private static List<String> letters(String word) {
    return word.isEmpty() ? List.of() : List.of(word.split("(?=\\D)", -1));
  }

  @Override
  public String toString() {
    return text;
  }
}
