package io.clusterrecovery.drill;

import java.util.Deque;

/** Reads the values of options. What is wrong with one is an {@link IllegalArgumentException}. */
public final class OptionValue {
  private OptionValue() {}

  /** {@return the word after an option, taken from what is left of the command line} */
  public static String value(String option, Deque<String> left) {
    if (left.isEmpty() || left.peek().startsWith("--")) {
      throw new IllegalArgumentException(option + " needs a value");
    }
    return left.pop();
  }

  /** {@return the value as a number within these bounds} */
  public static int number(String option, String text, int least, int most) {
    try {
      int number = Integer.parseInt(text);
      if (number >= least && number <= most) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Told below, as a number out of bounds is.
    }
    throw new IllegalArgumentException(
        "%s must be %d to %d, not %s".formatted(option, least, most, text));
  }
}
