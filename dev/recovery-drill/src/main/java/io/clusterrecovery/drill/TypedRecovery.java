package io.clusterrecovery.drill;

import io.clusterrecovery.Code;
import io.clusterrecovery.Report;
import io.clusterrecovery.testkit.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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

  /** The operator gets a new home in the drill's folder, which may have a user's own files. */
  TypedRecovery(DrillLab drill, Path folder, DrillScreen screen) {
    this.drill = drill;
    this.home = folder.resolve("operator-" + drill.lab().id());
    this.screen = screen;
    this.typist = new Typist(home, screen);
  }

  /** Sets up all that an operator has before an outage: SSH, a kubeconfig and the site file. */
  void prepare() throws IOException {
    Lab lab = drill.lab();
    // The lab's resolver keeps no answers, so a wait for the TTL would show nothing.
    try (LabCloud cloud = LabCloud.of(lab.awsEndpoint())) {
      cloud.setTtl(lab.zoneId(), Duration.ZERO);
    }
    Files.createSymbolicLink(
        Files.createDirectories(home.resolve(".ssh")).resolve("config"), lab.sshConfig());
    drill
        .survivor()
        .write("/etc/kubernetes/admin.conf", Files.readAllBytes(lab.kubeconfig()), "0600");
    expect(0, "recover init %s -o site.yaml".formatted(DrillLab.SURVIVOR));
    Files.writeString(
        home.resolve("site.yaml"),
        SETTINGS.formatted(
            lab.awsEndpoint(), lab.zoneId(), lab.internalTargetGroup(), lab.externalTargetGroup()),
        StandardOpenOption.APPEND);
  }

  /** Diagnoses and recovers, and returns the report that the command has stored. */
  Report recover(LabSite site, DrillOptions.Source source, DrillPause pause) throws IOException {
    String lost = "--lost " + String.join(",", DrillLab.LOST);
    if (!expect(1, "recover diagnose site.yaml")
        .replaceAll("[\\s\\\\]+", " ")
        .contains("recover run site.yaml --own-data " + lost)) {
      throw new IllegalStateException("the diagnosis does not advise the restore");
    }
    List<String> command = new ArrayList<>(List.of("recover run site.yaml", lost));
    boolean snapshot = source == DrillOptions.Source.SNAPSHOT;
    command.addAll(
        snapshot
            ? List.of("--snapshot " + home.relativize(drill.snapshot()), "--name-loss")
            : List.of("--own-data"));
    screen.tell(
        "\nThe drill boots two new hosts"
            + (snapshot ? ", and practises with the snapshot instead." : "."));
    drill
        .fresh()
        .forEach(name -> command.add("--new %s=%s".formatted(name, site.boot(name).address())));
    if (!screen.terminal()) {
      command.add("--details");
    }
    for (int plans = 1; ; plans++) {
      Typist.Typed typed =
          typist.type(
              command,
              question -> {
                if (question.startsWith("The controllers wait")) {
                  // Earlier requests would be lost with the restore, and later ones could miss the
                  // approval.
                  site.awaitApi();
                  site.forgeRequests();
                  pause.offer();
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
