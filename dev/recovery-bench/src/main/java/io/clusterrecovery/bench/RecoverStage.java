package io.clusterrecovery.bench;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.CloudChecks;
import io.clusterrecovery.drill.DrillLab;
import io.clusterrecovery.drill.DrillOptions;
import io.clusterrecovery.drill.LabCloud;
import io.clusterrecovery.drill.LabTools;
import io.clusterrecovery.drill.MemberChecks;
import io.clusterrecovery.drill.NodeChecks;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A fresh lab of three whose two lost masters are gone and whose two new ones are there. */
final class RecoverStage implements AutoCloseable {
  private static final int OBJECTS = 300;
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final String SITE =
      """
      platform: systemd
      masters:
        master-0: {address: %2$s, ssh: master-0, dns: etcd-0, peerUrl: 'https://etcd-0.%1$s:2380'}
        master-1: {address: %3$s, ssh: master-1, dns: etcd-1, peerUrl: 'https://etcd-1.%1$s:2380'}
        master-2: {address: %4$s, ssh: master-2, dns: etcd-2, peerUrl: 'https://etcd-2.%1$s:2380'}
      ssh: {config: '%5$s'}
      etcd: {ca: /etc/etcd/pki/ca.crt, certificate: /etc/etcd/pki/peer.crt, key: /etc/etcd/pki/peer.key}
      kubernetes: {kubeconfig: '%6$s'}
      systemd: {restarting: [kube-apiserver, kube-controller-manager]}
      aws: {region: us-east-1, endpoint: '%7$s', zone: %8$s, targetGroups: ['%9$s', '%10$s']}
      backups: backups
      """;

  private final DrillLab drill;
  private final Path folder;
  private final Duration ttl;
  private final Distance distance;

  /**
   * A process that has recovered the lab.
   *
   * @param start in seconds since 1970
   * @param untilApi the seconds until the API served the restored data
   */
  record Ran(double start, double untilApi, double seconds, String printed) {}

  private RecoverStage(DrillLab drill, Path folder, Duration ttl, Distance distance) {
    this.distance = distance;
    this.ttl = ttl;
    this.drill = drill;
    this.folder = folder;
  }

  /** {@return a lab whose masters' DNS records have that TTL} */
  static RecoverStage open(boolean realPace, Duration ttl, Duration roundTrip) throws IOException {
    Lab lab =
        Lab.builder()
            .hosts("master-0", "master-1", "master-2")
            .kubernetes(true)
            .etcd(LabBuilder.ETCD_VERSION)
            .aws(true)
            .awsAtRealPace(realPace)
            .start();
    try {
      try (LabCloud cloud = LabCloud.of(lab.awsEndpoint())) {
        cloud.setTtl(lab.zoneId(), ttl);
      }
      Path folder = Files.createDirectory(lab.directory().resolve("recover"));
      DrillLab drill =
          DrillLab.prepare(
              lab,
              OBJECTS,
              DrillOptions.Source.SNAPSHOT,
              () -> new LabTools(lab).saveSnapshot(folder),
              line -> {});
      drill.lose(line -> {});
      DrillLab.NEW.forEach(lab::create);

      return new RecoverStage(drill, folder, ttl, new Distance(lab, roundTrip));
    } catch (IOException | RuntimeException e) {
      lab.close();
      throw e;
    }
  }

  /** Writes the site file, and returns the arguments by which {@code recover} restores this lab. */
  List<String> writeSite() throws IOException {
    Lab lab = drill.lab();
    Path site = folder.resolve("site.yaml");
    Files.writeString(
        site,
        SITE.formatted(
            lab.zone(),
            drill.survivor().address(),
            lab.host("master-1").address(),
            lab.host("master-2").address(),
            lab.sshConfig(),
            lab.kubeconfig(drill.survivor()),
            lab.awsEndpoint(),
            lab.zoneId(),
            lab.internalTargetGroup(),
            lab.externalTargetGroup()));
    return List.of(
        site.toString(),
        "--lost=" + String.join(",", DrillLab.LOST),
        "--snapshot=" + drill.snapshot(),
        "--new=" + words(DrillLab.NEW).replace(' ', ','));
  }

  /** {@return the commands and connections of the run of {@code recover}} */
  TrafficTable traffic() throws IOException {
    return TrafficTable.read(drill.lab());
  }

