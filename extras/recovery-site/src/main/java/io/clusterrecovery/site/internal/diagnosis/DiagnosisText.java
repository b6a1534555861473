package io.clusterrecovery.site.internal.diagnosis;

import io.clusterrecovery.Link;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.internal.ranking.EtcdDiagnosis;
import io.clusterrecovery.etcd.internal.ranking.Prescription;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.text.TextTable;
import io.clusterrecovery.internal.shared.text.Wrapped;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A diagnosis on a screen of 80 columns.
 *
 * @param consequences the causes that follow from others; their links get one line for all
 * @param vital tells the notes that no cut takes, since a choice depends on them
 * @param commands gives the words of each command that follows an advice
 */
public record DiagnosisText(
    String headline,
    EtcdDiagnosis found,
    List<Cause> consequences,
    LinkSummary chain,
    List<String> notes,
    Predicate<String> vital,
    List<String> unproven,
    Function<Advice, List<String>> commands,
    Presenter presenter) {

  private static final int SCREEN = 30;
  private static final Pattern SENTENCE_END = Pattern.compile("(?<=\\.) ");

  /** However long the advice is, so many findings keep a line. */
  private static final int FEWEST_FINDINGS = 3;

  /**
   * How much a screen has.
   *
   * @param whole the number of findings with all their lines
   * @param named the number of findings with at least one line
   */
  private record Extent(int whole, int named, boolean parts, boolean notes) {}

  /**
   * {@return the screen} To fit, it leaves out the table of parts, then the notes, then cuts the
   * last findings to one line each, and then leaves those out. The first finding and the advice
   * stay whole.
   */
  public String text() {
    List<FindingText> findings = FindingText.of(found, chain, this::isConsequence);
    int all = findings.size();

    List<Extent> extents = new ArrayList<>();
    extents.add(new Extent(all, all, !FindingText.explainsAllAbove(found), true));
    extents.add(new Extent(all, all, false, true));
    for (int whole = all; whole >= Math.min(1, all); whole--) {
      extents.add(new Extent(whole, all, false, false));
    }
    for (int named = all - 1; named >= FEWEST_FINDINGS; named--) {
      extents.add(new Extent(1, named, false, false));
    }
    List<String> advice = advice();
    return extents.stream()
        .map(extent -> screen(findings, extent, advice))
        .filter(screen -> screen.lines().count() <= SCREEN || advice.isEmpty())
        .findFirst()
        .orElseGet(() -> screen(findings, extents.getLast(), advice));
  }

  /** {@return the screen with all findings and quotes} */
  public String details() {
    List<FindingText> findings = FindingText.all(found, chain);
    return screen(findings, new Extent(findings.size(), findings.size(), true, true), advice());
  }

  private String screen(List<FindingText> findings, Extent extent, List<String> advice) {
    int whole = extent.whole();
    List<String> blocks = new ArrayList<>();
    blocks.add(
        Stream.concat(
                Stream.of(headline, found.summary()),
                unproven.stream().map(claim -> "Not proven: %s.".formatted(claim)))
            .distinct()
            .map(line -> Wrapped.hanging("", presenter.word(line), ""))
            .collect(Collectors.joining("\n")));
    List<String> lines = new ArrayList<>();
    findings.stream().limit(whole).forEach(one -> lines.add(one.text(presenter)));
    findings.stream()
        .limit(extent.named())
        .skip(whole)
        .forEach(one -> lines.add(one.beginning(presenter)));
    boolean all = findings.equals(FindingText.all(found, chain));
    List<String> affected =
        chain.unprovenAboveEtcd(link ->
            extent.parts()
                ? !all && isConsequence(link) && link.state() != Link.State.STARTING
                : FindingText.explainsAllAbove(found)
                    || isConsequence(link)
                    || !link.state().isBroken());
    if (!affected.isEmpty()) {
      lines.add(paragraph("Also affected: %s.".formatted(String.join(", ", affected))));
    }
    blocks.add(String.join("\n", lines));
    if (extent.parts() && chain.hasKubernetes()) {
      blocks.addAll(chainTables(chain.seenHosts()));
    }
    blocks.add(table());
    List<String> shown = notes.stream().filter(note -> extent.notes() || vital.test(note)).toList();
    int cut = notes.size() - shown.size();
    blocks.add(shown.stream().map(this::paragraph).collect(Collectors.joining("\n")));
    blocks.addAll(advice);
    String omitted =
        Stream.of(
                whole < findings.size() || !all ? "all errors" : "",
                cut == 0 ? "" : cut == 1 ? "a note" : cut + " notes")
            .filter(words -> !words.isEmpty())
            .collect(Collectors.joining(" and "));
    blocks.add(
        ((found.advice().isEmpty() ? "" : "Then diagnose again. ")
                + (omitted.isEmpty()
                    ? ""
                    : presenter.word("For %s, use %s.".formatted(omitted, Setting.DETAILS))))
            .strip());
    blocks.removeIf(String::isEmpty);
    return String.join("\n\n", blocks);
  }

  private boolean isConsequence(Link link) {
    return consequences.stream()
        .anyMatch(cause ->
            cause.host().equals(link.host())
                && cause.evidence().equals(String.join(" ", link.evidence())));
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

  private List<String> advice() {
    List<String> blocks = new ArrayList<>();
    Optional<Advice> restore = Optional.empty();
    for (Advice advice : found.advice()) {
      boolean restores = Prescription.of(advice).restores();
      String text =
          restore
              .filter(_ -> restores)
              .map(first -> asAlternative(advice.text(), first.text()))
              .orElse(advice.text());
      restore = restores ? restore.or(() -> Optional.of(advice)) : Optional.empty();
      blocks.add(
          Stream.concat(
                  Stream.of(Wrapped.hanging("", presenter.word(text), "")),
                  commands.apply(advice).stream())
              .collect(Collectors.joining("\n")));
    }
    return blocks;
  }

  /** {@return a second way, which begins with "Or" and repeats no sentence of the first} */
  static String asAlternative(String text, String first) {
    List<String> said = List.of(SENTENCE_END.split(first));
    String own =
        SENTENCE_END
            .splitAsStream(text)
            .filter(one -> !said.contains(one))
            .collect(Collectors.joining(" "))
            .replaceFirst("^(Then|Otherwise) ", "");
    String words = own.isEmpty() ? text : own;
    return "Or " + words.substring(0, 1).toLowerCase(Locale.ROOT) + words.substring(1);
  }

  public static String command(List<String> words) {
    return String.join(" \\\n", Wrapped.lines("  ", words, "    ", Wrapped.WIDTH - 2));
  }
}
