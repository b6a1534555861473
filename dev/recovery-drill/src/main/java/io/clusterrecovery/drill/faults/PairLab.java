package io.clusterrecovery.drill.faults;

import static io.clusterrecovery.drill.faults.PairFault.BOTH;
import static io.clusterrecovery.drill.faults.PairFault.FIRST;
import static io.clusterrecovery.drill.faults.PairFault.SECOND;
import static io.clusterrecovery.drill.faults.PairFault.otherThan;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.drill.faults.PairFault.Action;
import io.clusterrecovery.drill.faults.PairFault.Run;
import io.clusterrecovery.drill.faults.PairFault.Write;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.Ran;
import io.clusterrecovery.testkit.internal.machine.Await;
import io.clusterrecovery.testkit.internal.machine.Parallel;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Two masters with static pods and encrypted Secrets. Each fault starts from saved disks. */
final class PairLab implements FaultLab<PairFault> {
  static final String ENCRYPTION_FILE = "/etc/kubernetes/pki/at-rest.yaml";
  static final String ENCRYPTION =
      """
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc:
            keys:
            - name: first
              secret: KEY
        - identity: {}
      """;

  private static final String SCRIPT = HostScripts.load(PairLab.class, "pair.sh");
  private static final List<String> ELECTED =
      List.of(Component.CONTROLLER_MANAGER.program(), Component.SCHEDULER.program());
  private static final Duration SET_UP_LIMIT = Duration.ofMinutes(3);
  private static final Duration SHORTEST_START_LIMIT = Duration.ofSeconds(24);

  /** The lease of a leader that a procedure has killed lasts 15 s. */
  private static final Duration ELECTION = Duration.ofSeconds(20);

  private final Lab lab;
  private final RecoverCommand recover;

  private final WorkProbe probe;
  private final List<PairFault> catalog = new ArrayList<>(Procedure.deriveAll());
  private final Duration startLimit;
  private Instant started = Instant.now();

  /**
   * Saves the disks, proves that the masters work when started from them, and writes a site file.
   */
  PairLab(Lab lab, RecoverCommand recover) throws IOException {
    this.lab = lab;
    this.recover = recover;
    Curl first = new Curl(lab.host(FIRST), lab.kubeconfig(lab.host(FIRST)));
    Curl second = new Curl(lab.host(SECOND), lab.kubeconfig(lab.host(SECOND)));

    saveDisks(first);
    List<Installation> onFirst = Installation.readFrom(lab.host(FIRST));
    List<Installation> onSecond = Installation.readFrom(lab.host(SECOND));
    catalog.addAll(OtherValues.derive(host -> host.equals(FIRST) ? onFirst : onSecond));
    this.probe =
        new WorkProbe(new TreeMap<>(Map.of(FIRST, first, SECOND, second)), sandboxImage(onFirst));
    this.startLimit = Collections.max(List.of(SHORTEST_START_LIMIT, timeHealthyStart()));
    Screen init =
        recover.run("init", FIRST, "-o", siteFile(), "--ssh-config", lab.sshConfig().toString());
    if (init.status() != 0) {
      throw new IllegalStateException("recover init has failed: " + init.text());
    }
  }

  @Override
  public List<PairFault> catalog() {
    return catalog;
  }

  @Override
  public void inject(PairFault fault, StringBuilder details) {
    runOnBoth("reset");
    probe.reset();
    for (Action action : fault.actions()) {
      if (action instanceof Write write) {
        lab.host(write.host()).write(write.path(), write.text().getBytes(UTF_8), "0600");
      } else if (action instanceof Run run) {
        perform(run).forEach(details::append);
      }
    }
    started = Instant.now();
  }

  @Override
  public void undo(PairFault fault, boolean harmful) {
    runOnBoth("stop");
  }

  @Override
  public Optional<String> awaitOutcome(PairFault fault) {
    return awaitWork(failure ->
        switch (failure.stage()) {
          case API -> hasPassed(startLimit);
          case DEPLOYMENT -> hasPassed(startLimit.plus(ELECTION));
          case EXCHANGE -> true;
        });
  }

  @Override
  public Optional<Instant> overdueAt() {
    return probe.findUnservedSince().map(since -> since.plus(OVERDUE));
  }

  @Override
  public boolean hasPassed(Duration time) {
    return Instant.now().isAfter(started.plus(time));
  }

  @Override
  public Screen diagnose() {
    return recover.run("diagnose", siteFile(), "--ssh-config", lab.sshConfig().toString());
  }

