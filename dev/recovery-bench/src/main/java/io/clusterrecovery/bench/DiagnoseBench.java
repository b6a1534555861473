package io.clusterrecovery.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.drill.Tool;
import io.clusterrecovery.testkit.Fault;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * {@code recover diagnose HOST} and {@code recover check HOST} from start to end, on three hosts
 * with etcd under systemd.
 */
final class DiagnoseBench implements Benchmark {
  private static final Figure HEALTHY = new Figure("diagnosis of a healthy etcd", "s", Goal.none());
  private static final Figure HANGING =
      new Figure("diagnosis with a hanging command", "s", Goal.most(30));
  private static final Figure SILENT =
      new Figure("diagnosis with two silent hosts", "s", Goal.most(10));

  private static final Figure CHECK =
      new Figure("check of three masters, against their diagnosis", "s", Goal.share(3));

  /** Comes before the real one in the path, and hangs as that does on a dead mount. */
  private static final String DF = "/usr/local/bin/df";

  private static final String FIRST_WRITE =
      "cd /etc/etcd/pki && etcdctl --cacert ca.crt --cert peer.crt --key peer.key --endpoints https://127.0.0.1:2379 put first yes";

  @Override
  public List<Measurement> run(BenchOptions options, Consumer<String> tell) throws Exception {
    List<Measurement> measured = new ArrayList<>();
    try (Lab lab = Lab.builder().hosts("a", "b", "c").etcd(LabBuilder.ETCD_VERSION).start()) {
      // Data that has never had a write counts as lost.
      lab.host("a").script(FIRST_WRITE).orThrow();
      if (options.wants(HEALTHY.name())) {
        measured.add(measure(lab, HEALTHY, "HEALTHY", options, tell));
      }
      if (options.wants(CHECK.name())) {
        try (Distance distance = new Distance(lab, options.roundTrip())) {
          measured.add(
              new Duel(CHECK.at(options.roundTrip(), CHECK.goal()), options.rounds(), tell)
                  .between(
                      recover("check", lab, distance, "\"ready\" : true"),
                      recover("diagnose", lab, distance, "HEALTHY")));
        }
      }
      if (options.wants(HANGING.name())) {
        lab.host("b").write(DF, "#!/bin/sh\nexec sleep 600\n".getBytes(UTF_8), "755");
        measured.add(measure(lab, HANGING, "A command hangs", options, tell));
        lab.host("b").run("rm", DF).orThrow();
      }
      if (options.wants(SILENT.name())) {
        lab.host("b").inject(Fault.NETWORK_CUT);
        lab.host("c").inject(Fault.NETWORK_CUT);
        measured.add(measure(lab, SILENT, "QUORUM_LOST", options, tell));
      }
    }
    return measured;
  }

  private static Measurement measure(
      Lab lab, Figure figure, String expected, BenchOptions options, Consumer<String> tell)
      throws Exception {
    try (Distance distance = new Distance(lab, options.roundTrip())) {
      Measurement measured =
          new Duel(figure.at(options.roundTrip()), options.rounds(), tell)
              .alone(recover("diagnose", lab, distance, expected));
      if (options.traffic()) {
        TrafficTable.read(lab).lines().forEach(tell);
      }
      return measured;
    }
  }

  /** A round counts only if the answer is right. Its exit status 1 is no failure. */
  private static Timed recover(String verb, Lab lab, Distance distance, String expected) {
    List<String> command =
        distance.wrap(
            List.of(
                "/bin/sh",
                "-c",
                "\"$0\" $2 a --json --ssh-config \"$1\" || [ $? = 1 ]",
                RecoverProgram.PROGRAM.toString(),
                lab.sshConfig().toString(),
                verb));
    Tool tool = new Tool(Path.of(command.get(0)), TrafficTable.variables(lab));
    return Timed.seconds(() -> {
      String printed = tool.run(command.stream().skip(1).toArray(String[]::new));
      if (!printed.contains(expected)) {
        throw new IllegalStateException("the output lacks '%s': %s".formatted(expected, printed));
      }
    });
  }
}
