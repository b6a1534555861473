package io.clusterrecovery.drill;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The drill's command line.
 *
 * @param platform what runs etcd and the control plane
 * @param etcd etcd's version
 * @param source what is restored from
 * @param scripts a release's own scripts, or null for the lab's
 * @param report where reports go, or null for a new folder
 * @param keep whether the lab stays up
 * @param stop the lab to stop, {@code all}, or null to run a drill
 * @param objects how many objects are written before the snapshot
 * @param quiet whether only the end is printed
 * @param details whether each change and each check is printed
 * @param kill where its recovery is killed
 * @param begunBy a folder with the jars of an earlier release that begin the recovery, or null
 */
public record DrillOptions(
    ListedPlatform platform,
    String etcd,
    Source source,
    @Nullable Path scripts,
    @Nullable Path report,
    boolean keep,
    @Nullable String stop,
    int objects,
    boolean quiet,
    boolean details,
    KillOptions kill,
    @Nullable Path begunBy) {

  public enum Source {
    SNAPSHOT,
    /** The survivor's own data. */
    OWN_DATA;

    String option() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  private static final int MOST_OBJECTS = 100_000;

  /** The command line, or why it is wrong as an {@link IllegalArgumentException}. */
  static DrillOptions parse(List<String> arguments) {
    return of(DrillArguments.parse(arguments));
  }

  static DrillOptions of(DrillArguments given) {
    ListedPlatform platform = given.listedPlatform();
    String etcd = given.etcd == null ? platform.usualEtcd() : given.etcd;
    Source source = source(given.from);
    Path scripts = given.scripts == null ? null : given.scripts.toAbsolutePath();
    requireFitting(platform, etcd, source, scripts);
    KillOptions kill = given.lose == null ? KillOptions.of(given) : KillOptions.NOWHERE;
    kill.requireFitting(given.report, given.keep);
    if (given.begunBy != null && !kill.kills()) {
      throw new IllegalArgumentException("--begun-by needs --kill-at: another process goes on");
    }
    DrillOptions options =
        new DrillOptions(
            platform,
            etcd,
            source,
            scripts,
            given.report == null ? null : report(given.report),
            given.keep,
            given.stop,
            CommandLines.within("--objects", given.objects, 1, MOST_OBJECTS),
            given.quiet,
            given.details,
            kill,
            given.begunBy == null ? null : jars(given.begunBy));
    options.drillsToKill();
    return options;
  }

  /** The drills that were asked for, each with the points at which its recovery is killed. */
  List<List<KillPoint>> drillsToKill() {
    return kill.kills() ? kill.of(KillPoints.of(platform, source)) : List.of();
  }

  /** An earlier report must not be taken for this one's. */
  private static Path report(Path folder) {
    Path path = folder.toAbsolutePath();
    if (Files.exists(path.resolve("journal")) || Files.exists(path.resolve("report.json"))) {
      throw new IllegalArgumentException(path + " holds a report already; name another folder");
    }
    return path;
  }

  private static Path jars(Path folder) {
    Path path = folder.toAbsolutePath();
    EarlierJars.findProcess(path);
    return path;
  }

  private static Source source(String name) {
    return Arrays.stream(Source.values())
        .filter(source -> source.option().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "unknown source " + name + "; there are: snapshot, own-data"));
  }

  private static void requireFitting(
      ListedPlatform platform, String etcd, Source source, @Nullable Path scripts) {
    if (!platform.etcdVersions().contains(etcd)) {
      throw new IllegalArgumentException(
          "--etcd must have one of the values %s with --platform %s"
              .formatted(platform.etcdVersions(), platform));
    }
    if (scripts != null) {
      requireScripts(platform.parts(), scripts);
    }
    if (!platform.parts().sources().contains(source)) {
      throw new IllegalArgumentException(
          "--from %s needs --platform %s"
              .formatted(
                  source.option(),
                  DrillPlatforms.names(parts -> parts.sources().contains(source))));
    }
  }

  private static void requireScripts(DrillPlatform platform, Path folder) {
    String wanted =
        platform
            .amongScripts()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "--scripts needs --platform "
                        + DrillPlatforms.names(parts -> parts.amongScripts().isPresent())));
    if (!Files.exists(folder.resolve(wanted))) {
      throw new IllegalArgumentException(
          "--scripts needs a folder that has %s: %s".formatted(wanted, folder));
    }
  }
}
