package io.clusterrecovery.site.internal.check;

import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.text.Ages;
import io.clusterrecovery.internal.shared.text.TextTable;
import io.clusterrecovery.internal.shared.text.Wrapped;
import io.clusterrecovery.site.RecoveryReadiness;
import io.clusterrecovery.site.RecoveryReadiness.Answer;
import io.clusterrecovery.site.RecoveryReadiness.Disaster;
import io.clusterrecovery.site.RecoveryReadiness.Finding;
import io.clusterrecovery.site.internal.diagnosis.DiagnosisText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A check on a screen of 80 columns. */
public record ReadinessText(RecoveryReadiness result, UnaryOperator<String> words) {
  public static final int SCREEN = 30;
  private static final List<Disaster> COLUMNS =
      List.of(Disaster.MASTER_LOST, Disaster.QUORUM_LOST_OWN_DATA, Disaster.QUORUM_LOST_BACKUP);

  /** {@return the table, and as many findings as fit into these lines} */
  public String fit(int most) {
    List<List<Finding>> obstacles = groups(Answer.NOT_READY);
    List<String> blocks = new ArrayList<>(blocks(Answer.NOT_READY, obstacles, most > SCREEN));
    Stream.of(Answer.NOT_PROVEN, Answer.NO_REMEDY)
        .forEach(answer -> blocks.addAll(blocks(answer, groups(answer), most > SCREEN)));
    result.warnings().forEach(warning -> blocks.add(paragraph("Warning: ", warning)));
    for (int shown = Math.min(blocks.size(), most); ; shown--) {
      String screen = screen(obstacles, blocks, shown);
      if (shown == 0 || screen.lines().count() <= most) {
        return screen;
      }
    }
  }

  /** {@return the table and the first blocks} The obstacles are the first of these. */
  private String screen(List<List<Finding>> obstacles, List<String> blocks, int shown) {
    List<String> parts = new ArrayList<>(List.of(head(obstacles, shown)));
    parts.addAll(blocks.subList(0, shown));
    if (shown < blocks.size()) {
      parts.add(
          words.apply(
              "%s more not shown: see %s.".formatted(blocks.size() - shown, Setting.DETAILS)));
    }
    return String.join("\n", parts).stripTrailing();
  }

  private String head(List<List<Finding>> obstacles, int shown) {
    List<List<String>> rows =
        new ArrayList<>(
            List.of(
                List.of("master", "if it is lost:", "if only it is left:", "if only it is left:"),
                List.of("", "replace it", "restore its data", "restore a backup")));
    for (String master : result.masters()) {
      rows.add(
          Stream.concat(
                  Stream.of(master),
                  COLUMNS.stream().map(disaster -> cell(disaster, master, obstacles, shown)))
              .toList());
    }
    rows.add(
        List.of(
            "all masters",
            cell(Disaster.ALL_LOST, result.masters().get(0), obstacles, shown),
            "",
            ""));
    return headline()
        + result
            .backupLoss()
            .map(age ->
                "\nA restore of the newest backup would lose the last %s."
                    .formatted(Ages.words(age)))
            .orElse("")
        + "\n\n"
        + (TextTable.of(rows, Wrapped.WIDTH - 2) + "  (restore a backup on empty hosts)").indent(2);
  }

  private String headline() {
    if (!result.isReady()) {
      return "NOT READY: a recovery would be refused, or fail.";
    }
    if (!result.unprovenStarts().isEmpty()) {
      return "The check has found no obstacle, but could not prove that etcd starts again.";
    }
    boolean open =
        Stream.of(Disaster.values())
            .anyMatch(disaster ->
                result.masters().stream()
                    .anyMatch(master -> result.answer(disaster, master) == Answer.NOT_PROVEN));
    return open
        ? "The check has found no obstacle, but could not prove each recovery."
        : "Ready: the check has found no obstacle to a recovery.";
  }

  private List<String> blocks(Answer answer, List<List<Finding>> groups, boolean whole) {
    return IntStream.range(0, groups.size())
        .mapToObj(i ->
            block(
                switch (answer) {
                  case NOT_READY ->
                      groups.size() == 1 ? "Not ready: " : "Not ready (%s): ".formatted(i + 1);
                  case NO_REMEDY -> "No remedy: ";
                  case NOT_PROVEN, READY -> "Not proven: ";
                },
                groups.get(i),
                whole))
        .toList();
  }

  private List<List<Finding>> groups(Answer answer) {
    return new FindingGroups(result.masters()).group(result.findings(answer));
  }

  private String block(String label, List<Finding> same, boolean whole) {
    String found =
        whole
            ? same.stream().map(Finding::found).distinct().collect(Collectors.joining(" "))
            : new FindingGroups(result.masters()).summarize(same);
    Finding first = same.get(0);
    String next =
        first.next()
            + (same.stream().allMatch(one -> one.next().equals(first.next()))
                ? ""
                : " Do the same for the others.");
    return first.answer() == Answer.NOT_READY
        ? paragraph(label, found) + "\n" + paragraph("  Next: ", next)
        : paragraph(label, found + " " + next);
  }

  private String paragraph(String label, String text) {
    return Wrapped.hanging(label, words.apply(text), "  ");
  }

  /** Where there are several obstacles, a cell has the numbers of its own that are shown. */
  private String cell(Disaster disaster, String master, List<List<Finding>> obstacles, int shown) {
    Answer answer = result.answer(disaster, master);
    if (answer != Answer.NOT_READY) {
      return DiagnosisText.words(answer);
    }
    if (obstacles.size() == 1) {
      return "NOT READY";
    }
    List<Integer> own =
        IntStream.range(0, obstacles.size())
            .filter(i -> obstacles.get(i).stream().anyMatch(one -> one.affects(disaster, master)))
            .boxed()
            .toList();
    List<String> cited =
        own.stream()
            .filter(i -> i < shown)
            .limit(own.size() > 4 || own.getLast() >= shown ? 2 : 4)
            .map(i -> String.valueOf(i + 1))
            .collect(Collectors.toCollection(ArrayList::new));
    if (cited.size() < own.size()) {
      cited.add("...");
    }
    return "NOT READY (%s)".formatted(String.join(",", cited));
  }
}
