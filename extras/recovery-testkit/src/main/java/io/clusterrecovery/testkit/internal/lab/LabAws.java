package io.clusterrecovery.testkit.internal.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.testkit.AwsSimulatorMain;
import io.clusterrecovery.testkit.LabException;
import io.clusterrecovery.testkit.internal.aws.AwsCallLog;
import io.clusterrecovery.testkit.internal.machine.Await;
import io.clusterrecovery.testkit.internal.machine.Container;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import io.clusterrecovery.testkit.internal.machine.ProcessId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The simulated AWS of a lab: a process of its own that outlives this JVM. */
public final class LabAws {
  private static final int PORT = 4566;
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /**
   * Chosen within the known ranges, and not measured: up to 60 s by the API reference of
   * ChangeResourceRecordSets, and minutes by kubernetes-sigs/aws-load-balancer-controller#1786.
   */
  private static final List<String> REAL_PACE =
      List.of("--sync-delay-ms", "45000", "--first-check-ms", "180000");

  private final LabFrame frame;

  LabAws(LabFrame frame) {
    this.frame = frame;
  }

  static Path pidFile(Path lab) {
    return lab.resolve("aws.pid");
  }

  void launch(Map<String, String> records, List<String> targets, boolean realPace) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> argv = new ArrayList<>(List.of("setsid", java, "-Xmx128m", "-XX:+UseSerialGC"));
    argv.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
    argv.add(AwsSimulatorMain.class.getName());
    argv.addAll(List.of("--dir", frame.services().toString()));
    argv.addAll(List.of("--listen", frame.network().gateway() + ":" + PORT));
    argv.addAll(List.of("--moto-python", LabPaths.moto().resolve("bin").toString()));
    argv.addAll(List.of("--zone", EtcdSeed.ZONE));
    argv.addAll(realPace ? REAL_PACE : List.of());
    records.forEach((name, ip) -> argv.addAll(List.of("--record", name + "=" + ip)));
    targets.forEach(ip -> argv.addAll(List.of("--target", ip)));
    Path pidFile = pidFile(frame.directory());
    Container.launch(frame.cgroups().folders("aws"), pidFile, log(), argv);
  }

  void awaitReady() {
    Path pidFile = pidFile(frame.directory());
    Await.until(
        "the simulated AWS is up (its log is " + log() + ")",
        LIMIT,
        () -> {
          if (ProcessId.recorded(pidFile).filter(each -> !each.isAlive()).isPresent()) {
            throw new LabException("the simulated AWS ended; its log is " + log());
          }
          return made().isPresent();
        });
  }

  public URI endpoint() {
    return URI.create(fact("endpoint"));
  }

  public String fact(String name) {
    return made()
        .map(facts -> facts.path(name).asText())
        .orElseThrow(() -> new IllegalStateException("this lab has no simulated AWS"));
  }

  public List<String> changes() {
    return AwsCallLog.in(frame.services()).changes();
  }

  private Optional<JsonNode> made() {
    Path file = frame.services().resolve("aws.json");
    try {
      return Files.exists(file)
          ? Optional.of(new ObjectMapper().readTree(file.toFile()))
          : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path log() {
    return frame.directory().resolve("aws.log");
  }
}
