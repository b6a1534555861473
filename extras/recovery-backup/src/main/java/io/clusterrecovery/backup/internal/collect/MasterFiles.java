package io.clusterrecovery.backup.internal.collect;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.archive.Places;
import io.clusterrecovery.etcd.EtcdSetup;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.internal.shared.Concurrently;
import io.clusterrecovery.internal.shared.HostScripts;
import io.clusterrecovery.site.ClusterHost;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What one master gives to a backup.
 *
 * @param gaps its files that the backup does not hold
 */
public record MasterFiles(Manifest.Host host, List<MasterFile> files, List<String> gaps) {
  private static final String LIST_FILES = HostScripts.load(MasterFiles.class, "list-files.sh");
  private static final String LIST_UNITS = HostScripts.load(MasterFiles.class, "list-units.sh");
  private static final String PLAIN_FILES = HostScripts.load(MasterFiles.class, "plain-files.sh");
  private static final Pattern LISTED = Pattern.compile("([0-7]+) (\\S+) (\\d+) (/.*)");
  private static final Pattern PATH = Pattern.compile("(?<![\\w/.])(/[\\w.@+-]+){2,}");

  /** What the operating system provides, and what is no configuration. */
  private static final Pattern OF_THE_SYSTEM =
      Pattern.compile(
          "/(usr|lib|lib64|bin|sbin|proc|sys|dev|run|tmp|var/(run|log|lib/etcd|lib/cluster-recovery)|etc/(ssl/certs|ca-certificates|pki/(tls|ca-trust)|resolv.conf|hosts|localtime|machine-id|os-release))(/.*)?|.*\\.log");

  /**
   * Reads a master. Changes nothing.
   *
   * @param masters how many masters share the limits of a backup
   */
  public static MasterFiles read(
      ClusterHost master, RemoteHost host, RestoreMethod method, Places places, int masters) {
    CompletableFuture<Function<List<String>, Manifest.Host>> described =
        Concurrently.start(() -> describe(master, host, method, places));
    List<MasterFile> files = new ArrayList<>();
    List<String> tooLarge = new ArrayList<>();
    long room = MasterFile.LARGEST_SUM / masters;
    for (String line :
        lines(host, "listing the control plane's files", LIST_FILES, places.paths())) {
      Matcher listed = LISTED.matcher(line);
      if (!listed.matches() || !places.contain(listed.group(4))) {
        continue;
      }
      long length = Long.parseLong(listed.group(3));
      if (length > Math.min(room, MasterFile.LARGEST)
          || files.size() >= MasterFile.MOST / masters) {
        tooLarge.add(listed.group(4));
        continue;
      }
      room -= length;
      host.read(listed.group(4))
          .ifPresent(
              content ->
                  files.add(
                      new MasterFile(
                          master.name(),
                          listed.group(4),
                          Integer.parseInt(listed.group(1), 8) & 0777,
                          owner(listed.group(2)),
                          Secret.of(content))));
    }
    List<String> gaps = new ArrayList<>();
    if (!tooLarge.isEmpty()) {
      gaps.add(
          "The backup lacks %s files of %s that are over its limits, such as %s."
              .formatted(tooLarge.size(), master.name(), tooLarge.get(0)));
    }
    List<String> lacking =
        lines(
            host,
            "looking for the files that the control plane names",
            PLAIN_FILES,
            outside(files, places));
    lacking.forEach(
        path ->
            gaps.add(
                "The backup lacks %s, which the control plane uses. Add it to 'files' in the site file's section 'backup'."
                    .formatted(path)));
    return new MasterFiles(Concurrently.join(described).apply(lacking), files, gaps);
  }

  /** stat prints UNKNOWN for an id without a name. */
  private static String owner(String printed) {
    return MasterFile.isOwner(printed) ? printed.replace("UNKNOWN", "root") : "root:root";
  }

  /**
   * {@return the paths that pods, units and their settings name, and that are in none of the
   * places}
   */
  static List<String> outside(List<MasterFile> files, Places places) {
    Stream<String> ofSettings =
        files.stream()
            .filter(
                file ->
                    file.path()
                        .matches(
                            "/etc/(systemd|default|sysconfig|etcd)[/.].*|.*\\.(env|conf|kubeconfig)"))
            .flatMap(file -> file.text().lines())
            .filter(line -> !line.strip().startsWith("#"))
            .flatMap(line -> PATH.matcher(line).results().map(found -> found.group()));
    return Stream.concat(
            StaticPod.among(files).stream().flatMap(pod -> pod.named().stream()), ofSettings)
        .filter(path -> path.matches("/(etc|opt|srv|var|home|root|mnt|data)/.*"))
        .filter(path -> !places.contain(path) && !OF_THE_SYSTEM.matcher(path).matches())
        .distinct()
        .sorted()
        .toList();
  }

  /** {@return the master's description, once the files that the backup lacks are known} */
  private static Function<List<String>, Manifest.Host> describe(
      ClusterHost master, RemoteHost host, RestoreMethod method, Places places) {
    EtcdSetup setup = EtcdSetup.on(host, method);
    String data = setup.member().flatMap(any -> method.dataDirectory(host)).orElse("");
    String owner =
        data.isEmpty()
            ? ""
            : owner(host.run(Command.of("stat", "-L", "-c", "%U:%G", "--", data).asRoot()).text());
    List<Manifest.Unit> units =
        lines(host, "listing the control plane's units", LIST_UNITS, places.units()).stream()
            .map(line -> line.split("\t", -1))
            .map(row -> new Manifest.Unit(row[0], row[3], row[4], row[2], row[1].equals("enabled")))
            .toList();
    return lacking ->
        new Manifest.Host(
            master.name(),
            master.master().address(),
            setup.member().orElse(""),
            setup.clientUrl().map(URI::toString).orElse(""),
            setup.tls(),
            setup.apiServer().isPresent(),
            data,
            owner,
            units,
            lacking);
  }

  private static List<String> lines(
      RemoteHost host, String action, String script, List<String> arguments) {
    return arguments.isEmpty()
        ? List.of()
        : runScript(host, action, script, arguments.toArray(String[]::new))
            .out()
            .lines()
            .distinct()
            .toList();
  }
}
