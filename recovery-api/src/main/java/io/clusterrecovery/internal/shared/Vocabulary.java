package io.clusterrecovery.internal.shared;

import java.util.function.UnaryOperator;

/** A front end's words for each {@link Setting}. Implement it by a switch without a default. */
public interface Vocabulary extends UnaryOperator<String> {
  /** The words for a setting that only a Java program can make. */
  String UNAVAILABLE = "a setting that is not available here";

  /**
   * {@return the option, site key or command that does the same}
   *
   * @param value the call's argument; empty if the advice names none
   */
  String word(Setting setting, String value);

  /** {@return the sentence with these words for the settings that it names} */
  @Override
  default String apply(String sentence) {
    return Setting.Scanner.replace(sentence, this);
  }
}
