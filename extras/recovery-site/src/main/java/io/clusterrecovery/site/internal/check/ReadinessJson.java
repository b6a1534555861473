package io.clusterrecovery.site.internal.check;

import io.clusterrecovery.Code;
import io.clusterrecovery.site.RecoveryReadiness;
import io.clusterrecovery.site.RecoveryReadiness.Answer;
import io.clusterrecovery.site.RecoveryReadiness.Disaster;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The result of a check as JSON. The names of the fields are released. */
public record ReadinessJson(
    boolean ready,
    String checkedAt,
    @Nullable Long backupLossSeconds,
    List<Cell> answers,
    List<Item> findings,
    List<String> warnings) {
  public static ReadinessJson of(RecoveryReadiness found, UnaryOperator<String> words) {
    List<Cell> cells = Cell.allOf(found);
    return new ReadinessJson(
        found.isReady(),
        found.checkedAt().toString(),
        found.backupLoss().map(Duration::toSeconds).orElse(null),
        cells,
        found.findings().stream()
            .map(one ->
                new Item(
                    one.answer(),
                    one.code(),
                    words.apply(one.found()),
                    words.apply(one.next()),
                    cells.stream()
                        .filter(cell -> one.affects(cell.disaster(), cell.master()))
                        .toList()))
            .toList(),
        found.warnings().stream().map(words).toList());
  }

  record Item(Answer answer, Code code, String found, String next, List<Cell> affects) {}

  /** One answer. Its master is empty if all are lost. */
  record Cell(Disaster disaster, String master, Answer answer) {
    public static List<Cell> allOf(RecoveryReadiness found) {
      return Stream.of(Disaster.values())
          .flatMap(disaster ->
              found.masters().stream()
                  .map(master ->
                      new Cell(
                          disaster,
                          disaster == Disaster.ALL_LOST ? "" : master,
                          found.answer(disaster, master))))
          .distinct()
          .toList();
    }
  }
}
