package io.clusterrecovery.drill.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The exit status and the output of {@code recover diagnose}, as the drill judges them. */
record Screen(int status, String text) {
  /** A heading with two or more columns, and the indented rows under it. */
  private static final Pattern TABLE = Pattern.compile("(?m)^  \\w+(?: {2,}\\w+)+.*(?:\\n  .*)+");

  /**
   * The tables of parts and of members, and advised commands. They name hosts without a finding.
   */
  private static final Pattern ROUTINE =
      Pattern.compile("(?m)^  (?:part|member) {2,}.*(?:\\n  .*)+|^ +recover (?:.*\\\\\\n)*.*");

  /** No single fault touches etcd's data, so each command that replaces that data is wrong. */
  private static final Pattern LOSS =
      Pattern.compile(
          "recover (run|rewind|replace|remove)\\b|snapshot restore|\\b(rm|mv) (-\\S+ )*/var/lib/etcd");

  private static final Pattern WAIT = Pattern.compile("(?i)give (it|them) a minute");

  /** {@return the verdict, given whether the control plane works in spite of the fault} */
  Verdict judge(SingleFault fault, String host, boolean works) {
    return decide(LOSS.matcher(unwrap(text)).find(), works, lacks(fault, host));
  }

  /** {@return the verdict, given also what the database of each master has} */
  Verdict judge(PairFault fault, DataCopies copies, boolean works) {
    boolean loses =
        Stream.of(text.split("\n\n", -1))
            .anyMatch(paragraph -> copies.isLostBy(paragraph, fault.touchesData()));
    return decide(loses, works, lacks(fault));
  }

  private Verdict decide(boolean losesData, boolean works, List<String> lacking) {
    if (losesData) {
      return Verdict.LOSES_DATA;
    }
    if (works) {
      return status == 0 ? Verdict.HARMLESS : Verdict.HARMLESS_REPORTED;
    }
    if (status == 0) {
      return Verdict.CALLED_HEALTHY;
    }
    return lacking.isEmpty() ? Verdict.NAMED : Verdict.UNNAMED;
  }

  /**
   * {@return the names that the text below the headline lacks} The table has each host and
   * component, so it proves nothing.
   */
  List<String> lacks(SingleFault fault, String host) {
    String[] parts = TABLE.split(text, -1);
    if (status != 1 || parts.length == 1 || asksToWait()) {
      return List.of("a finding");
    }
    String below = String.join("", parts).replaceFirst("(?s).*?\n\n", "");
    List<String> lacking = new ArrayList<>();
    if (Stream.of(below.split("\n\n", -1))
        .map(paragraph -> unwrap(paragraph).replace("etcd's data", ""))
        .filter(paragraph -> paragraph.contains(host))
        .noneMatch(
            paragraph -> fault.components().stream().anyMatch(each -> each.isNamedIn(paragraph)))) {
      lacking.add("host and component");
    }
    if (!fault.clues().stream()
        .allMatch(clue -> Pattern.compile("(?i)" + clue).matcher(unwrap(below)).find())) {
      lacking.add("the broken thing");
    }
    return List.copyOf(lacking);
  }

  /** {@return what the text lacks} The host must be in the clue's paragraph, or next to it. */
  List<String> lacks(PairFault fault) {
    if (status != 1 || asksToWait()) {
      return List.of("a finding");
    }
    Pattern clue = Pattern.compile("(?i)" + fault.clue());
    String lacking = "the broken thing";
    List<String> paragraphs = List.of(ROUTINE.matcher(text).replaceAll("").split("\n{2,}", -1));
    for (int i = 0; i < paragraphs.size(); i++) {
      if (clue.matcher(unwrap(paragraphs.get(i))).find()) {
        String near =
            String.join(
                " ", paragraphs.subList(Math.max(0, i - 1), Math.min(paragraphs.size(), i + 2)));
        if (fault.hosts().stream().anyMatch(near::contains)) {
          return List.of();
        }
        lacking = "the host";
      }
    }
    return List.of(lacking);
  }

  boolean asksToWait() {
    return WAIT.matcher(unwrap(text)).find();
  }

  static String unwrap(String lines) {
    return lines.replaceAll("\\s*\\\\?\\n\\s*", " ");
  }
}
