package io.clusterrecovery.site;

import io.clusterrecovery.Printable;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.MemberHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A diagnosis on a screen of 80 columns.
 *
 * @param commands gives the words of each command that follows an advice
 */
record DiagnosisText(
    EtcdDiagnosis found, List<String> notes, Function<Advice, List<List<String>>> commands) {
  private static final int WIDTH = 80;

  String text() {
    List<String> blocks = new ArrayList<>(List.of(wrapped(found.summary(), ""), table()));
    List<String> evidence = new ArrayList<>();
    found
        .members()
        .forEach(
            member -> member.evidence().forEach(line -> evidence.add(member.name() + ": " + line)));
    found.causes().forEach(cause -> evidence.add(cause.host() + ": " + cause.evidence()));
    evidence.addAll(notes);
    if (!evidence.isEmpty()) {
      blocks.add(
          evidence.stream().map(line -> wrapped(line, "  ")).collect(Collectors.joining("\n")));
    }
    found.advice().forEach(advice -> blocks.add(advice(advice)));
    if (!found.advice().isEmpty()) {
      blocks.add("Then diagnose again.");
    }
    return String.join("\n\n", blocks);
  }

  private String table() {
    List<List<String>> rows = new ArrayList<>(List.of(List.of("member", "host", "etcd", "data")));
    for (MemberHealth member : found.members()) {
      String revision =
          member.revision().isPresent()
              ? String.format(Locale.ROOT, ", revision %,d", member.revision().getAsLong())
              : "";
      rows.add(
          List.of(
              Printable.line(member.name()),
              words(member.host()),
              words(member.etcd()),
              member.data().phrase() + revision));
    }
    int[] widths =
        IntStream.range(0, 3)
            .map(column -> rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0))
            .toArray();
    return rows.stream()
        .map(
            row ->
                IntStream.range(0, 3)
                        .mapToObj(
                            column ->
                                "  "
                                    + row.get(column)
                                    + " ".repeat(widths[column] - row.get(column).length()))
                        .collect(Collectors.joining())
                    + "  "
                    + row.get(3))
        .map(
            line ->
                line.length() > WIDTH ? line.replaceFirst(", revision", ",\n      revision") : line)
        .collect(Collectors.joining("\n"));
  }

  private static String words(Enum<?> state) {
    return state.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private String advice(Advice advice) {
    return Stream.concat(
            Stream.of(wrapped(advice.text(), "")),
            commands.apply(advice).stream()
                .map(words -> "  " + filled(words, 2, WIDTH - 2, " \\\n", "    ")))
        .collect(Collectors.joining("\n"));
  }

  private static String wrapped(String text, String indent) {
    return filled(List.of(text.split(" ", -1)), 0, WIDTH, "\n", indent);
  }

  /** A word that is longer than a line stays whole, so that it can be copied. */
  private static String filled(
      List<String> words, int start, int width, String end, String indent) {
    StringBuilder text = new StringBuilder();
    int column = start;
    for (String raw : words) {
      String word = Printable.line(raw);
      if (text.isEmpty()) {
        text.append(word);
        column += word.length();
      } else if (column + 1 + word.length() > width) {
        text.append(end).append(indent).append(word);
        column = indent.length() + word.length();
      } else {
        text.append(' ').append(word);
        column += 1 + word.length();
      }
    }
    return text.toString();
  }
}
