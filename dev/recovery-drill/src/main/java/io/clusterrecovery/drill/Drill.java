package io.clusterrecovery.drill;

import io.clusterrecovery.Code;
import io.clusterrecovery.ConsoleProgress;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.drill.RecoveryRunner.Survived;
import io.clusterrecovery.drill.outages.HardenedDrill;
import io.clusterrecovery.drill.outages.Outage;
import io.clusterrecovery.drill.outages.OutageDrill;
import io.clusterrecovery.drill.processes.ProcessDrill;
import io.clusterrecovery.examples.LibraryLogs;
import io.clusterrecovery.testkit.Lab;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The drill: a control plane of three loses two hosts, and the SDK brings it back. */
public final class Drill {
  static final String WITHOUT_LAB = "drill: there is no lab here, so it recovers plain processes";

  /** The most plans of one recovery, since a restart of etcd can outdate a plan. */
  static final int PLANS = 3;

  private static final String OBJECTS = "objects.txt";

  private final DrillOptions options;
  private final PrintStream out;
  private final DrillScreen screen;

  private Drill(DrillOptions options, PrintStream out) {
    this.options = options;
    this.out = LastingLines.unlessTerminal(out);
    this.screen = new DrillScreen(this.out, options.details(), options.quiet());
  }

  /** Runs the command; see {@code bin/drill --help}. */
  public static void main(String[] arguments) throws IOException {
    LibraryLogs.onlyWarnings();
    int status = status(List.of(arguments), System.out);
    if (status == Exit.PART_MISSING.status()
        && !isEnding()
        && DrillArguments.parse(List.of(arguments)).labOption().isEmpty()) {
      System.out.println(WITHOUT_LAB);
      ProcessDrill.main(arguments);
    } else {
      System.exit(status);
    }
  }

  /** Ctrl-C takes the lab away under its boot. Only a JVM that is ending refuses this call. */
  private static boolean isEnding() {
    try {
      return Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
    } catch (IllegalStateException e) {
      return true;
    }
  }

  /** Runs the command, printing to the given stream; gives its exit status. */
  public static int status(List<String> arguments, PrintStream out) {
    DrillOptions options;
    try {
      options = DrillOptions.parse(arguments);
    } catch (IllegalArgumentException e) {
      out.println("drill: " + FailureText.of(e) + "; bin/drill --help has the options");
      return Exit.USAGE.status();
    }
    DrillArguments typed = DrillArguments.parse(arguments);
    if (!typed.outages.isEmpty()) {
      return (OutageDrill.run(typed.outages, typed.reportFolder(), out)
              ? Exit.HELD
              : Exit.CHECK_FAILED)
          .status();
    }
    Optional<FaultOptions> faults = typed.faultOptions();
    if (faults.isPresent()) {
      return faults.get().run(typed.reportFolder(), out).status();
    }
    if (typed.totalLoss().isPresent()) {
      return typed.totalLoss().get().run(typed, out).status();
    }
    if (typed.latentDrill().isPresent()) {
      return (typed.latentDrill().get().run(typed.reportFolder(), out)
              ? Exit.HELD
              : Exit.CHECK_FAILED)
          .status();
    }
    if (typed.hardened) {
      Outage.Kind masters = typed.listedPlatform().parts().totalLoss().orElseThrow().kind();
      return (HardenedDrill.run(masters, typed.objects, typed.reportFolder(), out)
              ? Exit.HELD
              : Exit.CHECK_FAILED)
          .status();
    }
    if (typed.practice) {
      Drill drill = new Drill(options, out);
      return drill.runInLab(drill::practise).exit().status();
    }
    String stop = options.stop();
    return (stop == null ? new Drill(options, out).wanted() : stop(stop, out)).status();
  }

  private static Exit stop(String id, PrintStream out) {
    if (id.equals("all")) {
      out.println("stopped " + Lab.stopAll() + " labs");
      return Exit.HELD;
    }
    boolean found = Lab.stop(id);
    out.println(found ? "stopped " + id : "there is no lab " + id);
    return found ? Exit.HELD : Exit.USAGE;
  }

  private Exit wanted() {
    if (options.kill().list()) {
      KillPoints.of(options.platform(), options.source()).forEach(out::println);
      return Exit.HELD;
    }
    if (options.kill().kills()) {
      KillAll all = new KillAll(options.kill().file(), out);
      return all.run(options.drillsToKill(), points -> new Drill(options, out).run(points));
    }
    return run(List.of()).exit();
  }

  private KillAll.Killed run(List<KillPoint> points) {
    return runInLab((stage, writer) -> recover(stage, writer, points));
  }

  /** The part of a drill between the boot of its lab and the lab's removal. */
  private interface LabWork {
    KillAll.Killed run(DrillStage stage, SteadyWriter writer) throws IOException;
  }

