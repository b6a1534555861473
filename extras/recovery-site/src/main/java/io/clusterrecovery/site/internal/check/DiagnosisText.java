package io.clusterrecovery.site.internal.check;

import io.clusterrecovery.Link;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.internal.shared.FailedLook;
import io.clusterrecovery.internal.shared.Presenter;
import io.clusterrecovery.internal.shared.StoredTexts;
import io.clusterrecovery.internal.shared.TextTable;
import io.clusterrecovery.internal.shared.Wrapped;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A diagnosis on a screen of 80 columns.
 *
 * @param commands gives the words of each command that follows an advice
 */
public record DiagnosisText(
    String headline,
    EtcdDiagnosis found,
    Chain chain,
    List<String> notes,
    List<String> unproven,
    Function<Advice, List<String>> commands,
    Presenter presenter) {

  public String text() {
    List<String> blocks = new ArrayList<>();
    blocks.add(
        Stream.concat(
                Stream.of(headline, found.summary()),
                unproven.stream().map(claim -> "Not proven: %s.".formatted(claim)))
            .distinct()
            .map(line -> Wrapped.hanging("", presenter.word(line), ""))
            .collect(Collectors.joining("\n")));
    if (chain.hasKubernetes()) {
      blocks.addAll(chainTables(chain.seenHosts()));
    }
    blocks.add(table());
    Optional.of(evidence()).filter(text -> !text.isEmpty()).ifPresent(blocks::add);
    found.advice().forEach(advice -> blocks.add(advice(advice)));
    if (!found.advice().isEmpty()) {
      blocks.add("Then diagnose again.");
    }
    return String.join("\n\n", blocks);
  }

  /** Hosts that do not fit side by side get several tables. */
  private List<String> chainTables(List<String> hosts) {
    String table = TextTable.of(chain.table(hosts)).indent(2).stripTrailing();
    if (hosts.size() == 1 || table.lines().allMatch(line -> line.length() <= Wrapped.WIDTH)) {
      return List.of(table);
    }
    int half = (hosts.size() + 1) / 2;
    return Stream.of(hosts.subList(0, half), hosts.subList(half, hosts.size()))
        .flatMap(some -> chainTables(some).stream())
        .toList();
  }

  /** A member or a cause may repeat the words of a link; the screen has them once. */
  private String evidence() {
    List<String> lines = new ArrayList<>();
    found
        .members()
        .forEach(
            member ->
                member.evidence().stream()
                    .filter(line -> !isInLink(member.name(), line))
                    .forEach(line -> lines.add(about(member.name(), line))));
    found.causes().stream()
        .filter(cause -> !isInLink(cause.host(), cause.evidence()))
        .forEach(cause -> lines.add(about(cause.host(), cause.evidence())));
    for (Link link : chain.links()) {
      link.evidence().stream().limit(1).forEach(line -> lines.add(about(link.host(), line)));
      link.evidence().stream()
          .skip(1)
          .forEach(line -> lines.add(Wrapped.hanging("  ", presenter.word(line), "    ")));
    }
    chain
        .seenHosts()
        .forEach(host -> chain.whyUnknown(host).ifPresent(why -> lines.add(about(host, why))));
    notes.forEach(note -> lines.add(paragraph(note)));
    return String.join("\n", lines);
  }

  private boolean isInLink(String host, String evidence) {
    String words = StoredTexts.withoutRestarts(evidence);
    return chain.links().stream()
        .anyMatch(
            link -> link.host().equals(host) && String.join(" ", link.evidence()).contains(words));
  }

  private String about(String host, String line) {
    return paragraph(FailedLook.about(host, line));
  }

  private String paragraph(String line) {
    return Wrapped.hanging("", presenter.word(line), "  ");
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
              member.host() == MemberHealth.Host.NO_LOGIN ? "no access" : words(member.host()),
              words(member.etcd()),
              member.data().phrase() + revision));
    }
    return TextTable.of(rows, Wrapped.WIDTH - 2).indent(2).stripTrailing();
  }

  public static String words(Enum<?> state) {
    return state.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private String advice(Advice advice) {
    return Stream.concat(
            Stream.of(Wrapped.hanging("", presenter.word(advice.text()), "")),
            commands.apply(advice).stream())
        .collect(Collectors.joining("\n"));
  }

  public static String command(List<String> words) {
    return String.join(" \\\n", Wrapped.lines("  ", words, "    ", Wrapped.WIDTH - 2));
  }
}
