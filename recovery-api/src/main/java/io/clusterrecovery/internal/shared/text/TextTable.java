package io.clusterrecovery.internal.shared.text;

import io.clusterrecovery.Printable;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Rows of cells, set in columns as wide as their widest cell; the first row is the heading. */
public final class TextTable {
  private static final String GAP = "  ";

  private TextTable() {}

  public static String of(List<List<String>> cells) {
    return of(cells, Integer.MAX_VALUE);
  }

  /** A first cell that would make the table wider than this gets a line of its own. */
  public static String of(List<List<String>> cells, int width) {
    List<List<String>> rows =
        cells.stream().map(row -> row.stream().map(Printable::line).toList()).toList();
    int[] widths =
        IntStream.range(0, rows.get(0).size())
            .map(column -> rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0))
            .toArray();
    int others = IntStream.of(widths).skip(1).map(column -> column + GAP.length()).sum();
    int room = Math.max(width - others, rows.get(0).get(0).length());
    widths[0] =
        rows.stream()
            .mapToInt(row -> row.get(0).length())
            .filter(own -> own <= room)
            .max()
            .orElse(0);
    return rows.stream().map(row -> line(row, widths)).collect(Collectors.joining("\n"));
  }

  private static String line(List<String> row, int[] widths) {
    return IntStream.range(0, row.size())
        .mapToObj(i -> pad(row.get(i), widths[i]))
        .collect(Collectors.joining(GAP))
        .stripTrailing();
  }

  private static String pad(String cell, int width) {
    return cell.length() > width
        ? cell + "\n" + " ".repeat(width)
        : cell + " ".repeat(width - cell.length());
  }
}
