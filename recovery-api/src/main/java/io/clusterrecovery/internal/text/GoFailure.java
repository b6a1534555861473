package io.clusterrecovery.internal.text;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the error of a Go program, such as etcdutl, that has ended with a stack trace. */
public final class GoFailure {
  /** A frame's file and line, as Go's runtime and its logger zap print them. */
  private static final Pattern FRAME = Pattern.compile("(?m)^\\t\\S+\\.(?:go|s):\\d+");

  /** zap logs the reason before it panics; the runtime's own line repeats only the message. */
  private static final Pattern FATAL =
      Pattern.compile(
          "(?m)^\\S+\\t(?:panic|fatal)\\t\\S+\\t(.+)|^((?:panic|fatal error|Error|runtime/cgo): .+)");

  private GoFailure() {}

  /** {@return the first fatal line; empty if the output has no stack trace, or no such line} */
  public static Optional<String> find(String output) {
    Matcher fatal = FATAL.matcher(output);
    return FRAME.matcher(output).find() && fatal.find()
        ? Optional.of(Objects.requireNonNullElse(fatal.group(1), fatal.group()).replace('\t', ' '))
        : Optional.empty();
  }

  /** {@return whether the line names the file of a frame; the line before it names the function} */
  public static boolean isFrame(String line) {
    return FRAME.matcher(line).lookingAt();
  }
}
