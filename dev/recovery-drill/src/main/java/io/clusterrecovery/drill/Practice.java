package io.clusterrecovery.drill;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A drill in which a person recovers the lab at the JShell prompt. */
final class Practice {
  private static final String BRIEFING =
      """

      The cluster has lost its quorum. Recover it, as %s shows.
        left  %s
        lost  %s
        new   %s
      site.yaml and snapshot.db are ready. Begin with:
        var cluster = open("site.yaml")
        cluster.diagnose()
      /exit runs the checks, and ends the drill.
      """;

  private final DrillLab drill;
  private final DrillPlatform platform;
  private final DrillScreen screen;
  private final LabTools tools;
  private final HostTraces traces;
  private final Path home;

  /** The same lab with the objects as they are just before the loss. */
  private final DrillLab withOwnData;

  /** Prepares the operator's files. The cluster must still be healthy. */
  Practice(DrillLab drill, DrillPlatform platform, Path folder, DrillScreen screen)
      throws IOException {
    this.drill = drill;
    this.platform = platform;
    this.screen = screen;
    this.tools = new LabTools(drill.lab());
    this.traces = new HostTraces(platform);
    this.home = new TypedRecovery(drill, folder, screen, platform).prepareForPractice();
    this.withOwnData =
        new DrillLab(
            drill.lab(),
            drill.snapshot(),
            DrillObjects.digests(etcdctl(), DrillLab.EARLY),
            drill.late(),
            drill.fresh());
  }

  /** Destroys two masters, and boots two new hosts. */
  void breakLab() {
    drill.lose(screen::tell);
    traces.remember(drill.survivor());
    screen.tell("booting two new hosts");
    drill.fresh().forEach(name -> traces.rememberNew(drill.lab().create(name)));
  }

  /**
   * Returns when the person has left the prompt. The checks judge the practice, not the prompt's
   * status.
   */
  void runPrompt() throws IOException {
    screen.tell(
        BRIEFING.formatted(
            platform.promptPage(),
            describe(List.of(DrillLab.SURVIVOR)),
            describe(DrillLab.LOST),
            describe(drill.fresh())));
    OperatorShell.prompt(home).start().onExit().join();
  }

  /**
   * {@return the checks} They stop early without three members, because each further one would wait
   * in vain.
   */
  List<Check> check(SteadyWriter writer) {
    screen.tell("\nchecking by other means");
    List<Check> members = new MemberChecks(drill, platform::memberName, tools).all();
    if (!members.stream().allMatch(Check::ok)) {
      return members;
    }
    boolean ownData = !DrillObjects.digests(etcdctl(), DrillLab.LATE).isEmpty();
    DrillOptions.Source source =
        ownData ? DrillOptions.Source.OWN_DATA : DrillOptions.Source.SNAPSHOT;
    List<Check> checks =
        new ArrayList<>(new RecoveredChecks(ownData ? withOwnData : drill, platform, tools).all());
    // Requests can be forged only between restore and approval, and the person chooses those times.
    checks.removeIf(check -> check.id().equals(NodeChecks.FORGED));
    checks.add(Check.of(SteadyWriter.CHECK, () -> writer.check(source, etcdctl())));
    checks.add(Check.of("hosts-clean", traces::check));
    if (checks.stream().allMatch(Check::ok)) {
      screen.tell(PowerCut.ANNOUNCEMENT);
      checks.addAll(PowerCut.strike(drill.lab(), drill.members(), true));
    }
    return checks;
  }

  private String describe(List<String> hosts) {
    return hosts.stream()
        .map(name -> name + " " + drill.lab().host(name).address())
        .collect(Collectors.joining(", "));
  }

  private Tool etcdctl() {
    return tools.etcdctl(List.of(drill.survivor()));
  }
}
