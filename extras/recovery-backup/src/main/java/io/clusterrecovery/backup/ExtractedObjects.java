package io.clusterrecovery.backup;

import io.clusterrecovery.Printable;
import io.clusterrecovery.backup.internal.extract.ExtractPurpose;
import io.clusterrecovery.backup.internal.extract.Findings;
import io.clusterrecovery.backup.internal.extract.OutputFiles;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.shared.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The result of an {@link ObjectExtractor}. It has names and numbers, but no content of an object.
 * Immutable.
 */
public final class ExtractedObjects {

  private static final int MOST_SHOWN = 20;

  private final OutputFiles.Written output;
  private final Findings findings;
  private final ExtractPurpose purpose;

  ExtractedObjects(OutputFiles.Written output, Findings findings, ExtractPurpose purpose) {
    this.output = output;
    this.findings = findings;
    this.purpose = purpose;
  }

  /** {@return the YAML file; empty if there was no object to write} */
  public Optional<Path> file() {
    return output.hasObjects() ? output.files().stream().findFirst() : Optional.empty();
  }

  /**
   * {@return all written files: {@link #file()}, and the definitions and the script that the {@link
   * #commands()} name}
   */
  public List<Path> files() {
    return output.files();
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

  /** {@return the objects of {@link #leftOut()} by reason, each as {@code KIND NAMESPACE/NAME}} */
  public Map<String, List<String>> leftOutObjects() {
    Map<String, List<String>> byReason = new TreeMap<>();
    findings
        .leftOutObjects()
        .forEach((reason, names) -> byReason.put(reason, names.stream().sorted().toList()));
    return Collections.unmodifiableMap(byReason);
  }

  /** {@return the names of the fields, labels and annotations that were removed on purpose} */
  public List<String> removedFields() {
    return List.copyOf(findings.removedFields());
  }

  /** {@return the things to know before the file goes to a cluster} */
  public List<String> notes() {
    return List.copyOf(findings.notes());
  }

  /**
   * {@return each object that is missing, incomplete or in a form that an API server refuses, each
   * part of the selection that has matched nothing, and snapshots that do not fit each other}
   */
  public List<String> problems() {
    return List.copyOf(findings.problems());
  }

  /** {@return whether there are no {@link #problems()}} */
  public boolean isComplete() {
    return findings.problems().isEmpty();
  }

  /**
   * {@return the shell commands that bring the objects into a cluster} Run them in order, each with
   * {@code sh}; all end with 0 if the cluster then has the objects. Apart from the corrections of
   * {@link ObjectExtractor#since}, they change no object that exists, unless {@link
   * ObjectExtractor#overwriteExisting()} was called. There are none without a file, or for a file
   * that is only for reading. {@link #toString()} says if they need a certain version of kubectl.
   */
  public List<String> commands() {
    return output.commands();
  }

  @Override
  public String toString() {
    return textIn(Presenter.JAVA);
  }

  /**
   * {@return {@link #toString()} in other words}
   *
   * @param words gets each sentence before its lines are broken, and can put a front end's options
   *     in place of Java calls
   */
  public String textIn(UnaryOperator<String> words) {
    Presenter presenter = Presenter.of(words);
    List<String> lines = new ArrayList<>();
    lines.add(
        presenter.wrap(
            "Written:  ",
            file().isEmpty()
                ? (files().isEmpty() ? "no objects, and no file" : "no objects")
                : counts(written())));
    if (files().size() > (file().isPresent() ? 1 : 0)) {
      lines.add(
          presenter.wrap(
              "Files:    ",
              files().stream().map(Path::toString).collect(Collectors.joining(", "))));
    }
    leftOut().forEach(line -> lines.add(presenter.wrap("Left out: ", line)));
    if (!removedFields().isEmpty()) {
      lines.add(presenter.wrap("Left out: ", "the fields " + String.join(", ", removedFields())));
    }
    notes().stream()
        .limit(MOST_SHOWN)
        .forEach(note -> lines.add(presenter.wrap("Note:     ", note)));
    if (notes().size() > MOST_SHOWN) {
      lines.add(
          presenter.word(
              "There are %s notes; %s lists all.".formatted(notes().size(), Setting.ALL_NOTES)));
    }
    problems().stream()
        .limit(MOST_SHOWN)
        .forEach(problem -> lines.add(presenter.wrap("PROBLEM:  ", problem)));
    if (problems().size() > MOST_SHOWN) {
      lines.add(
          presenter.word(
              "There are %s problems; %s lists all."
                  .formatted(problems().size(), Setting.ALL_PROBLEMS)));
    }
    versionsNeeded().ifPresent(text -> lines.add(presenter.wrap("Needs:    ", text)));
    if (!files().isEmpty()) {
      lines.add(
          presenter.wrap("", file().isPresent() ? nextStep() : "Read the script, then run it:"));
    }
    commands().forEach(command -> lines.add("  " + Printable.line(command)));
    return String.join("\n", lines);
  }

  /**
   * kubectl has {@code apply --server-side} since 1.16, {@code create --field-manager} since 1.19,
   * and the script's {@code patch --patch-file} since 1.20 and {@code --subresource} since 1.24:
   * see its {@code --help}. The script finds its objects by their manager, which an API server
   * records for each new object since 1.18.
   */
  private Optional<String> versionsNeeded() {
    String command =
        purpose == ExtractPurpose.OVERWRITE
            ? "'kubectl diff' and 'kubectl apply'"
            : "'kubectl create'";
    String older = "With older ones, give %s no option but -f".formatted(command);
    if (output.hasScript() && file().isEmpty()) {
      return Optional.of("kubectl 1.24 or later.");
    }
    if (output.protectsDisks()) {
      return Optional.of(
          "kubectl 1.24 and Kubernetes 1.18, or later. With older ones, first do by hand what the notes say that the script does.");
    }
    if (output.hasScript()) {
      return Optional.of(
          "kubectl %s and Kubernetes 1.18, or later. %s, and skip the script. %s"
              .formatted(
                  output.hasCorrections() ? "1.24" : "1.20",
                  older,
                  purpose == ExtractPurpose.OVERWRITE
                      ? "Field managers then do not come back."
                      : "Then copy changed defaults, such as the pull Secrets of the ServiceAccount 'default', from the file with 'kubectl edit'."));
    }
    return file().isEmpty() || purpose != ExtractPurpose.OVERWRITE
        ? Optional.empty()
        : Optional.of("kubectl and Kubernetes 1.16, or later. %s.".formatted(older));
  }

  private String nextStep() {
    return switch (purpose) {
      case CREATE ->
          "An object that exists stays as it is unless a note names it, and gives an error such as AlreadyExists. If the error says 'being deleted', repeat the commands once the object is gone; held controllers must be released for that. To change such objects, extract them again with %s. Read what was written, then create the missing objects. The last command fails if one is still missing:"
              .formatted(Setting.OVERWRITE);
      case OVERWRITE ->
          "This CHANGES OBJECTS THAT EXIST. Read the file, compare it with the cluster by 'kubectl diff --server-side --force-conflicts -f', then apply it:";
      case READ ->
          "This file is only for reading. To bring objects back, extract them without %s."
              .formatted(Setting.EVERYTHING);
    };
  }

  private static String counts(Map<String, Integer> byKind) {
    return byKind.entrySet().stream()
        .map(each -> each.getValue() + " " + each.getKey())
        .collect(Collectors.joining(", "));
  }
}
