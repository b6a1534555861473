package io.clusterrecovery.drill;

import io.clusterrecovery.Code;
import io.clusterrecovery.Report;
import io.clusterrecovery.drill.outages.OutageDrill;
import io.clusterrecovery.testkit.Lab;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The recovery of a drill's lab by the commands that an operator types in a real outage. */
final class TypedRecovery {
  static final String CHECK = "ready-for-next-time";

  private static final String SETTINGS =
      """

      snapshotFolder: ../safety
      aws:
        endpoint: %s
        region: us-east-1
        targetGroups: ['%s', '%s']
      """;

  private static final String KUBECONFIG = "/etc/kubernetes/admin.conf";
  private static final String NEW_HOSTS = "\nThe drill boots two new hosts";

  private final Set<Path> reported = new HashSet<>();
  private final DrillLab drill;
  private final Path home;
  private final DrillScreen screen;
  private final Typist typist;
  private final boolean scripted;
  private final boolean addsLater;
  private final String siteLines;

  /** The operator gets a new home in the drill's folder, which may have a user's own files. */
  TypedRecovery(DrillLab drill, Path folder, DrillScreen screen, DrillPlatform platform) {
    this.scripted = platform.isScripted();
    this.addsLater = platform.addsMastersLater();
    String zone = platform.namesMembers() ? "  zone: " + drill.lab().zoneId() + "\n" : "";
    this.siteLines = zone + platform.siteLines(drill.lab());
    this.drill = drill;
    this.home = folder.resolve("operator-" + drill.lab().id());
    this.screen = screen;
    this.typist = new Typist(home, screen);
  }

  /**
   * Sets up all that an operator has before an outage: SSH, a kubeconfig and the site file. On a
   * scripted platform, the operator has no site file yet.
   */
  void prepare() throws IOException {
    Lab lab = drill.lab();
    // The lab's resolver keeps no answers, so a wait for the TTL would show nothing.
    try (LabCloud cloud = LabCloud.of(lab.awsEndpoint())) {
      cloud.setTtl(lab.zoneId(), Duration.ZERO);
    }
    Files.createSymbolicLink(
        Files.createDirectories(home.resolve(".ssh")).resolve("config"), lab.sshConfig());
    if (!scripted) {
      if (!drill.survivor().run("test", "-e", KUBECONFIG).ok()) {
        drill.survivor().write(KUBECONFIG, Files.readAllBytes(lab.kubeconfig()), "0600");
      }
      writeSiteFile();
    }
  }

  /** {@return the operator's home, prepared with the site file and the snapshot on any platform} */
  Path prepareForPractice() throws IOException {
    prepare();
    if (scripted) {
      writeSiteFile();
    }
    Files.copy(drill.snapshot(), home.resolve("snapshot.db"));
    return home;
  }

  private void writeSiteFile() throws IOException {
    Lab lab = drill.lab();
    expect(0, "recover init %s -o site.yaml".formatted(DrillLab.SURVIVOR));
    Files.writeString(
        home.resolve("site.yaml"),
        SETTINGS.formatted(lab.awsEndpoint(), lab.internalTargetGroup(), lab.externalTargetGroup())
            + siteLines,
        StandardOpenOption.APPEND);
  }

  /** Diagnoses and recovers, and returns the report that the command has stored. */
  Report recover(LabSite site, DrillOptions.Source source, DrillPause pause) throws IOException {
    List<String> command = new ArrayList<>(scripted ? copyAdvice() : compareAdvice(source));
    if (addsLater) {
      Report restore = run(command, () -> {});
      return Exit.of(restore.outcome()) == Exit.HELD ? join(restore, addMasters(site)) : restore;
    }
    if (scripted) {
      screen.tell(NEW_HOSTS + ".");
    }
    drill
        .fresh()
        .forEach(name -> command.add("--new %s=%s".formatted(name, site.boot(name).address())));

    if (!scripted) {
      return run(
          command,
          () -> {
            forgeRequests(site);
            pause.offer();
          });
    }
    CompletableFuture<Void> forged = CompletableFuture.runAsync(() -> forgeRequests(site));
    Report report = run(command, () -> {});
    if (Exit.of(report.outcome()) == Exit.HELD) {
      forged.join();
    }
    return report;
  }

  /**
   * {@return the command that the diagnosis prints for the snapshot} The checks need the loss by
   * name.
   */
  private List<String> copyAdvice() throws IOException {
    writeSiteFile();
    return List.of(diagnose(" --snapshot " + home.relativize(drill.snapshot())), "--name-loss");
  }