  private KillAll.Killed runInLab(LabWork work) {
    Lab lab;
    try {
      screen.tell("booting three masters, with a simulated AWS");
      lab = DrillStage.boot(options, screen::mention);
    } catch (RuntimeException e) {
      screen.draw("");
      out.println("drill: the lab does not boot: " + FailureText.of(e));
      return new KillAll.Killed(Exit.PART_MISSING, List.of());
    }
    try (DrillStage stage = DrillStage.open(lab, options, out);
        SteadyWriter writer = SteadyWriter.start(lab)) {
      return work.run(stage, writer);
    } catch (TypedRecovery.Stopped e) {
      out.println(
          (options.quiet() ? e.getMessage() : "")
              + "drill: recover has ended with status "
              + e.status);
      return new KillAll.Killed(
          e.status == Exit.REFUSED.status() ? Exit.REFUSED : Exit.FAILED, List.of());
    } catch (IOException | RuntimeException e) {
      screen.draw("");
      out.println("drill: " + e);
      e.printStackTrace(out);
      return new KillAll.Killed(Exit.FAILED, List.of());
    }
  }

  private DrillLab writeObjects(DrillStage stage, SteadyWriter writer) {
    DrillLab drill =
        DrillLab.prepare(
            stage.lab(),
            options.objects(),
            options.source(),
            () -> {
              writer.backingUp();
              return options.platform().parts().backUp(stage.lab(), stage.folder());
            },
            screen::tell);
    DrillObjects.save(drill.digests(), stage.folder().resolve(OBJECTS));
    return drill;
  }

  private KillAll.Killed practise(DrillStage stage, SteadyWriter writer) throws IOException {
    Lab lab = stage.lab();
    options.platform().parts().remarkOn(lab).ifPresent(out::println);
    DrillLab drill = writeObjects(stage, writer);
    Practice practice = new Practice(drill, options.platform().parts(), stage.folder(), screen);
    practice.breakLab();
    writeEnv(drill, stage.folder().resolve(OBJECTS));
    practice.runPrompt();
    DrillReport report = DrillReport.ofPractice(lab.id(), versions(lab), practice.check(writer));
    report.write(stage.folder().resolve("report.json"));
    screen.tell(
        "\n%s\nreport: %s".formatted(report.checkTable(), stage.folder().resolve("report.json")));
    return new KillAll.Killed(exit(report), List.of());
  }

  private KillAll.Killed recover(DrillStage stage, SteadyWriter writer, List<KillPoint> points)
      throws IOException {
    Lab lab = stage.lab();
    Path folder = stage.folder();
    options.platform().parts().remarkOn(lab).ifPresent(out::println);
    Optional<LiveApplication> application =
        points.isEmpty()
            ? options.platform().parts().startApplication(lab, screen::tell)
            : Optional.empty();
    DrillLab prepared = writeObjects(stage, writer);
    Path objects = folder.resolve(OBJECTS);
    // A kill point is an event of the run, and only a listener can stop exactly there.
    boolean typing = points.isEmpty() && options.platform().parts().typesCommands();
    // The lists of kill points have the short names.
    DrillLab drill =
        typing && Boolean.getBoolean(DrillLab.LONG_NAME) ? prepared.withLongName() : prepared;
    TypedRecovery typed = new TypedRecovery(drill, folder, screen, options.platform().parts());
    if (typing) {
      typed.prepare();
    }
    drill.lose(screen::tell);
    writeEnv(drill, objects);
    HostTraces traces = new HostTraces(options.platform().parts());
    traces.remember(drill.survivor());
    PlannedRestore planned = new PlannedRestore();
    LabSite site =
        new LabSite(
            drill,
            options.platform().parts(),
            host -> {
              application.ifPresent(live -> live.prepareHost(host));
              traces.rememberNew(host);
            });
    Survived survived;
    if (typing) {
      survived = new Survived(typed.recover(site, options.source(), pause()), List.of());
      planned.addPlansOf(survived.report());
    } else if (points.isEmpty()) {
      survived = new Survived(recovered(site, folder.resolve("journal"), planned), List.of());
    } else {
      survived = new RecoveryRunner(options, site, planned, folder, screen::tell).killedAt(points);
    }
    Report report = survived.report();
    writeEnv(drill, objects);
    List<String> workers = application.map(LiveApplication::workers).orElse(List.of());
    DrillChecks checker = new DrillChecks(drill, options, planned, typing, workers);
    List<Check> checks = new ArrayList<>(checks(checker, site, writer, traces, report));
    if (points.isEmpty() && !checks.isEmpty()) {
      if (options.platform().parts().addsMastersLater()) {
        checks.add(Check.of(TypedRecovery.CHECK, typed::check));
      }
      application.ifPresent(live -> checks.addAll(finish(live)));
      screen.tell(PowerCut.ANNOUNCEMENT);
      checks.addAll(PowerCut.strike(lab, drill.members(), true));
    }
    DrillReport drillReport = new DrillReport(lab.id(), versions(lab), report, checks);
    drillReport.write(folder.resolve("report.json"));
    Optional<Path> page = typed.findPage();
    if (page.isPresent()) {
      // Files.copy would keep the mode, and only root could open the page.
      Files.writeString(folder.resolve("report.html"), Files.readString(page.get()));
    } else {
      drillReport.writePage(folder.resolve("report.html"));
    }
    showEnd(drillReport, typing, folder);
    return new KillAll.Killed(exit(drillReport), survived.unreached());
  }