  @Override
  public Verdict judge(PairFault fault, Screen screen, boolean works) {
    return screen.judge(fault, readCopies(), works);
  }

  @Override
  public List<String> lacks(PairFault fault, Screen screen) {
    return screen.lacks(fault);
  }

  private DataCopies readCopies() {
    Map<String, Set<String>> objects = new TreeMap<>();
    for (String host : BOTH) {
      objects.put(
          host,
          run(host, "find-in-data " + WorkProbe.SECRET_NAMES)
              .orThrow()
              .lines()
              .collect(Collectors.toSet()));
    }
    return new DataCopies(objects);
  }

  /** Neither the disks nor the snapshots have a leader's lease, so no start waits for its end. */
  private void saveDisks(Curl api) {
    byte[] key = new byte[32];
    new SecureRandom().nextBytes(key);
    byte[] encryption =
        ENCRYPTION.replace("KEY", Base64.getEncoder().encodeToString(key)).getBytes(UTF_8);
    BOTH.forEach(host -> lab.host(host).write(ENCRYPTION_FILE, encryption, "0600"));
    String elected = String.join(" ", ELECTED);
    runOnBoth("stop", "encrypt " + ENCRYPTION_FILE, "stop-pods " + elected, "start", "await-api");
    for (String lease : ELECTED) {
      Await.until(
          "the deletion of a lease",
          SET_UP_LIMIT,
          () -> api.delete("/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/" + lease));
    }
    saveSnapshot(api, WorkProbe.OLD, "older");
    saveSnapshot(api, "recent", "newer");
    // A restored etcd must not catch up with the old revision while it is judged.
    runOnBoth("pass-revisions 750", "stop", "start-pods " + elected, "save");
  }

  /** Both masters get the same file, which has one more Secret than the last. */
  private void saveSnapshot(Curl api, String secret, String name) {
    Await.until("a new Secret", SET_UP_LIMIT, () -> WorkProbe.createSecret(api, secret));
    String file = "/root/drill/" + name + ".db";
    run(FIRST, "snapshot " + name).orThrow();
    lab.host(SECOND)
        .write(
            file,
            Base64.getDecoder().decode(lab.host(FIRST).run("base64", "-w0", file).orThrow()),
            "0600");
  }

  /** {@return the time until all work is done} The API servers need much less than that. */
  private Duration timeHealthyStart() {
    runOnBoth("reset", "start");
    started = Instant.now();
    Optional<String> failure = awaitWork(any -> hasPassed(SET_UP_LIMIT));
    if (failure.isPresent()) {
      throw new IllegalStateException("after a start without a fault, " + failure.get());
    }
    if (readCopies().objects().containsValue(Set.of())) {
      throw new IllegalStateException("the judge does not find its Secrets in etcd's database");
    }
    return Duration.between(started, Instant.now());
  }

  private Optional<String> awaitWork(Predicate<WorkProbe.Failure> giveUp) {
    return Waits.awaitSuccess("two working masters", probe::findFailure, giveUp)
        .map(WorkProbe.Failure::text);
  }

  private static String sandboxImage(List<Installation> master) {
    return master.stream()
        .flatMap(each -> each.settings().stream())
        .filter(setting -> setting.name().equals("sandbox_image"))
        .findFirst()
        .orElseThrow()
        .value();
  }

  private String siteFile() {
    return lab.directory().resolve("site.yaml").toString();
  }

  private void runOnBoth(String... lines) {
    Stream.of(lines).forEach(line -> perform(new Run(BOTH, line)));
  }

  /** {@return a line for each host on which a step that may fail has failed} */
  private List<String> perform(Run step) {
    List<String> failures = new CopyOnWriteArrayList<>();
    Parallel.all(
        step.hosts().stream()
            .<Runnable>map(host ->
                () -> {
                  Ran ran = run(host, step.line());
                  if (!ran.ok()) {
                    failures.add(
                        "'%s' has failed on %s: %s\n"
                            .formatted(step.line(), host, ran.out().strip()));
                  }
                })
            .toList());
    if (!failures.isEmpty() && !step.mayFail()) {
      throw new IllegalStateException(String.join("", failures).strip());
    }
    return failures;
  }

  private Ran run(String name, String line) {
    LabHost host = lab.host(name);
    LabHost other = lab.host(otherThan(name));
    List<String> words =
        new ArrayList<>(List.of(name, host.address(), other.name(), other.address()));
    words.addAll(List.of(line.split(" ", -1)));
    return host.run(HostScripts.sh(SCRIPT, words).arguments().toArray(String[]::new));
  }
}