  /** {@return the report of the only run of {@code recover}, as JSON} */
  String report() throws IOException {
    try (Stream<Path> runs = Files.list(folder.resolve("cluster-recovery/runs"))) {
      return Files.readString(runs.findFirst().orElseThrow().resolve("report.json"));
    }
  }

  /**
   * Runs a process that is told of the lab by its environment; the lab is a healthy one afterwards.
   */
  Ran recoveredBy(List<String> command) throws IOException, InterruptedException {
    Ran ran = run(command);
    requireRecovered();
    return ran;
  }

  private Ran run(List<String> command) throws IOException, InterruptedException {
    Path output = folder.resolve("output");
    ProcessBuilder process =
        new ProcessBuilder(distance.wrap(command))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    process.environment().putAll(variables());
    process.environment().putAll(TrafficTable.variables(drill.lab()));
    process
        .environment()
        .merge("PATH", drill.lab().bin().toString(), (old, bin) -> bin + ":" + old);
    RestoredApi api = new RestoredApi(drill);
    QuietMachine.await(0.6);
    double startedAt = System.currentTimeMillis() / 1e3;
    long start = System.nanoTime();
    Process started = process.start();
    try {
      api.await(started);
      double untilApi = (System.nanoTime() - start) / 1e9;
      boolean well =
          started.isAlive()
              && started.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)
              && started.exitValue() == 0;
      if (!well) {
        throw new IllegalStateException(
            "%s %s:\n%s"
                .formatted(
                    command.get(0),
                    started.isAlive()
                        ? "did not end within " + LIMIT
                        : "ended with " + started.exitValue(),
                    Files.readString(output)));
      }
      return new Ran(
          startedAt, untilApi, (System.nanoTime() - start) / 1e9, Files.readString(output));
    } finally {
      started.descendants().forEach(ProcessHandle::destroyForcibly);
      started.destroyForcibly();
    }
  }

  Map<String, String> variables() {
    Lab lab = drill.lab();
    Map<String, String> all = new LinkedHashMap<>();
    all.put("ETCDCTL_API", "3");
    all.put("ETCDCTL_ENDPOINTS", lab.etcd().endpoint(drill.survivor()).toString());
    all.put("ETCDCTL_CACERT", lab.etcd().ca().toString());
    all.put("ETCDCTL_CERT", lab.etcd().cert().toString());
    all.put("ETCDCTL_KEY", lab.etcd().key().toString());
    all.put("KUBECONFIG", lab.kubeconfig(drill.survivor()).toString());
    all.put("LAB_SSH_CONFIG", lab.sshConfig().toString());
    all.put("AWS_ACCESS_KEY_ID", "lab");
    all.put("AWS_SECRET_ACCESS_KEY", "lab");
    all.put("XDG_STATE_HOME", folder.toString());
    all.put("AWS_ENDPOINT_URL", lab.awsEndpoint().toString());
    all.put("LAB_ZONE", lab.zone());
    all.put("LAB_ZONE_ID", lab.zoneId());
    all.put("LAB_DNS_TTL", String.valueOf(ttl.toSeconds()));
    all.put("LAB_TG_INTERNAL_ARN", lab.internalTargetGroup());
    all.put("LAB_TG_EXTERNAL_ARN", lab.externalTargetGroup());
    all.put("LAB_SNAPSHOT", drill.snapshot().toString());
    all.put("LAB_BACKUPS", folder.resolve("backups").toString());
    all.put("LAB_SURVIVOR", words(List.of(DrillLab.SURVIVOR)));
    all.put("LAB_LOST", words(DrillLab.LOST));
    all.put("LAB_NEW", words(DrillLab.NEW));
    return all;
  }

  private String words(List<String> names) {
    return names.stream()
        .map(name -> name + "=" + drill.lab().host(name).address())
        .collect(Collectors.joining(" "));
  }

  /** Both sides must come to the same. */
  private void requireRecovered() {
    LabTools tools = new LabTools(drill.lab());
    List<Check> checks =
        new ArrayList<>(new MemberChecks(drill, UnaryOperator.identity(), tools).all());
    checks.add(new NodeChecks(drill, tools).ready(List.of()));
    CloudChecks cloud = new CloudChecks(drill);
    checks.add(cloud.names());
    checks.addAll(cloud.targets());
    List<Check> failed = checks.stream().filter(check -> !check.ok()).toList();
    if (!failed.isEmpty()) {
      throw new IllegalStateException("not recovered: " + failed);
    }
  }

  @Override
  public void close() {
    try {
      distance.close();
    } finally {
      drill.lab().close();
    }
  }
}
