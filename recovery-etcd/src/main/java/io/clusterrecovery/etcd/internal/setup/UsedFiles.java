package io.clusterrecovery.etcd.internal.setup;

import io.clusterrecovery.etcd.internal.host.FileContent;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The host's files that a unit or static pod uses: those that define it, and its {@link
 * NamedFiles}.
 */
public final class UsedFiles {
  private final Function<String, Optional<String>> reader;
  private final Set<String> all = new TreeSet<>();
  private final Set<String> required = new TreeSet<>();
  private final Set<String> unknown = new TreeSet<>();
  private final Set<String> followed = new HashSet<>();

  private UsedFiles(Function<String, Optional<String>> reader) {
    this.reader = reader;
  }

  /**
   * {@return the files}
   *
   * @param reader gives a file's text by the host's path for it
   */
  public static UsedFiles of(StartupDefinition startup, Function<String, Optional<String>> reader) {
    UsedFiles used = new UsedFiles(reader);
    used.add(startup.file(), false);
    startup.unit().ifPresent(used::addUnit);
    for (PodManifest container : startup.containers()) {
      container.hostPaths().forEach(path -> used.add(path, false));
      // A file outside the volumes belongs to the image.
      used.addProgram(Invocation.of(container), container::fileOnHost, true);
    }
    if (startup.unit().isEmpty()
        && startup.containers().isEmpty()
        && startup.file().matches(".*\\.(ya?ml|json)")) {
      used.unknown.add("the invalid manifest " + startup.file());
    }
    return used;
  }

  /** {@return all paths, also those that may be absent or folders} */
  public List<String> all() {
    return List.copyOf(all);
  }

  public List<String> required() {
    return List.copyOf(required);
  }

  /** {@return the settings whose files could not be found out} */
  public List<String> unknown() {
    return List.copyOf(unknown);
  }

  private void addUnit(StartupDefinition.Unit unit) {
    Function<String, Optional<String>> onHost = unit.start().onHost().andThen(Optional::of);
    unit.required().forEach(path -> add(path, unit.inUse()));
    unit.optional().forEach(path -> add(path, false));
    addProgram(unit.start(), onHost, unit.inUse());
    // A process shows the paths that its shell has computed.
    unit.processes().forEach(process -> addProgram(process, onHost, false));
    if (!unit.processes().isEmpty() || !unit.inUse()) {
      unknown.clear();
    }
  }

  private void addProgram(
      Invocation program, Function<String, Optional<String>> onHost, boolean needed) {
    Function<String, Optional<String>> texts = path -> onHost.apply(path).flatMap(this::read);
    ProgramSettings settings =
        ProgramSettings.of(
            program.withSourcedFiles(path ->
                texts.apply(path).map(text -> new FileContent(path, text, Optional.empty()))),
            texts);
    NamedFiles.unknownIn(settings).forEach(setting -> unknown.add(setting.toString()));
    for (NamedFiles.NamedFile file : NamedFiles.of(settings)) {
      // kubeadm deletes a kubelet's bootstrap kubeconfig.
      boolean counts =
          needed
              && !file.setting().is("bootstrap-kubeconfig")
              && !isIgnored(file.setting(), settings);
      onHost.apply(file.path()).ifPresent(path -> add(path, counts));
      flagToRead(file.setting()).ifPresent(flag -> follow(flag, file.path(), onHost, counts));
    }
    // An AdmissionConfiguration names the file of each plugin as its "path".
    if (settings.all().stream()
        .anyMatch(one -> one.is("kind") && one.value().equals("AdmissionConfiguration"))) {
      settings.all().stream()
          .filter(one -> one.is("path") && !one.value().isEmpty())
          .forEach(one ->
              follow(
                  "--config",
                  one.value().startsWith("/")
                      ? one.value()
                      : one.file().replaceFirst("[^/]*$", "") + one.value(),
                  onHost,
                  needed));
    }
  }

  /**
   * {@return the flag that takes the same kind of file, if an API server's setting names one with
   * further paths}
   */
  private static Optional<String> flagToRead(ProgramSetting setting) {
    if (setting.key().matches(".*(webhookconfig|kubeconfig)file")) {
      return Optional.of("--kubeconfig");
    }
    return setting.is(
            "admission-control-config-file", "authorization-config", "egress-selector-config-file")
        ? Optional.of("--config")
        : Optional.empty();
  }

  private void follow(
      String flag, String path, Function<String, Optional<String>> onHost, boolean needed) {
    if (followed.add(path)) {
      addProgram(
          new Invocation(
              Invocation.Origin.POD,
              "",
              List.of(flag + "=" + path),
              "",
              Map.of(),
              UnaryOperator.identity(),
              Optional.empty()),
          onHost,
          needed);
    }
  }

  /** Follows the precedence of {@link EtcdSettings}. */
  private static boolean isIgnored(ProgramSetting setting, ProgramSettings settings) {
    boolean overridden =
        setting.name().startsWith("ETCD_")
            && settings.find(setting.name()).filter(setting::equals).isEmpty();
    return overridden
        || (setting.file().isEmpty()
            && !setting.is(EtcdSettings.CONFIG_FILE)
            && settings.find(EtcdSettings.CONFIG_FILE).isPresent());
  }

  private Optional<String> read(String path) {
    add(path, false);
    return path.startsWith("/") ? reader.apply(normalized(path)) : Optional.empty();
  }

  /** Only systemd can expand a wildcard or a specifier, so such a path need not exist. */
  private void add(String path, boolean needed) {
    if (path.startsWith("/")) {
      all.add(normalized(path));
      if (needed && !path.matches(".*[*%].*")) {
        required.add(normalized(path));
      }
    }
  }

  private static String normalized(String path) {
    Deque<String> parts = new ArrayDeque<>();
    for (String part : path.split("/", -1)) {
      if (part.equals("..")) {
        parts.pollLast();
      } else if (!part.isEmpty() && !part.equals(".")) {
        parts.add(part);
      }
    }
    return "/" + String.join("/", parts);
  }
}
