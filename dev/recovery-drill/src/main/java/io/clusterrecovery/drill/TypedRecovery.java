package io.clusterrecovery.drill;

import io.clusterrecovery.Code;
import io.clusterrecovery.Report;
import io.clusterrecovery.drill.outages.OutageDrill;
import io.clusterrecovery.testkit.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The recovery of a drill's lab by the commands that an operator types in a real outage. */
final class TypedRecovery {
  private static final String SETTINGS =
      """

      snapshotFolder: ../safety
      aws:
        endpoint: %s
        region: us-east-1
        zone: %s
        targetGroups: ['%s', '%s']
      """;

  private final DrillLab drill;
  private final Path home;
  private final DrillScreen screen;
  private final Typist typist;
  private final boolean scripted;

  /** The operator gets a new home in the drill's folder, which may have a user's own files. */
  TypedRecovery(DrillLab drill, Path folder, DrillScreen screen, boolean scripted) {
    this.scripted = scripted;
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
      drill
          .survivor()
          .write("/etc/kubernetes/admin.conf", Files.readAllBytes(lab.kubeconfig()), "0600");
      writeSiteFile();
    }
  }

  private void writeSiteFile() throws IOException {
    Lab lab = drill.lab();
    expect(0, "recover init %s -o site.yaml".formatted(DrillLab.SURVIVOR));
    Files.writeString(
        home.resolve("site.yaml"),
        SETTINGS.formatted(
            lab.awsEndpoint(), lab.zoneId(), lab.internalTargetGroup(), lab.externalTargetGroup()),
        StandardOpenOption.APPEND);
  }

  /** Diagnoses and recovers, and returns the report that the command has stored. */
  Report recover(LabSite site, DrillOptions.Source source, DrillPause pause) throws IOException {
    List<String> command = new ArrayList<>(scripted ? copyAdvice() : compareAdvice(source));
    drill
        .fresh()
        .forEach(name -> command.add("--new %s=%s".formatted(name, site.boot(name).address())));
    if (!screen.terminal()) {
      command.add("--details");
    }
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
    String found =
        expect(1, "recover diagnose site.yaml --snapshot " + home.relativize(drill.snapshot()));
    String advised =
        OutageDrill.firstCommands(found).stream()
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("the diagnosis prints no command"));
    screen.tell("\nThe drill boots two new hosts.");
    return List.of(advised.replaceAll("[\\s\\\\]+", " "), "--name-loss");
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
    screen.tell(
        "\nThe drill boots two new hosts"
            + (snapshot ? ", and practises with the snapshot instead." : "."));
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
              command,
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

  private Report report(Typist.Typed typed) throws IOException {
    Path run;
    try (Stream<Path> runs = Files.list(Files.createDirectories(OperatorShell.runs(home)))) {
      run =
          runs.max(Comparator.naturalOrder())
              .filter(last -> Files.exists(last.resolve("report.json")))
              .orElseThrow(() -> new Stopped(typed));
    }
    Files.copy(run.resolve("journal"), home.resolveSibling("journal"));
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
