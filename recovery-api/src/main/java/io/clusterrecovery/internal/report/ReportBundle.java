package io.clusterrecovery.internal.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Report;
import io.clusterrecovery.internal.journal.DecisionLog;
import io.clusterrecovery.internal.journal.JournalEntry;
import io.clusterrecovery.internal.journal.JournalLines;
import io.clusterrecovery.internal.journal.TaskLog;
import io.clusterrecovery.internal.shared.files.InputLimit;
import io.clusterrecovery.internal.shared.files.OwnerOnly;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The files for a person who helps: report, plans and journal in one archive. */
public final class ReportBundle {
  private static final String MASKED = "***, %s characters";

  private final Map<String, String> parts;

  private ReportBundle(Map<String, String> parts) {
    this.parts = parts;
  }

  /** {@return the bundle of a journal's lines, and of further texts by their file names} */
  public static ReportBundle of(List<JournalEntry> journal, Map<String, String> texts) {
    Map<String, String> parts = new LinkedHashMap<>(texts);
    parts.put("journal.txt", masked(journal));
    return new ReportBundle(parts);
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
      for (Map.Entry<String, String> part : parts.entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(part.getValue().getBytes(UTF_8));
        zip.closeEntry();
      }
    }
  }

  public static ReportBundle of(Report report) throws IOException {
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
      parts.put(
          "journal.txt", masked(JournalLines.of(InputLimit.RUN_RECORD.read(journal)).entries()));
    }
    return new ReportBundle(parts);
  }

  private static String masked(List<JournalEntry> journal) {
    return journal.stream()
        .map(e -> "%s %-8s %s: %s\n".formatted(e.at(), e.kind(), e.key(), detail(e)))
        .collect(Collectors.joining());
  }

  /** A value that a run has stored may be a token, so it stays here. */
  private static String detail(JournalEntry entry) {
    boolean settled =
        entry.kind() == JournalEntry.Kind.VALUE
            && !DecisionLog.isDecision(entry)
            && !TaskLog.isTask(entry);
    return settled ? MASKED.formatted(entry.detail().length()) : entry.detail();
  }
}
