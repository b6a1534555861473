package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.etcd.internal.host.HostPath;
import io.clusterrecovery.etcd.internal.host.HostProcess;
import io.clusterrecovery.etcd.internal.host.LogLine;
import io.clusterrecovery.etcd.internal.setup.Invocation;
import io.clusterrecovery.etcd.internal.setup.NamedFiles;
import io.clusterrecovery.etcd.internal.setup.NamedFiles.NamedFile;
import io.clusterrecovery.etcd.internal.setup.ProgramSetting;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares etcd's next start with its host, and with the running process. A pure function. It names
 * settings, never their values.
 */
final class StartDifferences {
  /** etcd ignores these once it has data (server/embed/etcd.go), and a join gives it others. */
  private static final String[] OF_FIRST_START = {
    "initial-cluster", "initial-cluster-state", "initial-cluster-token"
  };

  /** The differences that surely make the start fail. */
  final List<Mismatch> obstacles = new ArrayList<>();

  /** Sentences about what may end it. */
  final List<String> doubts = new ArrayList<>();

  private final NextStart next;
  private final Installation installed;
  private final MentionedPaths there;
  private final HostAnswers tried;

  /**
   * Whether nothing stands between the host's files and etcd, such as a command that makes them
   * first.
   */
  private final boolean plain;

  StartDifferences(NextStart next, MentionedPaths there) {
    this.next = next;
    this.installed = next.installed();
    this.there = there;
    this.tried = there.printed();
    this.plain =
        !tried.is("prepared")
            && next.start().script().isEmpty()
            && installed.unit().stream()
                .allMatch(unit ->
                    (unit.properties().text("BindPaths")
                            + unit.properties().text("BindReadOnlyPaths"))
                        .isEmpty());
    checkUnit();
    checkFiles();
    checkFolders();
    checkFlags();
    installed.process().ifPresent(this::compare);
  }

  /** {@return the version that a start would run; empty if it is unknown} */
  String version() {
    return installed
        .pod()
        .map(pod ->
            pod.manifest()
                .image()
                .replaceFirst("@.*", "")
                .replaceFirst("^(?:.*:v?(3\\.\\d+\\.\\d+))?.*", "$1"))
        .filter(tag -> !installed.runs() || hasChanged(installed.definition().place()))
        .orElse(tried.text("version"));
  }

  boolean hasChanged(String path) {
    return there.about("changed", path).stream().anyMatch(this::isAfterStart);
  }

  /** Both times are cut to seconds. */
  private boolean isAfterStart(String seconds) {
    return installed
        .started()
        .filter(start -> Long.parseLong(seconds) > start.getEpochSecond() + 2)
        .isPresent();
  }

  private void add(boolean sure, Mismatch found) {
    if (sure) {
      obstacles.add(found);
    } else {
      doubts.add(found.found());
    }
  }

  private void checkUnit() {
    tried
        .all("unknown")
        .forEach(whom ->
            add(
                plain,
                new Mismatch(
                    "Its unit names the %s, which does not exist.".formatted(whom),
                    "Create the %s, or correct the unit.".formatted(whom))));
    if (tried.is("as_root") && tried.all("unknown").isEmpty()) {
      doubts.add("The SDK cannot open its files as %s with 'setpriv'.".formatted(user()));
    }
    tried
        .all("needed")
        .forEach(state ->
            add(
                state.endsWith("not-found"),
                new Mismatch(
                    "Its unit requires another: %s.".formatted(state),
                    "Put that unit back, or remove the dependency.")));
    tried
        .all("missing")
        .forEach(path -> doubts.add("Its unit needs %s, which does not exist.".formatted(path)));
    for (String helper : tried.all("helper")) {
      String[] timeAndPath = helper.split(" ", 2);
      if (timeAndPath[0].equals("missing")) {
        doubts.add("ExecStartPre names %s, which cannot run.".formatted(timeAndPath[1]));
      } else if (!timeAndPath[1].matches("(/usr)?/s?bin/.*") && isAfterStart(timeAndPath[0])) {
        doubts.add("%s of ExecStartPre has changed since its start.".formatted(timeAndPath[1]));
      }
    }
  }

  private void checkFiles() {
    FileRules rules = new FileRules(installed, next.settings());
    rules.invalid().forEach(found -> add(plain, found));
    for (NamedFile file : rules.files().toList()) {
      boolean ofSystemd = file.setting().is("EnvironmentFile");
      boolean mounted =
          installed.pod().stream()
              .allMatch(pod -> pod.manifest().fileOnHost(file.path()).isPresent());
      if (ofSystemd && there.exists(file.onHost())) {
        continue;
      }
      // A link in a volume leads elsewhere in the pod than on the host.
      boolean linked = installed.pod().isPresent() && !there.about("link", file.onHost()).isEmpty();
      if (linked && hasChanged(file.onHost())) {
        doubts.add(
            "%s is a new link, which the pod may be unable to follow.".formatted(file.onHost()));
      }
      rules
          .check(file, there)
          .or(() ->
              !mounted
                  ? Optional.empty()
                  : denied(
                      file.setting().toString(),
                      file.onHost(),
                      file.setting().is("ExecStart") ? "x" : "r"))
          .ifPresent(found ->
              add(isSettled(file.onHost()) && mounted && !linked && next.isVital(file), found));
    }
  }

  /** systemd makes runtime folders and credentials below {@code /run} at each start. */
  private boolean isSettled(String path) {
    return plain && !path.matches("(/var)?/run/.*");
  }

