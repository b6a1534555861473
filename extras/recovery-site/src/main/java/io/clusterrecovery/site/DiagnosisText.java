package io.clusterrecovery.site;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.internal.shared.TextTable;
import io.clusterrecovery.internal.shared.Wrapped;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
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
    List<String> blocks =
        new ArrayList<>(List.of(Wrapped.hanging("", found.summary(), ""), table()));
    List<String> evidence = new ArrayList<>();
    found
        .members()
        .forEach(
            member -> member.evidence().forEach(line -> evidence.add(member.name() + ": " + line)));
    found.causes().forEach(cause -> evidence.add(cause.host() + ": " + cause.evidence()));
    evidence.addAll(notes);
    if (!evidence.isEmpty()) {
      blocks.add(
          evidence.stream()
              .map(line -> Wrapped.hanging("", line, "  "))
              .collect(Collectors.joining("\n")));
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
              member.name(),
              words(member.host()),
              words(member.etcd()),
              member.data().phrase() + revision));
    }
    return TextTable.of(rows)
        .lines()
        .map(line -> "  " + line)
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
            Stream.of(Wrapped.hanging("", advice.text(), "")),
            commands.apply(advice).stream()
                .map(words -> String.join(" \\\n", Wrapped.lines("  ", words, "    ", WIDTH - 2))))
        .collect(Collectors.joining("\n"));
  }
}
