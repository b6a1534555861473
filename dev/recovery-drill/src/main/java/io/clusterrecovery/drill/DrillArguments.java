package io.clusterrecovery.drill;

import io.clusterrecovery.drill.outages.LatentDrill;
import io.clusterrecovery.drill.outages.LatentLab;
import io.clusterrecovery.drill.outages.OutageDrill;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The command line of {@code bin/drill}, as it was typed. {@link DrillOptions} and {@link
 * ManyOptions} check the values of their drills.
 */
@Command(
    name = "bin/drill",
    separator = " ",
    sortOptions = false,
    customSynopsis = {
      "bin/drill [--platform NAME] [--etcd VERSION] [--from SOURCE] [OPTION]...",
      "       bin/drill [...] --kill-at POINT... [--begun-by DIR]",
      "       bin/drill [...] --kill-at all [--shard I/N] [--per-drill N]",
      "       bin/drill [--platform NAME] [--from SOURCE] --list-points",
      "       bin/drill [--platform NAME] --practice",
      "       bin/drill --outage NAME,...|all [--report DIR]",
      "       bin/drill [--platform NAME] --lose all [--kill-at POINT|all]",
      "       bin/drill [--platform NAME] --faults N [--seed S] [--except DIR]...",
      "       bin/drill [--platform NAME] --fault ID,...",
      "       bin/drill --platform NAME --masters 2 --faults N|--fault ID,...",
      "       bin/drill [--platform NAME] --latent N|ID,... [--seed S]",
      "       bin/drill --hardened [--objects N] [--report DIR]",
      "       bin/drill --stop ID|all",
      "       bin/drill --processes [--etcd VERSION] [--report DIR] [--quiet]",
      "       bin/drill --clusters N [--labs M] [--kills K] [--seed S]",
      "       bin/drill --clusters N --simulated"
    },
    description = {
      "",
      "Brings up a lab of three control-plane hosts, powers two off and wipes them, brings the"
          + " control plane back through the SDK, and checks it by other means.",
      "",
      "The lab needs root. Where it cannot be installed or booted, the drill says why, runs three"
          + " etcds as plain processes, loses two, and recovers them.",
      ""
    })
public final class DrillArguments {
  private static final List<String> OF_A_LAB =
      List.of(
          "--platform",
          "--scripts",
          "--from",
          "--objects",
          "--keep",
          "--stop",
          "--kill-at",
          "--begun-by",
          "--shard",
          "--per-drill",
          "--continue",
          "--list-points",
          "--outage",
          "--faults",
          "--fault",
          "--latent",
          "--lose",
          "--hardened",
          "--practice");
  private static final List<String> WITH_PRACTICE =
      List.of("--platform", "--scripts", "--etcd", "--objects", "--report", "--keep", "--download");
  private static final List<String> OF_FAULTS =
      List.of("--faults", "--fault", "--except", "--masters");
  private static final List<String> OF_MANY =
      List.of("--clusters", "--labs", "--kills", "--seed", "--simulated");
  private static final String EXIT_STATUS =
      """

      Exit status: 0 all held, 1 a check failed, 2 wrong usage, 3 a part is missing
      or the lab does not boot, 4 refused and nothing changed, 5 a step failed or
      timed out, 130 interrupted
      """;

  @Option(
      names = "--platform",
      paramLabel = "NAME",
      description = "what runs etcd and the control plane; see below")
  @Nullable String platform;

  @Option(
      names = "--scripts",
      paramLabel = "DIR",
      description = "recovery scripts of a real release in place of the lab's stand-ins")
  @Nullable Path scripts;

  @Option(
      names = "--etcd",
      paramLabel = "VERSION",
      description =
          "a version that the platform runs (default: its first; for plain processes,"
              + " any that is at hand)")
  @Nullable String etcd;

  @Option(
      names = "--from",
      paramLabel = "SOURCE",
      description =
          "what quorum is restored from: snapshot (default), or own-data: the"
              + " survivor's, where the platform takes it")
  String from = "snapshot";

  @Option(
      names = "--report",
      paramLabel = "DIR",
      description =
          "where report.json, report.html and lab.env go (default: a new folder," + " printed)")
  @Nullable Path report;

  @Option(
      names = "--download",
      description =
          "take Kubernetes from its makers' server in place of a build; see"
              + " bin/lab-install --help")
  boolean download;

  @Option(
      names = "--processes",
      description = "run etcd as plain processes of this user, also if you are root")
  boolean processes;

  @Option(
      names = "--clusters",
      paramLabel = "N",
      description =
          "recover N clusters of plain processes, three at a time, by workers on a real"
              + " server of Temporal; needs no root")
  @Nullable Integer clusters;

