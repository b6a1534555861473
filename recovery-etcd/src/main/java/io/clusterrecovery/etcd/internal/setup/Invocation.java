package io.clusterrecovery.etcd.internal.setup;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.EnvironmentText;
import io.clusterrecovery.etcd.internal.host.FileContent;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.HostProcess;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A program with its flags and variables: as it runs, or as a unit or a static pod starts it.
 *
 * @param name the name of the program, unit or container
 * @param command the command line, after its supervisor has put in the variables
 * @param script the text of the program, if that is a script
 * @param onHost gives the host's path for a path of the program
 * @param failure why some of its variables are unknown
 */
public record Invocation(
    Origin origin,
    String name,
    List<String> command,
    String script,
    Map<String, String> environment,
    UnaryOperator<String> onHost,
    Optional<String> failure) {
  private static final Pattern SOURCED =
      Pattern.compile("(?m)(?:^|[\\s;&])(?:source|\\.)\\s+[\"']?(/[^\\s;&\"']+)");

  private static final Pattern LISTS =
      Pattern.compile(
          "etcd-servers.*|service-account-(key-file|issuer)|api-audiences|authorization-mode|(en|dis)able-admission-plugins|feature-gates|runtime-config|controllers");

  /** The source of an invocation. */
  public enum Origin {
    PROCESS,
    UNIT,
    POD
  }

  /**
   * {@return those of one program, running processes first} A manifest that a run has moved aside
   * counts only while the kubelet has none in its place.
   */
  public static List<Invocation> find(HostInventory inventory, Predicate<Invocation> program) {
    List<Invocation> pods = ofPods(inventory.manifests()).filter(program).toList();
    return Stream.of(
            inventory.processes().stream().filter(HostProcess::inHostNetwork).map(Invocation::of),
            inventory.units().stream().filter(SystemdUnit::exists).map(unit -> of(inventory, unit)),
            pods.isEmpty()
                ? ofPods(inventory.manifestsAside()).filter(program).limit(1)
                : pods.stream())
        .flatMap(all -> all.filter(program))
        .toList();
  }

  public static Invocation of(HostProcess process) {
    return new Invocation(
        Origin.PROCESS,
        process.program(),
        process.command(),
        "",
        process.environment(),
        path -> "/proc/" + process.pid() + (path.startsWith("/") ? "/root" : "/cwd/") + path,
        Optional.empty());
  }

  public static Invocation of(HostInventory inventory, SystemdUnit unit) {
    return new Invocation(
        Origin.UNIT,
        unit.name(),
        CommandLineTokenizer.bySystemd(ExecStart.of(inventory, unit), unit.environment()),
        inventory.script(unit.name()),
        unit.environment(),
        unit::resolve,
        failureAmong(inventory.environmentFiles(unit.name())));
  }

  public static Invocation of(PodManifest pod) {
    return new Invocation(
        Origin.POD,
        pod.containerName(),
        CommandLineTokenizer.byKubelet(pod.command(), pod.environment()),
        "",
        pod.environment(),
        path -> pod.fileOnHost(path).orElse(path),
        Optional.empty());
  }

  private static Stream<Invocation> ofPods(List<FileContent> files) {
    return files.stream()
        .flatMap(file -> PodManifest.ofEachContainer(file.text()).stream())
        .map(Invocation::of);
  }

  public boolean runs() {
    return origin == Origin.PROCESS;
  }

  /** {@return a file that the program names; empty if it is absent} */
  public Optional<FileContent> read(RemoteHost host, String path) {
    return Optional.of(onHost.apply(path))
        .filter(place -> place.startsWith("/"))
        .flatMap(place -> FileContent.read(host, place));
  }

  /** {@return this with the variables of the files that its shell loads} */
  Invocation withSourcedFiles(RemoteHost host) {
    return withSourcedFiles(path -> read(host, path));
  }

  Invocation withSourcedFiles(Function<String, Optional<FileContent>> reader) {
    Map<String, String> variables = new HashMap<>(environment);
    List<FileContent> files =
        shellTexts()
            .flatMap(text -> SOURCED.matcher(text).results())
            .flatMap(found -> reader.apply(found.group(1)).stream())
            .toList();
    files.forEach(file ->
        EnvironmentText.addLines(file.text().replaceAll("(?m)^\\h*export\\h+", ""), variables));
    return new Invocation(
        origin, name, command, script, variables, onHost, failure.or(() -> failureAmong(files)));
  }

  private static Optional<String> failureAmong(List<FileContent> files) {
    return files.stream().flatMap(file -> file.failure().stream()).findFirst();
  }

  /** {@return the words of the command line, and of the shell that starts the program} */
  List<String> words() {
    return Stream.concat(
            shellTexts()
                .flatMap(text ->
                    CommandLineTokenizer.of(CommandLineTokenizer.byShell(text, environment))
                        .stream()),
            command.stream().filter(word -> !isShellText(word)))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  private Stream<String> shellTexts() {
    return Stream.concat(Stream.of(script), command.stream().filter(this::isShellText))
        .map(text -> text.replaceAll("(?m)^\\h*#.*", ""));
  }

  private boolean isShellText(String word) {
    int at = command.indexOf(word);
    return at > 0 && command.get(at - 1).matches("-[a-z]{0,4}c[a-z]{0,2}");
  }

  /**
   * A wrapper has flags of its own before "--". OpenShift's watch-termination has a kubeconfig
   * (bindata/assets/kube-apiserver/pod.yaml of openshift/cluster-kube-apiserver-operator).
   */
  private static List<String> withoutWrapper(List<String> words) {
    int end = words.lastIndexOf("--");
    List<String> inner = words.subList(end + 1, words.size());
    return end >= 0 && CachingProgram.of(inner).isPresent() ? inner : words;
  }

  /**
   * {@return the flags, by their names without dashes} Each is read by itself, because a shell's
   * words can stand between them.
   */
  public Map<String, String> flags() {
    List<String> words = withoutWrapper(words());
    Map<String, String> flags = new HashMap<>();
    for (int i = 0; i < words.size(); i++) {
      int end = i + 1 < words.size() && StartCommand.isValue(words.get(i + 1)) ? i + 2 : i + 1;
      // Each occurrence of a list adds to it (spf13/pflag, StringSlice).
      StartCommand.flags(words.subList(i, end))
          .forEach((flag, value) ->
              flags.merge(flag, value, (a, b) -> LISTS.matcher(flag).matches() ? a + "," + b : b));
    }
    return flags;
  }

  /** Leaves out flags and variables, which may hold secrets. */
  @Override
  public String toString() {
    return origin + " " + name;
  }
}
