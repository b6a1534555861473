package io.clusterrecovery.internal.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.InputLimit;
import io.clusterrecovery.OwnerOnly;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Report;
import io.clusterrecovery.internal.journal.DecisionLog;
import io.clusterrecovery.internal.journal.JournalEntry;
import io.clusterrecovery.internal.journal.JournalLines;
import io.clusterrecovery.internal.journal.TaskLog;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** What is handed to whoever helps: report, plans and journal in one archive. */
public final class ReportBundle {
  private static final String MASKED = "***, %s characters";

  private final Report report;

  public ReportBundle(Report report) {
    this.report = report;
  }

  public void write(Path file) throws IOException {
    if (Files.exists(file)) {
      throw new FileAlreadyExistsException(file.toString());
    }
    Path folder = file.toAbsolutePath().getParent();
    Path aside =
        Files.createTempFile(folder, "." + file.getFileName(), ".part", OwnerOnly.file(file));
    try {
      writeTo(aside);
      Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(aside);
    }
  }

  private void writeTo(Path file) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file), UTF_8)) {
      for (Map.Entry<String, String> part : parts().entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(part.getValue().getBytes(UTF_8));
        zip.closeEntry();
      }
    }
  }

  private Map<String, String> parts() throws IOException {
    Map<String, String> parts = new LinkedHashMap<>();
    parts.put("report.txt", report + "\n");
    parts.put("report.html", report.toHtml());
    parts.put("report.json", report.toJson());
    int number = 0;
    for (Report.Step step : report.steps()) {
      number++;
      Plan plan = step.plan();
      if (plan != null) {
        parts.put(
            String.format(Locale.ROOT, "plan-%02d.txt", number),
            step.name() + "\n" + plan.details() + "\n");
      }
    }
    Path journal = report.journal();
    if (journal != null && Files.exists(journal)) {
      parts.put("journal.txt", masked(JournalLines.of(InputLimit.RUN_RECORD.read(journal))));
    }
    return parts;
  }

  private static String masked(JournalLines journal) {
    return journal.entries().stream()
        .map(e -> "%s %-8s %s: %s\n".formatted(e.at(), e.kind(), e.key(), detail(e)))
        .collect(Collectors.joining());
  }

  /** What a run settled once may be a token, so it stays here. */
  private static String detail(JournalEntry entry) {
    boolean settled =
        entry.kind() == JournalEntry.Kind.VALUE
            && !DecisionLog.isDecision(entry)
            && !TaskLog.isTask(entry);
    return settled ? MASKED.formatted(entry.detail().length()) : entry.detail();
  }
}