  private void checkFolders() {
    Predicate<String> sure = path -> isSettled(path) && !tried.is("folders");
    next.dataDirectory()
        .filter(there::exists)
        .ifPresent(
            path -> denied("data-dir", path, "w").ifPresent(found -> add(sure.test(path), found)));
    next.workingDirectory()
        .ifPresent(path ->
            denied("WorkingDirectory", path, "x")
                .ifPresent(found ->
                    add(
                        sure.test(path)
                            && !there.exists(path)
                            && next.dataDirectory()
                                .filter(data -> HostPath.isSame(data, path))
                                .isEmpty(),
                        found)));
    // With rotation, etcd opens the file late, and creates its folder.
    next.logFiles()
        .forEach(path ->
            denied("log-outputs", there.exists(path) ? path : NextStart.folderOf(path), "w")
                .ifPresent(found ->
                    add(
                        sure.test(path)
                            && installed.unit().isPresent()
                            && next.effective().find("enable-log-rotation").isEmpty(),
                        found)));
  }

  private Optional<Mismatch> denied(String setting, String path, String right) {
    if (!there.about("denied", path).contains(right)) {
      return Optional.empty();
    }
    String verb =
        switch (right) {
          case "r" -> "read";
          case "w" -> "write to";
          default -> there.isFolder(path) ? "enter" : "run";
        };
    return Optional.of(
        there.exists(path)
            ? new Mismatch(
                "Its user %s cannot %s %s (%s). %s."
                    .formatted(
                        user(),
                        verb,
                        path,
                        setting,
                        there
                            .rights(path)
                            .orElse(path + " has unknown rights")
                            .replaceFirst("^" + Pattern.quote(path), "It")),
                "Let %s %s %s.".formatted(user(), verb, path))
            : new Mismatch(
                "%s needs %s, which does not exist.".formatted(setting, path),
                "Create %s, or correct %s.".formatted(path, setting)));
  }

  private String user() {
    return installed.user().isEmpty() ? "root" : installed.user();
  }

  private void checkFlags() {
    String version = tried.text("version");
    boolean sameProgram = version.equals(version());
    String place = installed.definition().place();
    for (String words : tried.all("rejected_flag")) {
      if (words.equals("untried")) {
        doubts.add("The trial of its flags has ended without an answer.");
      } else {
        add(
            sameProgram && next.start().script().isEmpty(),
            new Mismatch(
                "etcd %s rejects its flags: \"%s\"."
                    .formatted(version, new LogLine(Instant.EPOCH, words).message()),
                "Correct or remove that flag in %s.".formatted(place)));
      }
    }
    tried.all("rejected_variable").stream()
        .map(flag -> "ETCD_" + flag.substring(2).toUpperCase(Locale.ROOT).replace('-', '_'))
        .forEach(name ->
            add(
                sameProgram && plain,
                new Mismatch(
                    "etcd %s rejects the value of %s.".formatted(version, name),
                    "Correct or remove that variable in %s."
                        .formatted(
                            Stream.concat(next.environmentFiles().stream(), Stream.of(place))
                                .collect(Collectors.joining(" or "))))));
  }

  private void compare(HostProcess process) {
    List<String> changed = new ArrayList<>();
    tried
        .all("replaced")
        .forEach(running ->
            changed.add("its program (from %s to %s)".formatted(known(running), known(version()))));
    next.program()
        .filter(path -> !there.exists(path) && !installed.startsDirectly())
        .ifPresent(changed::add);
    if (installed.startsDirectly()) {
      if (tried.is("other_user")
          && plain
          && (installed.unit().isPresent() || !installed.user().isEmpty())) {
        changed.add("its user (to %s)".formatted(user()));
      }
      Invocation running = Invocation.of(process);
      changed.addAll(differing("--", running.flags(), next.start().flags()));
      changed.addAll(
          differing("", running.environment(), next.start().environment()).stream()
              .filter(name -> name.startsWith("ETCD_") || tried.all("differs").contains(name))
              // An image can set variables too.
              .filter(name ->
                  installed.unit().isPresent() || next.start().environment().containsKey(name))
              .toList());
    }
    List<String> files =
        Stream.concat(
                next.definingFiles(),
                NamedFiles.of(next.settings()).stream()
                    .filter(file -> !isOfPair(file))
                    .map(NamedFile::onHost))
            .filter(this::hasChanged)
            .toList();
    files.stream()
        .filter(path -> files.stream().noneMatch(other -> other.startsWith(path + "/")))
        .forEach(changed::add);
    if (!changed.isEmpty()) {
      doubts.add("Changed since its start: %s.".formatted(String.join(", ", changed)));
    }
  }

  /** {@link CertificateTrial} can judge these. */
  static boolean isOfPair(NamedFile file) {
    return file.setting().is("cert-file", "key-file", "peer-cert-file", "peer-key-file");
  }

  private static String known(String version) {
    return version.isEmpty() ? "an unknown version" : version;
  }

  /** A member that the SDK has joined runs with a copy of its configuration file. */
  private static List<String> differing(
      String prefix, Map<String, String> running, Map<String, String> wanted) {
    return Stream.concat(running.keySet().stream(), wanted.keySet().stream())
        .distinct()
        .sorted()
        .filter(name -> {
          String now = running.getOrDefault(name, "");
          String then = wanted.getOrDefault(name, "");
          return !now.equals(then)
              && !then.matches("\\?|.*[:/=]\\?.*")
              && !now.startsWith("/run/cluster-recovery")
              && !new ProgramSetting(name, "", "").is(OF_FIRST_START);
        })
        .map(prefix::concat)
        .toList();
  }
}