  @Option(
      names = "--labs",
      paramLabel = "M",
      description = "recover M labs with Kubernetes among them; these need root")
  int labs;

  @Option(
      names = "--kills",
      paramLabel = "K",
      description = "kill the server, a worker or the client K times meanwhile, and start it again")
  int kills;

  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "the same number gives the same kills, or the same faults")
  @Nullable Integer seed;

  @Option(
      names = "--simulated",
      description = "N clusters in memory: prints what they take of Temporal and of a worker")
  boolean simulated;

  @Option(
      names = "--outage",
      split = ",",
      paramLabel = "NAME",
      description =
          "break a lab in this way, run 'recover diagnose', type what it prints, and check the result; see below")
  List<String> outages = new ArrayList<>();

  @Option(
      names = "--lose",
      paramLabel = "all",
      description =
          "take a backup, destroy all three masters, and recover on empty hosts with 'recover'")
  @Nullable String lose;

  @Option(
      names = "--hardened",
      description =
          "recover behind a jump host, with a second factor, no forwarding, MaxSessions 2 and a password for sudo; kill and resume once")
  boolean hardened;

  @Option(
      names = "--practice",
      description =
          "break the lab, and open the JShell prompt for your own recovery; /exit runs the checks")
  boolean practice;

  @Option(
      names = "--latent",
      split = ",",
      paramLabel = "N|ID",
      description =
          "try N faults (KIND:N of one kind), or these, and compare 'recover check' with the recovery")
  List<String> latent = List.of();

  @Option(
      names = "--faults",
      paramLabel = "N",
      description =
          "break one thing of a master at a time, and judge what 'recover diagnose' says,"
              + " until N faults have done harm")
  @Nullable Integer faults;

  @Option(
      names = "--masters",
      paramLabel = "1|2",
      description =
          "with 2, the faults are another value on one master, and mistakes in procedures by hand (default 1)")
  int masters = 1;

  @Option(
      names = "--except",
      paramLabel = "DIR",
      description = "draw no fault that the drill with this report folder has tried")
  List<Path> except = new ArrayList<>();

  @Option(
      names = "--fault",
      split = ",",
      paramLabel = "ID",
      description = "try just these faults; catalog.txt in a report folder lists all")
  List<String> faultIds = new ArrayList<>();

  @Option(names = "--keep", description = "leave the lab up, and print lab=ID")
  boolean keep;

  @Option(
      names = "--stop",
      paramLabel = "ID|all",
      description = "take a lab down that was kept, or left by a drill that was killed")
  @Nullable String stop;

  @Option(
      names = "--objects",
      paramLabel = "N",
      description = "objects written before the snapshot, 1 to 100000 (default 5000)")
  int objects = 5_000;

  @Option(names = "--quiet", description = "print only the tables at the end")
  boolean quiet;

  @Option(names = "--details", description = "print each change, and the finding of each check")
  boolean details;

  @Option(
      names = "--kill-at",
      paramLabel = "POINT",
      description =
          "run the recovery in a process of its own, kill that by SIGKILL at this point,"
              + " and take the run up again in a new one; with several, at each that is"
              + " reached; with all, a drill for each point, each in a lab of its own")
  List<String> killAt = new ArrayList<>();

  @Option(
      names = "--begun-by",
      paramLabel = "DIR",
      description =
          "begin the recovery that is killed with the jars in DIR, those of an earlier"
              + " release (bin/released-jars has some), and take it up with these")
  @Nullable Path begunBy;

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      description = "of all points, every N-th, beginning with the I-th")
  String shard = "1/1";

  @Option(
      names = "--per-drill",
      paramLabel = "N",
      description =
          "of all points, up to N in one drill; a point that is not reached then gets a"
              + " drill of its own")
  int perDrill = 1;

  @Option(
      names = "--continue",
      paramLabel = "FILE",
      description =
          "add the result of each point to FILE, and leave out the points that have held"
              + " by it")
  @Nullable Path continued;

  @Option(
      names = "--list-points",
      description =
          "print the points: before: and after: each change that is journalled, and"
              + " inside: those that take long, waits, and scripts by what they print")
  boolean listPoints;

  @Option(
      names = {"-h", "--help"},
      description = "print this text")
  boolean help;

  private final List<String> given = new ArrayList<>();

  private DrillArguments() {}

  /** {@return the command line, or why it is wrong as an {@link IllegalArgumentException}} */
  public static DrillArguments parse(List<String> words) {
    DrillArguments arguments = new DrillArguments();
    CommandLines.parse(arguments, words)
        .matchedOptions()
        .forEach(option -> arguments.given.add(option.longestName()));
    OutageDrill.require(arguments.outages);
    if (!arguments.outages.isEmpty()
        && !List.of("--outage", "--report", "--download").containsAll(arguments.given)) {
      throw new IllegalArgumentException("--outage takes only --report and --download");
    }
    if (arguments.hardened
        && !List.of("--hardened", "--objects", "--report", "--download")
            .containsAll(arguments.given)) {
      throw new IllegalArgumentException(
          "--hardened takes only --objects, --report and --download");
    }
    if (arguments.practice) {
      arguments.requireFitForPractice();
    }
    arguments.latentDrill();
    if (arguments.lose != null) {
      TotalLossOptions.of(arguments, arguments.given);
    }
    if (arguments.asksForFaults()) {
      FaultOptions.of(arguments, arguments.given);
    }
    Optional<String> ofALab = arguments.labOption();
    if (ofALab.isPresent() && (arguments.processes || arguments.many())) {
      throw new IllegalArgumentException(ofALab.get() + " needs a lab, not plain processes");
    }
    return arguments;
  }

  private void requireFitForPractice() {
    if (!given.stream()
        .allMatch(option -> option.equals("--practice") || WITH_PRACTICE.contains(option))) {
      throw new IllegalArgumentException(
          "--practice takes only " + String.join(", ", WITH_PRACTICE));
    }
    if (!listedPlatform().parts().typesCommands()) {
      throw new IllegalArgumentException(
          "--practice needs --platform " + DrillPlatforms.names(DrillPlatform::typesCommands));
    }
  }

  /** {@return the text of {@code --help}} */
  static String usage() {
    StringBuilder text = new StringBuilder(new CommandLine(new DrillArguments()).getUsageMessage());
    text.append("\nPlatforms, the default first:\n");
    for (ListedPlatform each : DrillPlatforms.all()) {
      text.append(
              "  %-13s %s\n"
                  .formatted(each, each.description().replace("; ", ";\n" + " ".repeat(16))))
          .append("%16setcd %s\n".formatted("", String.join(", ", each.etcdVersions())));
    }
    text.append("\nOutages:\n")
        .append(String.join(" ", OutageDrill.names()).replaceAll("(.{1,76})( |$)", "  $1\n"));
    return text.append(EXIT_STATUS).toString();
  }

  /** {@return the loss of all masters, if that is asked for} */
  Optional<TotalLossOptions> totalLoss() {
    return Optional.ofNullable(lose).map(any -> TotalLossOptions.of(this, given));
  }

  /** {@return the generated faults, if they are asked for} */
  Optional<FaultOptions> faultOptions() {
    return asksForFaults() ? Optional.of(FaultOptions.of(this, given)) : Optional.empty();
  }

  /** {@return the drill of latent faults, if it is asked for} */
  Optional<LatentDrill> latentDrill() {
    if (latent.isEmpty()) {
      return Optional.empty();
    }
    if (!List.of("--latent", "--seed", "--platform", "--report", "--download").containsAll(given)) {
      throw new IllegalArgumentException(
          "--latent takes only --seed, --platform, --report and --download");
    }
    LatentLab lab =
        listedPlatform()
            .parts()
            .latentLab()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "--latent needs --platform "
                        + DrillPlatforms.names(parts -> parts.latentLab().isPresent())));
    return Optional.of(new LatentDrill(lab, latent, seed == null ? 1 : seed));
  }

  private boolean asksForFaults() {
    return given.stream().anyMatch(OF_FAULTS::contains);
  }

  /** {@return the platform that is named, or else the default} */
  ListedPlatform listedPlatform() {
    return platform == null ? DrillPlatforms.all().get(0) : DrillPlatforms.named(platform);
  }

  /** {@return the first option that plain processes cannot follow} */
  Optional<String> labOption() {
    return given.stream().filter(OF_A_LAB::contains).findFirst();
  }

  /** {@return whether many clusters are recovered} */
  boolean many() {
    return latent.isEmpty() && !asksForFaults() && given.stream().anyMatch(OF_MANY::contains);
  }

  public boolean details() {
    return details;
  }

  public boolean quiet() {
    return quiet;
  }

  /** {@return the folder with etcd's programs for plain processes} */
  public Path etcdPrograms() {
    Path named = LabPaths.cache().resolve("etcd-" + (etcd == null ? LabPaths.ETCD_VERSION : etcd));
    Path part = Files.isDirectory(named) ? named : named.resolveSibling("any-etcd");
    return part.resolve("usr/local/bin");
  }

  /** {@return the folder for the reports of plain processes} */
  public Path reportFolder() {
    if (report != null) {
      return report.toAbsolutePath();
    }
    LocalDateTime now = LocalDateTime.now(ZoneId.systemDefault());
    return LabPaths.state()
        .resolve("reports")
        .resolve(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").format(now));
  }
}
