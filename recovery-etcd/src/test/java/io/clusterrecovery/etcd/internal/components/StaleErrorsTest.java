package io.clusterrecovery.etcd.internal.components;

import static io.clusterrecovery.etcd.internal.components.PrintedMaster.journal;
import static io.clusterrecovery.etcd.internal.components.PrintedMaster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Link;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Link.State;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The errors that each boot leaves in the logs change no verdict. */
class StaleErrorsTest {
  private static final String ERROR = "E0101 00:00:00.1 1 a.go:1] ";
  private static final String API = "kube-apiserver";
  private static final String SCHEDULER = "kube-scheduler";
  private static final int BOOT = 280;
  private static final int ROUNDS = 8;

  private static final List<String> OF_A_BOOT =
      List.of(
          "failed to list *v1.Node: dial tcp 10.0.0.1:6443: connect: connection refused",
          "Failed to ensure lease exists: dial tcp 10.0.0.1:6443: i/o timeout",
          "error retrieving resource lock: context deadline exceeded",
          "unable to write event: net/http: TLS handshake timeout",
          "failed to list *v1.Pod: pods is forbidden: User \"system:kube-scheduler\" cannot list",
          "Failed to watch: the server is currently unable to handle the request");

  static Stream<Named<Consumer<PrintedMaster>>> outages() {
    return Stream.of(
        Named.of("none", _ -> {}),
        Named.of("a silent kubelet", master -> master.proof(Part.NODE, State.NOT_READY)),
        Named.of(
            "no network plugin",
            master ->
                master.proofs.put(
                    Part.NODE,
                    Link.of("m0", Part.NODE, State.NOT_READY, "no plugin")
                        .withCure("Put it back."))),
        Named.of("a deleted Node", master -> failNode(master, "node not found")),
        Named.of("a rejected kubelet", master -> failNode(master, "Unauthorized")),
        Named.of(
            "a file of the kubelet", master -> failNode(master, "open /etc/a: permission denied")),
        Named.of(
            "an endpoint that is gone",
            master -> failNode(master, "dial tcp 10.0.0.99:8443: connect: no route to host")),
        Named.of(
            "an unknown name",
            master -> failNode(master, "lookup api.test on 10.0.0.2:53: no such host")),
        Named.of(
            "a scheduler without its lease",
            master -> {
              master.proof(Part.SCHEDULER, State.NOT_READY);
              master.runs.put(SCHEDULER, run(SCHEDULER, 0, 5, "", ERROR + "no lock"));
            }),
        Named.of(
            "an unknown flag",
            master -> {
              master.proof(Part.SCHEDULER, State.NOT_READY);
              master.ages.remove(SCHEDULER);
              master.runs.put(
                  SCHEDULER,
                  run(
                      SCHEDULER,
                      4,
                      20,
                      "FinishedAt:9 ExitCode:1",
                      "Error: unknown flag: --data-dir"));
            }),
        Named.of(
            "a missing key",
            master -> {
              master.proof(Part.API_SERVER, State.NOT_READY);
              master.runs.put(
                  API,
                  run(API, 0, 2, "", ERROR + "identity transformer tried to read encrypted data"));
            }));
  }

  @ParameterizedTest
  @MethodSource("outages")
  void walk_withTheErrorsOfABoot_isTheSame(Consumer<PrintedMaster> outage) {
    List<String> clean = advice(booted(outage));

    for (int seed = 0; seed < ROUNDS; seed++) {
      PrintedMaster master = booted(outage);
      Random random = new Random(seed);
      for (int line = 1 + random.nextInt(40); line > 0; line--) {
        int age = BOOT - random.nextInt(60);
        String text = ERROR + OF_A_BOOT.get(random.nextInt(OF_A_BOOT.size()));
        master.runs.merge("kubelet", journal("log", age, text), (old, stale) -> stale + old);
        String logged =
            "log=%s stderr F %s\n".formatted(Instant.ofEpochSecond(PrintedMaster.NOW - age), text);
        Stream.of(API, SCHEDULER)
            .forEach(pod ->
                master.runs.computeIfPresent(
                    pod, (_, old) -> old.replace("\nending=", "\n" + logged + "ending=")));
      }

      assertThat(advice(master)).as("seed %s", seed).isEqualTo(clean);
    }
  }

  private static PrintedMaster booted(Consumer<PrintedMaster> outage) {
    PrintedMaster master = new PrintedMaster();
    master.ages.replaceAll((_, _) -> BOOT);
    master.ages.put("kubelet", BOOT + 5);
    master.ports.put("10.0.0.1:6443", "open");
    outage.accept(master);
    return master;
  }

  private static void failNode(PrintedMaster master, String error) {
    master.proof(Part.NODE, State.NOT_READY);
    master.runs.put("kubelet", journal("log", 5, ERROR + error));
  }

  private static List<String> advice(PrintedMaster master) {
    return master.walk().stream()
        .map(one ->
            List.of(
                    one.link(),
                    one.link().cure(),
                    one.basis(),
                    one.cure(),
                    one.command(),
                    one.recent())
                .toString())
        .toList();
  }
}
