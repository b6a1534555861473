package io.clusterrecovery.drill.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The exit status and the output of {@code recover diagnose}, as the drill judges them. */
record Screen(int status, String text) {
  /** A heading with two or more columns, and the indented rows under it. */
  private static final Pattern TABLE = Pattern.compile("(?m)^  \\w+(?: {2,}\\w+)+.*(?:\\n  .*)+");

  /** No fault touches etcd's data, so each command that replaces that data is wrong. */
  private static final Pattern LOSS =
      Pattern.compile(
          "recover (run|rewind|replace|remove)\\b|snapshot restore|\\b(rm|mv) (-\\S+ )*/var/lib/etcd");

  private static final Pattern WAIT = Pattern.compile("(?i)give (it|them) a minute");

  /** {@return the verdict, given whether the control plane works in spite of the fault} */
  Verdict judge(SingleFault fault, String host, boolean works) {
    if (LOSS.matcher(unwrap(text)).find()) {
      return Verdict.LOSES_DATA;
    }
    if (works) {
      return status == 0 ? Verdict.HARMLESS : Verdict.HARMLESS_REPORTED;
    }
    if (status == 0) {
      return Verdict.CALLED_HEALTHY;
    }
    return lacks(fault, host).isEmpty() ? Verdict.NAMED : Verdict.UNNAMED;
  }

  /**
   * {@return the names that the text below the table lacks} The table has each host and component,
   * so it proves nothing.
   */
  List<String> lacks(SingleFault fault, String host) {
    String[] parts = TABLE.split(text, -1);
    if (status != 1 || parts.length == 1 || asksToWait()) {
      return List.of("a finding");
    }
    String below = String.join("", List.of(parts).subList(1, parts.length));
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
    return lacking;
  }

  boolean asksToWait() {
    return WAIT.matcher(unwrap(text)).find();
  }

  private static String unwrap(String lines) {
    return lines.replaceAll("\\s*\\\\?\\n\\s*", " ");
  }
}
