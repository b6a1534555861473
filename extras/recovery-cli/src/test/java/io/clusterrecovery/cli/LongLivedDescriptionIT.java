package io.clusterrecovery.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterrecovery.Code;
import io.clusterrecovery.Link;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdBackup;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterOperations;
import io.clusterrecovery.site.ClusterReader;
import io.clusterrecovery.testkit.Fault;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabExtension;
import io.clusterrecovery.testkit.LabHost;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service keeps one description open. */
// Takes about 200 s: 200 calls to a master with Kubernetes, on each transport.
@Tag("long")
class LongLivedDescriptionIT {
  @RegisterExtension
  static final LabExtension LAB =
      LabExtension.of(Lab.builder().hosts("m0").kubernetes(true).aws(true));

  private static final int CALLS = 200;
  private static final int AT_A_TIME = 4;

  /** Above the usage before the first call. */
  private static final Usage BOUND = new Usage(90, 150, 20, 25);

  /**
   * Threads that the JDK and the clients start once in a process, or end by themselves when idle.
   */
  private static final Pattern SHARED =
      Pattern.compile(
          "(process reaper|ForkJoinPool|CompletableFutureDelayScheduler|OkHttp TaskRunner|Okio Watchdog|grpc-default-executor|Keep-Alive-Timer).*");

  @TempDir Path folder;

  private record Usage(long threads, long descriptors, long logins, long processes) {
    static Usage of(LabHost host) {
      return new Usage(
          threadNames().size(),
          requireNonNull(new File("/proc/self/fd").list()).length,
          host.script("ss -Htn state established '( sport = :22 )'").orThrow().lines().count(),
          ProcessHandle.current()
              .descendants()
              .filter(one -> one.info().command().orElse("").endsWith("/ssh"))
              .count());
    }

    Usage minus(Usage other) {
      return new Usage(
          threads - other.threads,
          descriptors - other.descriptors,
          logins - other.logins,
          processes - other.processes);
    }

    boolean isWithin(Usage most) {
      return threads <= most.threads
          && descriptors <= most.descriptors
          && logins <= most.logins
          && processes <= most.processes;
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void calls_manyAndMixedWhileSshdRestarts_stayWithinABoundAndLeaveNothing(
      boolean systemSsh, Lab lab) throws Exception {
    LabHost host = lab.host("m0");
    Path site = writeSite(lab, systemSsh);
    ClusterReader reader = ClusterDescription.reader().sshConfig(lab.sshConfig());
    // The first calls open jars, which stay open.
    try (ClusterDescription first = reader.read(site)) {
      calls(first, lab).forEach(Runnable::run);
    }
    Usage before = Usage.of(host);
    ExecutorService threads = Executors.newFixedThreadPool(AT_A_TIME);
    try (ClusterDescription cluster = reader.read(site)) {
      List<Runnable> calls = calls(cluster, lab);
      for (int done = 0; done < CALLS; done += calls.size()) {
        List<Future<?>> round = new ArrayList<>();
        calls.forEach(call -> round.add(threads.submit(call)));
        boolean restarting = done == CALLS / 2;
        if (restarting) {
          round.get(1).get(5, TimeUnit.MINUTES);
          round.get(0).cancel(true);
          host.inject(Fault.CONNECTIONS_CUT).close();
          host.inject(Fault.SSHD_STOPPED).close();
        }
        for (Future<?> call : round) {
          Throwable failure = catchThrowable(() -> call.get(5, TimeUnit.MINUTES));
          if (!restarting) {
            assertThat(failure).doesNotThrowAnyException();
          }
        }

        assertThat(Usage.of(host).minus(before))
            .as("%s", threadNames())
            .matches(used -> used.isWithin(BOUND));
      }
    } finally {
      threads.shutdownNow();
    }
    RunContext.standalone()
        .await(
            Wait.named("nothing is left", Duration.ofSeconds(30)),
            () -> {
              Usage now = Usage.of(host);
              return now.isWithin(before) && now.logins() == 0
                  ? Poll.done(true)
                  : Poll.notYet(now.minus(before) + " " + threadNames());
            });
  }

  private List<Runnable> calls(ClusterDescription cluster, Lab lab) {
    ClusterOperations operations = ClusterOperations.of(cluster);
    String address = lab.host("m0").address();
    List<Runnable> calls = new ArrayList<>();
    calls.add(() -> assertThat(operations.check().masters()).containsExactly("m0"));
    calls.add(() ->
        assertThat(operations.restorer().fromOwnData().build().plan().refusals())
            .extracting(Refusal::code)
            .contains(Code.QUORUM_IS_THERE));
    calls.add(() ->
        assertThat(operations.diagnose().links())
            .anyMatch(link -> link.part() == Link.Part.API_SERVER && link.isProven()));
    calls.add(() ->
        assertThat(EtcdBackup.of(cluster.etcd("m0"), folder).keep().contents().revision())
            .isPositive());
    for (int i = 0; i < 4; i++) {
      calls.add(() ->
          assertThat(
                  operations
                      .approver()
                      .expectNode("m9", "10.9.9.9")
                      .createdAfter(Instant.now())
                      .build()
                      .plan()
                      .refusals())
              .isEmpty());
      calls.add(() ->
          assertThat(operations.dns().record("soak", address).build().plan().refusals()).isEmpty());
      calls.add(() ->
          assertThat(operations.balancer().targets(address).build().plan().refusals()).isEmpty());
      calls.add(() ->
          assertThatCode(
                  () -> new CoreV1Api(operations.kubernetes()).readNamespace("default").execute())
              .doesNotThrowAnyException());
    }
    return calls;
  }

  private Path writeSite(Lab lab, boolean systemSsh) throws IOException {
    System.setProperty("aws.accessKeyId", "lab");
    System.setProperty("aws.secretAccessKey", "lab");
    return Files.writeString(
        folder.resolve("site.yaml"),
"""
platform: systemd
ssh: {system: %s}
masters: {m0: {address: %s, ssh: m0}}
aws: {endpoint: '%s', region: us-east-1, zone: %s, targetGroups: ['%s']}
"""
            .formatted(
                systemSsh,
                lab.host("m0").address(),
                lab.awsEndpoint(),
                lab.zoneId(),
                lab.internalTargetGroup()));
  }

  private static List<String> threadNames() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(SHARED.asMatchPredicate().negate())
        .sorted()
        .toList();
  }
}