  /** {@return the first command that the diagnosis prints} */
  private String diagnose(String options) {
    return OutageDrill.firstCommands(expect(1, "recover diagnose site.yaml" + options)).stream()
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("the diagnosis prints no command"))
        .replaceAll("[\\s\\\\]+", " ");
  }

  /**
   * Types the command that the diagnosis of the restored cluster prints, with the new hosts in it.
   */
  private Report addMasters(LabSite site) throws IOException {
    String command = diagnose("");
    screen.tell(NEW_HOSTS + ".");
    forgeRequests(site);
    for (String name : drill.fresh()) {
      command = command.replaceFirst("NAME=ADDRESS", name + "=" + site.boot(name).address());
    }
    return run(List.of(command.split(" (?=--)", -1)), () -> {});
  }

  /**
   * Corrects the site file as the last screen asks, and types the check with the run's fresh
   * snapshot.
   */
  Check check() {
    try (Stream<Path> saved = Files.list(home.resolveSibling("safety"))) {
      Files.move(home.resolve("site.yaml"), home.resolve("site-before.yaml"));
      writeSiteFile();
      Path snapshot =
          saved
              .filter(file -> file.toString().endsWith(".db"))
              .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
              .orElseThrow();
      expect(0, "recover check site.yaml --snapshot " + home.relativize(snapshot));
      return new Check(CHECK, true, "'recover check' finds no obstacle");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** {@return one report of two runs, with the tasks of the second} */
  private static Report join(Report first, Report second) {
    return new Report(
        second.runbook(),
        second.run(),
        second.outcome(),
        concat(first.steps(), second.steps()),
        concat(first.waits(), second.waits()),
        concat(first.forced(), second.forced()),
        concat(first.timeline(), second.timeline()),
        concat(first.decisions(), second.decisions()),
        second.timeShares(),
        second.reached(),
        second.standing(),
        second.remaining(),
        second.results(),
        second.journal(),
        second.failure());
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /** {@return the command for a source, after the diagnosis has advised the survivor's own data} */
  private List<String> compareAdvice(DrillOptions.Source source) {
    String lost = "--lost " + String.join(",", DrillLab.LOST);
    if (!expect(1, "recover diagnose site.yaml")
        .replaceAll("[\\s\\\\]+", " ")
        .contains("recover run site.yaml --own-data " + lost)) {
      throw new IllegalStateException("the diagnosis does not advise the restore");
    }
    boolean snapshot = source == DrillOptions.Source.SNAPSHOT;
    screen.tell(NEW_HOSTS + (snapshot ? ", and practises with the snapshot instead." : "."));
    return snapshot
        ? List.of(
            "recover run site.yaml",
            lost,
            "--snapshot " + home.relativize(drill.snapshot()),
            "--name-loss")
        : List.of("recover run site.yaml", lost, "--own-data");
  }

  /** Earlier requests would be lost with the restore, and later ones could miss the approval. */
  private static void forgeRequests(LabSite lab) {
    lab.awaitApi();
    lab.forgeRequests();
  }

  private Report run(List<String> command, Runnable whileHeld) throws IOException {
    for (int plans = 1; ; plans++) {
      Typist.Typed typed =
          typist.type(
              screen.details()
                  ? Stream.concat(command.stream(), Stream.of("--details")).toList()
                  : command,
              question -> {
                if (question.startsWith("The controllers wait")) {
                  whileHeld.run();
                }
              });
      boolean drifted =
          typed.status() == Exit.REFUSED.status()
              && typed.text().contains(Code.PLAN_DRIFTED.name());
      if (!drifted || plans == Drill.PLANS) {
        return report(typed);
      }
    }
  }

  /**
   * {@return the command's own page, if one run was the whole recovery} It names options, not Java
   * calls.
   */
  Optional<Path> findPage() {
    return reported.size() == 1
        ? reported.stream().map(run -> run.resolve("report.html")).findFirst()
        : Optional.empty();
  }

  private Report report(Typist.Typed typed) throws IOException {
    Path run;
    try (Stream<Path> runs = Files.list(Files.createDirectories(OperatorShell.runs(home)))) {
      run =
          runs.max(Comparator.naturalOrder())
              .filter(last -> Files.exists(last.resolve("report.json")) && reported.add(last))
              .orElseThrow(() -> new Stopped(typed));
    }
    Files.copy(
        run.resolve("journal"),
        home.resolveSibling(reported.size() == 1 ? "journal" : "journal-" + reported.size()));
    return ReportText.readWithFailure(Files.readString(run.resolve("report.json")));
  }

  private String expect(int status, String command) {
    Typist.Typed typed = typist.type(List.of(command), question -> {});
    if (typed.status() != status) {
      throw new Stopped(typed);
    }
    return typed.text();
  }

  /** A command has ended before there was a report. The message is its screen. */
  static final class Stopped extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final int status;

    private Stopped(Typist.Typed typed) {
      super(typed.text());
      this.status = typed.status();
    }
  }
}