  private List<Check> finish(LiveApplication application) {
    screen.tell("\nthe application, from before the loss until now:");
    List<Check> checks = application.finish();
    checks.forEach(check -> screen.tell("  " + check.found()));
    return checks;
  }

  /** A typed command has shown the end of its run itself. */
  private void showEnd(DrillReport report, boolean typed, Path reports) {
    Path here = Path.of("").toAbsolutePath();
    Path folder = reports.startsWith(here) && !options.quiet() ? here.relativize(reports) : reports;
    screen.draw("");
    out.println();
    if (!options.details() && !options.quiet()) {
      out.println(typed ? report.verdict() : report.summary());
      out.println("report: " + folder.resolve("report.html"));
    } else {
      out.println(typed && !options.quiet() ? report.checkTable() : report.toString());
      out.println("report: " + folder.resolve("report.json") + ", and report.html beside it");
    }
  }

  private DrillPause pause() {
    return new DrillPause(out, Boolean.getBoolean("drill.answers"), System.in);
  }

  private Report recovered(LabSite site, Path journal, PlannedRestore planned) {
    ConsoleProgress progress =
        options.details() ? ConsoleProgress.to(out) : ConsoleProgress.terminal(out);
    EventListener listener = options.quiet() ? planned : planned.andThen(progress);
    try (DrillRecovery recovery =
        new DrillRecovery(site, options.platform().parts(), options.source())) {
      return runAsPlanned(
          recovery.book(journal, listener, progress.pausingFor(pause())), progress, PLANS);
    }
  }

  /** As a person does who is told that something has changed since the plan was made. */
  private Report runAsPlanned(Runbook book, ConsoleProgress progress, int plans) {
    RunbookPlan plan = book.plan();
    screen.tell("\n" + (options.details() ? plan.toString() : plan.summary()) + "\n");
    progress.skipWarningsOf(plan);
    try {
      return book.run(plan);
    } catch (RefusedException e) {
      if (e.code() != Code.PLAN_DRIFTED || plans == 1) {
        throw e;
      }
      screen.tell(FailureText.of(e));
      return runAsPlanned(book, progress, plans - 1);
    }
  }

  private List<Check> checks(
      DrillChecks checker, LabSite site, SteadyWriter writer, HostTraces traces, Report report) {
    if (Exit.of(report.outcome()) != Exit.HELD) {
      return List.of();
    }
    screen.mention("checking by other means");
    try (DrillRecovery again =
        new DrillRecovery(site, options.platform().parts(), options.source())) {
      return checker.all(traces, writer, again::planRestore, report.remaining());
    }
  }

  private static Exit exit(DrillReport report) {
    Exit recovered = Exit.of(report.run().outcome());
    if (recovered == Exit.REFUSED && report.changedAnything()) {
      return Exit.FAILED;
    }
    if (recovered != Exit.HELD) {
      return recovered;
    }
    return report.held() ? Exit.HELD : Exit.CHECK_FAILED;
  }

  private void writeEnv(DrillLab drill, Path objects) {
    Map<String, String> more = new LinkedHashMap<>();
    more.put("LAB_SURVIVOR", DrillLab.SURVIVOR);
    more.put("LAB_LOST", String.join(" ", DrillLab.LOST));
    more.put("LAB_NEW", String.join(" ", drill.fresh()));
    more.put("LAB_OBJECTS", objects.toString());
    more.put("LAB_SNAPSHOT", drill.snapshot().toString());
    drill.lab().writeEnv(objects.resolveSibling("lab.env"), more);
  }

  /** The real parts, as {@code bin/lab-install} prints them: a line "NAME VERSION" each. */
  private static Map<String, String> versions(Lab lab) {
    Map<String, String> versions = new LinkedHashMap<>();
    Path install = Launch.ROOT.resolve("bin/lab-install");
    String parts = Files.exists(install) ? new Tool(install, Map.of()).run("--print-versions") : "";
    parts
        .lines()
        .map(line -> line.strip().split("\\s+", 2))
        .filter(words -> words.length == 2)
        .forEach(words -> versions.put(words[0], words[1]));
    versions.putAll(lab.versions()); // several are installed beside each other
    versions.put("java", Runtime.version().toString());
    return versions;
  }
}
