package io.clusterrecovery.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A control plane of three has lost two masters, and two new ones are there: the SDK's whole
 * recovery with its default settings, its process included, against a script of the same procedure,
 * each on a fresh lab.
 */
final class RecoverBench implements Benchmark {
  private static final String WHOLE =
      "whole recovery of three with two lost, process included, against an expert's script";
  private static final String WITHOUT_TTL =
      "whole recovery likewise, where the DNS records have a TTL of 0";
  private static final String OWN =
      "whole recovery, time in which no other system was waited for, by its packets";
  private static final Duration USUAL_TTL = Duration.ofSeconds(60);
  private static final double OWN_SECONDS = 5;

  /** Those of the command {@code recover}. */
  private static final List<String> JAVA_OPTIONS = List.of("-XX:+UseSerialGC", "-XX:-UsePerfData");

  @Override
  public List<String> programs() {
    return List.of("curl");
  }

  /** Of the bench itself. The SDK's process has the options of the command {@code recover}. */
  @Override
  public List<String> jvmOptions() {
    return List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
  }

  @Override
  public List<Measurement> run(BenchOptions options, Consumer<String> tell) throws Exception {
    List<Measurement> results = new ArrayList<>();
    if (options.wants(WHOLE)) {
      results.add(new Sides(USUAL_TTL).measure(WHOLE, options.rounds(), tell));
    }
    if (options.wants(WITHOUT_TTL) || options.wants(OWN)) {
      // No packet shows the wait for a TTL, so it would count as the SDK's own time.
      Sides sides = new Sides(Duration.ZERO);
      results.add(sides.measure(WITHOUT_TTL, options.rounds(), tell));
      Duel own = new Duel(new Figure(OWN, "s", Goal.most(OWN_SECONDS)), options.rounds(), tell);
      results.add(own.alone(sides.own.iterator()::next));
    }
    return results;
  }

  /** The SDK and the script, on labs whose records have one TTL. Both wait until it has passed. */
  private static final class Sides {
    private final Duration ttl;
    private final PhaseTable ourPhases = new PhaseTable("the SDK");
    private final PhaseTable theirPhases = new PhaseTable("the script");
    private final List<Double> own = new ArrayList<>();

    Sides(Duration ttl) {
      this.ttl = ttl;
    }

    Measurement measure(String name, int rounds, Consumer<String> tell) throws Exception {
      Duel duel = new Duel(new Figure(name, "s", Goal.none()), rounds, tell);
      Measurement both = duel.between(this::ours, this::byHand);
      ourPhases.lines().forEach(tell);
      theirPhases.lines().forEach(tell);
      return both;
    }

    private double ours() throws Exception {
      try (RecoverStage stage = RecoverStage.open(ttl);
          WireWatch wire = WireWatch.start(stage.aws())) {
        RecoverStage.Ran ran = stage.recoveredBy(command(stage.folder()));
        own.add(OwnTime.of(wire.packets(), ran.start(), ran.start() + ran.seconds()));
        String report = Files.readString(stage.folder().resolve(RecoverOnce.REPORT));
        ourPhases.addRound(Phase.ofReport(report, ran.start()));
        return ran.seconds();
      }
    }

    private double byHand() throws Exception {
      try (RecoverStage stage = RecoverStage.open(ttl)) {
        RecoverStage.Ran ran = stage.recoveredBy(List.of("bash", script().toString()));
        theirPhases.addRound(Phase.ofScript(ran.printed(), ran.start()));
        return ran.seconds();
      }
    }
  }

  private static List<String> command(Path folder) {
    List<String> command =
        new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin/java").toString()));
    command.addAll(JAVA_OPTIONS);
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(RecoverOnce.class.getName(), folder.toString()));
    return command;
  }

  private static Path script() {
    Path root = Path.of(System.getProperty("bench.root", "."));
    Path script = root.resolve("dev/recovery-bench/src/main/sh/recover-by-hand.sh");
    if (!Files.exists(script)) {
      throw new PartMissingException(script + " is not there");
    }
    return script;
  }
}
