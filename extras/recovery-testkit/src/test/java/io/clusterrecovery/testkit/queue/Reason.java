package io.clusterrecovery.testkit.queue;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Why a test class takes long each time. The class says so in a line of its own: {@code // Takes
 * about 90 s: real kubeadm makes three masters.}
 *
 * @param seconds how long it takes on two idle cores
 */
record Reason(int seconds, String why) {
  private static final Pattern LINE = Pattern.compile("(?m)^// Takes about (\\d{1,4}) s: (\\S.*)$");

  static Optional<Reason> in(String source) {
    Matcher line = LINE.matcher(source);
    return line.find()
        ? Optional.of(new Reason(Integer.parseInt(line.group(1)), line.group(2)))
        : Optional.empty();
  }
}
