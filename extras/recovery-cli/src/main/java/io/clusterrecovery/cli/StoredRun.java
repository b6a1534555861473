package io.clusterrecovery.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.RunId;
import io.clusterrecovery.internal.shared.files.InputLimit;
import io.clusterrecovery.internal.shared.files.OwnerOnly;
import io.clusterrecovery.internal.shared.files.StateFolder;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * The folder of a run: what was asked for, the site file, the journal, and the report.
 *
 * @param folder only its owner can read it
 */
record StoredRun(Path folder) {

  private static final String ASKED = "asked.properties";
  private static final String NEW_MASTERS = "new-masters";
  private static final String KEPT = "keep-cluster-of";
  private static final String ABANDONED = "abandoned";
  private static final String TAKEN_BACK = "taken-back";
  private static final String SITE = "site";
  private static final String REJOIN = "rejoin";
  private static final String FOLDER = "folder";
  private static final String ARGUMENT = "argument.";

  /**
   * The command that began the run.
   *
   * @param arguments those of {@code recover}
   * @param folder where it was typed; relative paths are seen from there
   * @param site the site file as it was given
   */
  record Asked(List<String> arguments, Path folder, Path site) {}

  /** {@return the folder with all runs of this user} */
  static Path home() {
    return StateFolder.of("runs");
  }

  /** {@return a new run, whose folder is not made yet} Its name is to be the run's id. */
  static StoredRun startingAt(Path runs, Instant now) {
    return new StoredRun(runs.resolve(RunId.startingAt(now).value()));
  }

  /**
   * Makes the folder. It keeps the text of the site file, so that a later change does not touch
   * this run.
   */
  void create(Asked asked, String site) throws IOException {
    Path runs = Objects.requireNonNull(folder.getParent());
    Files.createDirectories(runs, OwnerOnly.folder(runs));

    Files.createDirectory(folder, OwnerOnly.folder(folder));
    Files.writeString(site(), site);
    Properties properties = new Properties();
    properties.setProperty(REJOIN, "yes");
    properties.setProperty(SITE, asked.site().toAbsolutePath().toString());
    properties.setProperty(FOLDER, asked.folder().toAbsolutePath().toString());
    for (int i = 0; i < asked.arguments().size(); i++) {
      properties.setProperty(ARGUMENT + i, asked.arguments().get(i));
    }
    try (Writer out = Files.newBufferedWriter(folder.resolve(ASKED))) {
      properties.store(out, "What 'recover' was asked for");
    }
  }

  /**
   * {@return the run of that name, or in that folder}
   *
   * @throws IllegalArgumentException if there is none
   */
  static StoredRun find(Path runs, String name) throws IOException {
    for (Path folder : List.of(runs.resolve(name), Path.of(name))) {
      if (Files.exists(folder.resolve(ASKED))) {
        return new StoredRun(folder);
      }
    }
    // The id in the journal is another one after an earlier release, and after a follow-up run.
    Optional<StoredRun> byId = all(runs).stream().filter(run -> run.hasId(name)).findFirst();
    if (byId.isPresent()) {
      return byId.get();
    }
    List<String> names = all(runs).stream().map(StoredRun::name).toList();
    throw new IllegalArgumentException(
        "there is no run '%s' in %s%s"
            .formatted(
                name, runs, names.isEmpty() ? "" : ". Its runs: " + String.join(", ", names)));
  }

  /** {@return all runs, the newest first} */
  static List<StoredRun> all(Path runs) throws IOException {
    if (!Files.isDirectory(runs)) {
      return List.of();
    }
    try (Stream<Path> folders = Files.list(runs)) {
      return folders
          .filter(folder -> Files.exists(folder.resolve(ASKED)))
          .map(StoredRun::new)
          .sorted((one, other) -> other.name().compareTo(one.name()))
          .toList();
    }
  }

  private boolean hasId(String id) {
    try {
      return RunHistory.read(journal()).run().map(RunId::value).equals(Optional.of(id));
    } catch (RefusedException unreadable) {
      return false;
    }
  }

  String name() {
    return String.valueOf(folder.getFileName());
  }

  /** {@return whether the run lets fenced masters join again; those of earlier releases do not} */
  boolean letsMastersRejoin() throws IOException {
    return properties().containsKey(REJOIN);
  }

  private Properties properties() throws IOException {
    Properties properties = new Properties();
    try (Reader in = new StringReader(read(folder.resolve(ASKED)))) {
      properties.load(in);
    }
    return properties;
  }

  Asked asked() throws IOException {
    Properties properties = properties();
    List<String> arguments = new ArrayList<>();
    for (int i = 0; properties.containsKey(ARGUMENT + i); i++) {
      arguments.add(properties.getProperty(ARGUMENT + i));
    }
    return new Asked(
        arguments, Path.of(properties.getProperty(FOLDER)), Path.of(properties.getProperty(SITE)));
  }

