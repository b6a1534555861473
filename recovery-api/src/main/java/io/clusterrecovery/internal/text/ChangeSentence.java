package io.clusterrecovery.internal.text;

import static java.util.Map.entry;

import io.clusterrecovery.Change;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A change in words, with its new value. The fields of the change stay as they are stored. */
public final class ChangeSentence {
  /** A phrase that ends with the kind of its target takes the target's name without "on". */
  private static final Pattern KIND =
      Pattern.compile("(.+?)(?: the)? (record|target|secret|(?:failed|new) member)");

  /** The target is the object of such a verb: "add master-3 as learner". */
  private static final Pattern ROLE = Pattern.compile("\\w+ (?:as|to) .+");

  private static final Set<String> WITH_DESTINATION = Set.of("copy", "move", "restore", "save");

  /** The states that a verb implies, besides its own participle. */
  private static final Map<String, Set<String>> IMPLIED =
      Map.ofEntries(
          entry("start", Set.of("running")),
          entry("create", Set.of("running")),
          entry("stop", Set.of("ended")),
          entry("restart", Set.of("new", "reads the restored data")),
          entry("renew", Set.of("new")),
          entry("delete", Set.of("gone", "absent", "free")),
          entry("remove", Set.of("absent", "free", "no member")),
          entry("deregister", Set.of("absent")),
          entry("enable", Set.of("on")),
          entry("disable", Set.of("off")),
          entry("move", Set.of("none")));

  /** An address, a path, a count or an id; "as it is" and "not there" tell nothing. */
  private static final Pattern VALUE = Pattern.compile("[0-9/]");

  /** The states of held and of released controllers. The phrase of the change implies both. */
  private static final Set<String> OF_CONTROLLERS =
      Set.of("wait until they are released", "act on the restored state");

  private ChangeSentence() {}

  /** {@return what is done and where: "stop etcd on master-0", "point the record a to 10.0.0.5"} */
  public static String phrase(Change change) {
    String what = change.what();
    if ((" " + what + " ").contains(" " + change.on() + " ")) {
      return what;
    }
    if (ROLE.matcher(what).matches()) {
      return what.replaceFirst(" ", Matcher.quoteReplacement(" " + change.on() + " "));
    }
    Matcher kind = KIND.matcher(what);
    if (!kind.matches()) {
      return what + (change.on().startsWith("/") ? " in " : " on ") + change.on();
    }
    String named = "%s the %s %s".formatted(kind.group(1), kind.group(2), change.on());
    return switch (kind.group(1)) {
      case "point" -> named + " to " + change.to();
      case "create" -> named + " with " + change.to();
      default -> named;
    };
  }

  /** {@return the phrase, with the new and the old value where the phrase does not imply them} */
  public static String of(Change change) {
    String phrase = phrase(change);
    String from = change.from();
    String to = change.to();
    String verb = change.what().split(" ", 2)[0];
    if (WITH_DESTINATION.contains(verb) && to.startsWith("/")) {
      return phrase + (from.startsWith("/") ? " from " + from : "") + " to " + to;
    }
    boolean told =
        to.isEmpty()
            || OF_CONTROLLERS.contains(to)
            || phrase.endsWith(" " + to)
            || isImplied(change.what(), to);
    boolean newsOfBefore = VALUE.matcher(from).find() && !phrase.contains(from);
    return phrase
        + (told ? "" : "; afterwards: " + to)
        + (newsOfBefore ? " (before: " + from + ")" : "");
  }

  private static boolean isImplied(String what, String state) {
    return Stream.of(what.split("[ ,]+"))
        .anyMatch(word ->
            IMPLIED.getOrDefault(word, Set.of()).contains(state)
                || state.matches(Pattern.quote(word) + "(?:d|.?ed)?"));
  }
}
