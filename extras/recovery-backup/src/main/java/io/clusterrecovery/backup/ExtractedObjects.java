package io.clusterrecovery.backup;

import io.clusterrecovery.Printable;
import io.clusterrecovery.backup.internal.extract.Findings;
import io.clusterrecovery.internal.shared.Quoting;
import io.clusterrecovery.internal.shared.Wrapped;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The result of an {@link ObjectExtractor}. It has names and numbers, but no content of an object.
 * Immutable.
 */
public final class ExtractedObjects {

  private static final int MOST_SHOWN = 20;

  private final Optional<Path> file;
  private final Findings findings;

  ExtractedObjects(Optional<Path> file, Findings findings) {
    this.file = file;
    this.findings = findings;
  }

  /** {@return the YAML file; empty if there was no object to write} */
  public Optional<Path> file() {
    return file;
  }

  /** {@return the number of written objects by kind, such as {@code deployments}} */
  public Map<String, Integer> written() {
    return Collections.unmodifiableMap(findings.written());
  }

  /** {@return the selected objects that were left out on purpose: a line for each reason} */
  public List<String> leftOut() {
    return findings.leftOut().entrySet().stream()
        .map(each -> "%s (%s)".formatted(counts(each.getValue()), each.getKey()))
        .toList();
  }

  /** {@return the names of the fields, labels and annotations that were removed on purpose} */
  public List<String> removedFields() {
    return List.copyOf(findings.removedFields());
  }

  /** {@return the things to know before the file is applied} */
  public List<String> notes() {
    return List.copyOf(findings.notes());
  }

  /**
   * {@return each object that is missing, incomplete or in an unserved version, each part of the
   * selection that has matched nothing, and snapshots that do not fit each other}
   */
  public List<String> problems() {
    return List.copyOf(findings.problems());
  }

  /** {@return whether there are no {@link #problems()}} */
  public boolean isComplete() {
    return findings.problems().isEmpty();
  }

  @Override
  public String toString() {
    List<String> lines = new ArrayList<>();
    lines.add(
        Wrapped.of("Written:  ", file.isEmpty() ? "no objects, and no file" : counts(written())));
    leftOut().forEach(line -> lines.add(Wrapped.of("Left out: ", line)));
    if (!removedFields().isEmpty()) {
      lines.add(Wrapped.of("Left out: ", "the fields " + String.join(", ", removedFields())));
    }
    notes().stream().limit(MOST_SHOWN).forEach(note -> lines.add(Wrapped.of("Note:     ", note)));
    if (notes().size() > MOST_SHOWN) {
      lines.add("There are %s notes; notes() lists all.".formatted(notes().size()));
    }
    problems().stream()
        .limit(MOST_SHOWN)
        .forEach(problem -> lines.add(Wrapped.of("PROBLEM:  ", problem)));
    if (problems().size() > MOST_SHOWN) {
      lines.add("There are %s problems; problems() lists all.".formatted(problems().size()));
    }
    file.ifPresent(
        path ->
            lines.add(
                "Read the file, then apply it:\n  kubectl apply -f "
                    + Printable.line(Quoting.ifNeeded(path.toString()))));
    return String.join("\n", lines);
  }

  private static String counts(Map<String, Integer> byKind) {
    return byKind.entrySet().stream()
        .map(each -> each.getValue() + " " + each.getKey())
        .collect(Collectors.joining(", "));
  }
}