  /** {@return the copy of the site file} */
  Path site() {
    return folder.resolve("site.yaml");
  }

  Path journal() {
    return folder.resolve("journal");
  }

  /** {@return false if its process ended while the run checked its plan} */
  boolean hasBegun() {
    return RunHistory.read(journal()).run().isPresent()
        || Files.exists(folder.resolve(Recording.Part.RECOVERY.files + ".json"));
  }

  /** Throws an {@link IllegalArgumentException} unless the run {@link #hasBegun}. */
  void requireBegun() {
    if (!hasBegun()) {
      throw new IllegalArgumentException(
          "run %s has not begun, and has changed nothing".formatted(name()));
    }
  }

  /** {@return the journal of the rollback} */
  Path undoing() {
    return folder.resolve("rollback-journal");
  }

  /**
   * {@return whether a rollback has begun its changes} Earlier releases did not mark that in the
   * run's own journal.
   */
  boolean isRolledBack() {
    return isRolledBack(RunHistory.read(journal()), RunHistory.read(undoing()));
  }

  static boolean isRolledBack(RunHistory recovery, RunHistory rollback) {
    return rollback.hasChanges()
        || rollback.state() == RunHistory.State.FINISHED
        || recovery.state() == RunHistory.State.ROLLED_BACK;
  }

  /** Records that somebody has given the run up, and whether that has taken its restore back. */
  void markAbandoned(boolean undone) throws IOException {
    write(undone ? TAKEN_BACK : ABANDONED, "");
  }

  boolean isAbandoned() {
    return isTakenBack() || Files.exists(folder.resolve(ABANDONED));
  }

  /** {@return whether it was abandoned before its restore replaced any data} */
  boolean isTakenBack() {
    return Files.exists(folder.resolve(TAKEN_BACK));
  }

  /** Records that somebody has accepted a plan for the rest of an abandoned run. */
  void markResumed() throws IOException {
    Files.deleteIfExists(folder.resolve(ABANDONED));
  }

  /** Keeps the names and addresses that replace those of {@code --new}. */
  void correctNewMasters(List<String> masters) throws IOException {
    write(NEW_MASTERS, String.join("\n", masters) + "\n");
  }

  /** {@return the corrected new masters, in their order; none if nobody has corrected them} */
  List<String> correctedNewMasters() throws IOException {
    Path file = folder.resolve(NEW_MASTERS);
    return Files.exists(file)
        ? read(file).lines().filter(line -> !line.isBlank()).toList()
        : List.of();
  }

  /** Keeps the name that replaces that of {@code --keep-cluster-of}. */
  void keepClusterOf(String master) throws IOException {
    write(KEPT, master + "\n");
  }

  /** {@return that name, if a resume has given one} */
  Optional<String> keptCluster() throws IOException {
    Path file = folder.resolve(KEPT);
    return Files.exists(file) ? Optional.of(read(file).strip()) : Optional.empty();
  }

  /** Keeps a report in the forms that people and programs read. */
  void keep(Recording.Part part, Report report) throws IOException {
    String name = part.files;
    write(name + ".txt", report.textIn(RecoverVocabulary.GENERAL) + System.lineSeparator());
    write(name + ".json", report.toJson());
    write(name + ".html", report.toHtmlIn(RecoverVocabulary.GENERAL));
  }

  /** Writes the reports and the journal to a new archive. */
  void bundle(Path zip) throws IOException {
    if (Files.exists(zip)) {
      throw new IllegalArgumentException(zip + " exists already; name another file");
    }
    Map<String, String> texts = new HashMap<>();
    for (Recording.Part part : Recording.Part.values()) {
      for (String suffix : List.of("txt", "json", "html")) {
        report(part, suffix).ifPresent(text -> texts.put(part.files + "." + suffix, text));
      }
    }
    RunHistory.read(journal()).bundle(zip, texts);
  }

  /** On a full disk, the earlier file stays. */
  private void write(String name, String text) throws IOException {
    Path part = Files.createTempFile(folder, name, ".part", OwnerOnly.file(folder));
    try {
      Files.writeString(part, text);
      Files.move(part, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /** {@return the report in that form, if an attempt has ended} */
  Optional<String> report(Recording.Part part, String suffix) throws IOException {
    Path file = folder.resolve(part.files + "." + suffix);
    return Files.exists(file) ? Optional.of(read(file)) : Optional.empty();
  }

  @Override
  public String toString() {
    return folder.toString();
  }

  private static String read(Path file) throws IOException {
    return new String(InputLimit.RUN_RECORD.read(file), UTF_8);
  }
}
