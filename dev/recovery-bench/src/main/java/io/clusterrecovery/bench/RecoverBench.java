package io.clusterrecovery.bench;

import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.internal.shared.plan.Plans;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A control plane of three has lost two masters, and two new ones are there: {@code recover run}
 * with its default settings against a script of the same procedure, each on a fresh lab.
 */
final class RecoverBench implements Benchmark {
  private static final String WHOLE =
      "whole recovery of three with two lost at AWS's pace, process included, against an expert's script";
  private static final String WITHOUT_TTL =
      "whole recovery likewise, where the DNS records have a TTL of 0";

  private static final String FAST = "whole recovery likewise, where AWS answers in seconds";
  private static final String RELEASE =
      "from restored etcd until the release can begin, at AWS's pace";
  private static final String OUTAGE =
      "from the start of the command until the API serves, against the script";
  private static final Duration USUAL_TTL = Duration.ofSeconds(60);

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
    Duration roundTrip = options.roundTrip();
    if (options.wants(WHOLE) || options.wants(RELEASE) || options.wants(OUTAGE)) {
      Sides real = new Sides(true, USUAL_TTL, roundTrip);
      Measurement whole =
          real.measure(new Figure(WHOLE, "s", Goal.share(1.1)).at(roundTrip), options, tell);
      results.add(
          new Duel(new Figure(OUTAGE, "s", Goal.most(13)).at(roundTrip), options.rounds(), tell)
              .between(real.untilApi.iterator()::next, real.scriptUntilApi.iterator()::next));
      results.add(whole);
      results.add(
          new Duel(new Figure(RELEASE, "s", Goal.most(5)).at(roundTrip), options.rounds(), tell)
              .alone(real.untilRelease.iterator()::next));
    }
    if (options.wants(FAST)) {
      results.add(
          new Sides(false, USUAL_TTL, roundTrip)
              .measure(new Figure(FAST, "s", Goal.none()).at(roundTrip), options, tell));
    }
    if (options.wants(WITHOUT_TTL)) {
      results.add(
          new Sides(false, Duration.ZERO, roundTrip)
              .measure(new Figure(WITHOUT_TTL, "s", Goal.none()).at(roundTrip), options, tell));
    }
    return results;
  }

  /** The SDK and the script, on labs whose records have one TTL. Both wait until it has passed. */
  private static final class Sides {
    private final boolean realPace;
    private final Duration ttl;
    private final Duration roundTrip;
    private final PhaseTable ourPhases = new PhaseTable("the SDK");
    private final PhaseTable theirPhases = new PhaseTable("the script");
    private final List<Double> untilApi = new ArrayList<>();
    private final List<Double> scriptUntilApi = new ArrayList<>();
    private final List<Double> untilRelease = new ArrayList<>();
    private List<String> traffic = List.of();

    Sides(boolean realPace, Duration ttl, Duration roundTrip) {
      this.realPace = realPace;
      this.roundTrip = roundTrip;
      this.ttl = ttl;
    }

    Measurement measure(Figure figure, BenchOptions options, Consumer<String> tell)
        throws Exception {
      Duel duel = new Duel(figure, options.rounds(), tell);
      Measurement both = duel.between(this::ours, this::byHand);
      ourPhases.lines().forEach(tell);
      theirPhases.lines().forEach(tell);
      if (options.traffic()) {
        traffic.forEach(tell);
      }
      return both;
    }

    private double ours() throws Exception {
      try (RecoverStage stage = RecoverStage.open(realPace, ttl, roundTrip)) {
        RecoverStage.Ran ran = stage.recoveredBy(RecoverProgram.plan(stage));
        untilApi.add(ran.untilApi());

        List<Phase> phases = Phase.ofReport(stage.report(), ran.start());
        ourPhases.addRound(phases);
        untilRelease.add(Phase.between(phases, RecoveryPart.RESTORE.title(), Plans.RELEASE));
        traffic = stage.traffic().lines(phases, ran.start());
        return ran.seconds();
      }
    }

    private double byHand() throws Exception {
      try (RecoverStage stage = RecoverStage.open(realPace, ttl, roundTrip)) {
        RecoverStage.Ran ran = stage.recoveredBy(List.of("bash", script().toString()));
        scriptUntilApi.add(ran.untilApi());
        theirPhases.addRound(Phase.ofScript(ran.printed(), ran.start()));
        return ran.seconds();
      }
    }
  }

  private static Path script() {
    Path script = RecoverProgram.ROOT.resolve("dev/recovery-bench/src/main/sh/recover-by-hand.sh");
    if (!Files.exists(script)) {
      throw new PartMissingException(script + " is not there");
    }
    return script;
  }
}
