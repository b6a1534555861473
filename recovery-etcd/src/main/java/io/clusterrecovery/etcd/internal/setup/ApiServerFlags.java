package io.clusterrecovery.etcd.internal.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.caches.CacheHolder;
import io.clusterrecovery.etcd.internal.caches.CachingProgram;
import io.clusterrecovery.etcd.internal.caches.CachingUnits;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.internal.shared.Concurrently;
import io.clusterrecovery.internal.shared.HostScripts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The flags of the API servers on a host: as they run, and as their unit or manifest would start
 * them. An API server without etcd ends again and again, so that its process may be missed.
 *
 * @param servers the flags of each, by their names without dashes; running processes first
 */
public record ApiServerFlags(List<Map<String, String>> servers) {
  private static final String PROGRAM = CachingProgram.API_SERVER.program();

  /**
   * Prints one command line in each line, with tabs between the words. A control plane uses the
   * host's own network; a process in another one belongs to a cluster inside of this one.
   */
  private static final String PROCESSES =
      """
      own=$(readlink "/proc/$$/ns/net")
      for file in $(grep -lE 'apiserver|etcd-servers' /proc/[0-9]*/cmdline 2>/dev/null); do
        [ "$file" != "/proc/$$/cmdline" ] || continue
        network=$(readlink "${file%/cmdline}/ns/net" 2>/dev/null)
        [ "${network:-$own}" = "$own" ] || continue
        tr '\\000\\n' '\\t ' < "$file" 2>/dev/null
        echo
      done
      """;

  /** Prints the manifests, also those that a run has moved aside. Arguments: both folders. */
  private static final String MANIFESTS =
      """
      ls -d "$1"/*apiserver* 2>/dev/null || ls -dt "$2"/*/manifests/*apiserver* 2>/dev/null | head -n 1
      """;

  /** Copies the list. */
  public ApiServerFlags {
    servers = List.copyOf(servers);
  }

  /** Looks at a host, without changing anything. */
  public static ApiServerFlags on(RemoteHost host) {
    List<Supplier<Stream<List<String>>>> looks =
        List.of(() -> processes(host), () -> units(host), () -> manifests(host));
    return new ApiServerFlags(
        Concurrently.map(looks, look -> look.get().toList()).stream()
            .flatMap(List::stream)
            .map(ApiServerFlags::flags)
            .toList());
  }

  /** {@return the value of a flag for each server that has it} */
  public List<String> values(String flag) {
    return servers.stream().flatMap(flags -> Stream.ofNullable(flags.get(flag))).toList();
  }

  private static Stream<List<String>> processes(RemoteHost host) {
    return lines(host, HostScripts.sh(PROCESSES))
        .map(line -> List.of(line.strip().split("\t", -1)))
        .filter(ApiServerFlags::isApiServer);
  }

  /** A unit that does not run is found only by the usual name. */
  private static Stream<List<String>> units(RemoteHost host) {
    Stream<String> active =
        CachingUnits.on(host).stream()
            .filter(holder -> holder.runs(CachingProgram.API_SERVER))
            .map(CacheHolder::unitName);
    return Stream.concat(active, Stream.of(PROGRAM))
        .distinct()
        .map(name -> SystemdUnit.of(host, name))
        .filter(SystemdUnit::exists)
        .map(unit -> words(ExecStart.of(host, unit), unit.environment()));
  }

  private static Stream<List<String>> manifests(RemoteHost host) {
    String folder = StaticPodFiles.folder(host);
    return lines(host, HostScripts.sh(MANIFESTS, folder, "/var/lib/cluster-recovery"))
        .flatMap(path -> host.read(path).stream())
        .flatMap(bytes -> PodManifest.parse(new String(bytes, UTF_8)).stream())
        .map(manifest -> words(manifest.command(), manifest.environment()));
  }

  private static Stream<String> lines(RemoteHost host, Command command) {
    return host.run(command.asRoot()).wholeOut().lines();
  }

  private static boolean isApiServer(List<String> words) {
    return CachingProgram.of(words).filter(CachingProgram.API_SERVER::equals).isPresent();
  }

  /** A word can be the text of a shell that starts the server. */
  private static List<String> words(List<String> arguments, Map<String, String> environment) {
    return CommandLineTokenizer.bySystemd(arguments, environment).stream()
        .flatMap(
            word ->
                CommandLineTokenizer.of(CommandLineTokenizer.byShell(word, environment)).stream())
        .toList();
  }

  /** Reads each flag by itself, because a wrapper's words can stand between them. */
  private static Map<String, String> flags(List<String> words) {
    Map<String, String> flags = new HashMap<>();
    for (int i = 0; i < words.size(); i++) {
      int end = i + 1 < words.size() && !words.get(i + 1).startsWith("-") ? i + 2 : i + 1;
      // Each occurrence of a list adds to it (spf13/pflag, StringSlice).
      StartCommand.flags(words.subList(i, end))
          .forEach(
              (name, value) ->
                  flags.merge(
                      name, value, (a, b) -> name.startsWith("etcd-servers") ? a + "," + b : b));
    }
    return flags;
  }
}
