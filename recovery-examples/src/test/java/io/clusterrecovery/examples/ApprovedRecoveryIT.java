package io.clusterrecovery.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Master;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.Wait;
import io.clusterrecovery.aws.AwsClients;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.examples.ApprovedRecovery.Clients;
import io.clusterrecovery.examples.ApprovedRecovery.Outage;
import io.clusterrecovery.k8s.KubeAccess;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.internal.machine.ChildJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The service program plans, runs and resumes in three processes, of which the second is killed.
 */
// Takes about 150 s: a lab with Kubernetes, which loses two masters.
@Tag("long")
@Tag("heavy")
class ApprovedRecoveryIT {
  private static final String PKI = "/etc/etcd/pki/";

  @TempDir Path folder;

  @Test
  void resume_killedDuringTheGrowth_finishesTheApprovedPlan() throws Exception {
    try (Lab lab =
        Lab.builder()
            .hosts("master-0", "master-1", "master-2")
            .etcd(LabBuilder.ETCD_VERSION)
            .kubernetes(true)
            .start()) {
      EtcdCluster etcd =
          EtcdCluster.at(lab.etcd().endpoint(lab.host("master-0")))
              .tls(lab.etcd().ca(), lab.etcd().cert(), lab.etcd().key())
              .build();
      Snapshot.save(etcd, folder.resolve("snapshot.db"));
      List.of("master-1", "master-2").forEach(name -> lab.host(name).powerOff());
      lab.create("master-3");
      Files.copy(lab.kubeconfig(lab.host("master-0")), folder.resolve("admin.conf"));

      String fingerprint = finish(start(lab, "plan"));
      Process run = start(lab, fingerprint);
      try {
        RunContext.standalone()
            .await(
                Wait.named("the growth has begun a change", Duration.ofMinutes(10))
                    .every(Duration.ofMillis(50)),
                () -> !run.isAlive() || isGrowing() ? Poll.done(true) : Poll.notYet("not yet"));
        assertThat(run.isAlive()).as(screen()).isTrue();
      } finally {
        run.destroyForcibly().waitFor();
      }

      assertThat(finish(start(lab, "resume"))).as(screen()).isEqualTo("DONE");
      assertThat(EtcdMember.listedBy(etcd))
          .allMatch(EtcdMember::votes)
          .extracting(EtcdMember::name)
          .containsExactlyInAnyOrder("master-0", "master-3");
    }
  }

  private boolean isGrowing() {
    return read("journal").lines().anyMatch(line -> line.matches("(?i).*intent.*learner.*"));
  }

  private String screen() {
    return read("screen") + read("journal");
  }

  private String read(String name) {
    try {
      Path file = folder.resolve(name);
      return Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Process start(Lab lab, String what) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-XX:TieredStopAtLevel=1",
                Service.class.getName(),
                what,
                folder.toString(),
                lab.sshConfig().toString(),
                lab.awsEndpoint().toString(),
                lab.zone(),
                lab.zoneId(),
                lab.internalTargetGroup()));
    IntStream.range(0, 4).forEach(n -> arguments.add(lab.host("master-" + n).address()));
    ProcessBuilder java = ChildJvm.of(arguments.toArray(String[]::new));
    java.environment().putAll(Map.of("AWS_ACCESS_KEY_ID", "lab", "AWS_SECRET_ACCESS_KEY", "lab"));
    return java.redirectErrorStream(true).redirectOutput(folder.resolve("screen").toFile()).start();
  }

  /** {@return the last line of the screen} */
  private String finish(Process process) throws InterruptedException {
    try {
      assertThat(process.waitFor(10, TimeUnit.MINUTES) && process.exitValue() == 0)
          .as(screen())
          .isTrue();
      return read("screen").lines().reduce("", (earlier, later) -> later);
    } finally {
      process.destroyForcibly();
    }
  }

  /** One call of the service, with real clients. */
  static final class Service {
    private Service() {}

    public static void main(String[] arguments) {
      Path folder = Path.of(arguments[1]);
      AwsClients aws =
          AwsClients.fromEnvironment()
              .region("us-east-1")
              .endpoint(URI.create(arguments[3]))
              .build();
      List<Master> masters =
          IntStream.range(0, 4).mapToObj(n -> new Master("master-" + n, arguments[7 + n])).toList();
      Function<String, RemoteHost> hosts =
          name -> SshHost.fromConfig(name, Path.of(arguments[2])).build();
      SystemdEtcd unit = SystemdEtcd.unit("etcd");
      ApprovedRecovery service =
          new ApprovedRecovery(
              new Clients(
                  hosts,
                  EtcdCluster.at("https://" + masters.get(0).address() + ":2379")
                      .tlsFrom(
                          hosts.apply("master-0"),
                          PKI + "ca.crt",
                          PKI + "peer.crt",
                          PKI + "peer.key")
                      .build(),
                  unit.restarting("kube-apiserver", "kube-controller-manager"),
                  unit,
                  KubeAccess.kubeconfig(folder.resolve("admin.conf")).client(),
                  aws.route53(),
                  aws.loadBalancing(),
                  Clock.system()),
              new Outage(
                  masters.get(0),
                  URI.create("https://etcd-0." + arguments[4] + ":2380"),
                  masters.get(1),
                  masters.get(2),
                  masters.get(3),
                  URI.create("https://etcd-1." + arguments[4] + ":2380"),
                  arguments[5],
                  arguments[6],
                  folder.resolve("snapshot.db")),
              folder);
      switch (arguments[0]) {
        case "plan" -> {
          RunbookPlan plan = service.plan();
          assertThat(plan.refusals()).isEmpty();
          System.out.println(plan.fingerprint());
        }
        case "resume" -> System.out.println(service.resume());
        default -> System.out.println(service.run(arguments[0]));
      }
      System.exit(0);
    }
  }
}
