package io.clusterrecovery.drill.outages;

import io.clusterrecovery.EventListener;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Master;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.backup.AgeKey;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.LabCloud;
import io.clusterrecovery.internal.shared.Concurrently;
import io.clusterrecovery.site.ClusterChecker;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.RecoveryReadiness;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A lab of three masters with a site file and a backup, as an operator has it on a calm day. */
final class CheckedLab {
  static final String SURVIVOR = "master-0";
  private static final List<String> LOST = List.of("master-1", "master-2");
  private static final List<String> NEW = List.of("master-3", "master-4");
  private static final String OPTIONS = " site.yaml --ssh-config ssh_config --age-key key.txt";
  private static final String OWN_FILES = "site.yaml ssh_config key.txt backups";

  private static final String FILES =
      "find /etc /home /root /opt /var/tmp /var/lib/cluster-recovery /run/systemd/system ! -type d -printf '%p %s %T@\\n' 2> /dev/null | sort";

  private final OutageLab lab;
  private final Outage.Kind kind;
  private final String backup;

  CheckedLab(OutageLab lab, Outage.Kind kind, String moreLines) throws IOException {
    this.lab = lab;
    this.kind = kind;
    Lab hosts = lab.lab();
    lab.export("AWS_EC2_METADATA_DISABLED", "true");
    Map.of("aws.accessKeyId", "lab", "aws.secretAccessKey", "lab", "aws.disableEc2Metadata", "true")
        .forEach(System::setProperty);
    try (LabCloud cloud = LabCloud.of(hosts.awsEndpoint())) {
      cloud.setTtl(hosts.zoneId(), Duration.ZERO);
    }
    lab.etcdctl(SURVIVOR).run("put", "/checked", "kept");
    String aws =
        kind.hasKubernetes()
            ? BackupSite.aws(hosts)
            : "aws:\n  endpoint: %s\n".formatted(hosts.awsEndpoint());
    BackupSite.write(
        lab,
        kind.hasKubernetes() ? BackupSite.uid(lab) : "lab",
        aws + "  zone: %s\n".formatted(hosts.zoneId()) + moreLines);
    // The lab adds each new host to its own file.
    Files.writeString(
        lab.folder().resolve("ssh_config"), "Include %s\n".formatted(hosts.sshConfig()));

    lab.recover("backup take site.yaml");
    this.backup =
        BackupSite.typed(
            lab, "mkdir saved && cp -a %s saved && cd backups && ls *.age".formatted(OWN_FILES));
  }

  List<LatentFault> deriveFaults(LatentLab platform) throws IOException {
    return LatentFaults.derive(
        lab.lab().host(SURVIVOR), Files.readString(lab.folder().resolve("site.yaml")), platform);
  }

  /**
   * {@return the answers; empty if the check could not be made} Runs in this JVM, which saves most
   * of the time.
   */
  Optional<RecoveryReadiness> check(PrintStream out) {
    return ask(cluster -> ClusterChecker.on(cluster).ageKey(key()).build().check(), out);
  }

  /** {@return whether the recovery's plan has no refusal} */
  boolean plans(PrintStream out) {
    Master[] fresh =
        NEW.stream()
            .map(name -> new Master(name, lab.lab().host(name).address()))
            .toArray(Master[]::new);
    return ask(
            cluster ->
                ClusterBackups.of(cluster)
                    .opener(backup)
                    .key(AgeKey.read(key()))
                    .open()
                    .restore()
                    .lost(LOST.toArray(String[]::new))
                    .masters(fresh)
                    .build()
                    .runbook()
                    .build()
                    .plan()
                    .refusals(),
            out)
        .filter(List::isEmpty)
        .isPresent();
  }

  private <T> Optional<T> ask(Function<ClusterDescription, T> question, PrintStream out) {
    try (ClusterDescription cluster =
        ClusterDescription.reader()
            .sshConfig(lab.folder().resolve("ssh_config"))
            .read(lab.folder().resolve("site.yaml"))) {
      T answer = question.apply(cluster);
      out.println(answer);
      return Optional.of(answer);
    } catch (RecoveryException | IllegalArgumentException e) {
      out.println(FailureText.of(e));
      return Optional.empty();
    }
  }

  private Path key() {
    return lab.folder().resolve("key.txt");
  }

  /** Checks the healthy lab beside a steady writer, and compares it with its state before. */
  List<Check> checkHealthy() {
    List<String> before = readState();
    CompletableFuture<OutageLab.Typed> running =
        Concurrently.start(() -> lab.type("recover check" + OPTIONS + " --metrics check.prom"));
    Check writer =
        Check.of(
            "steady-writer",
            () -> {
              AtomicInteger writes = new AtomicInteger();
              RunContext.builder()
                  .listener(EventListener.NONE)
                  .build()
                  .await(
                      Wait.named("the end of the check", Duration.ofMinutes(15))
                          .every(Duration.ofMillis(500)),
                      () -> {
                        lab.etcdctl(SURVIVOR)
                            .run("put", "/checked", "write " + writes.incrementAndGet());
                        return running.isDone() ? Poll.done(true) : Poll.notYet("it runs");
                      });
              return new Check("steady-writer", writes.get() > 1, writes + " writes, none failed");
            });
    OutageLab.Typed typed = Concurrently.join(running);
    List<String> after = readState();
    long lines = typed.screen().lines().count();
    return List.of(
        new Check(
            "ready",
            typed.status() == 0 && typed.screen().contains("Ready: "),
            "status " + typed.status()),
        new Check("one-screen", lines <= 30, lines + " lines"),
        writer,
        Check.equal(
            "changes",
            List.of(),
            Stream.concat(before.stream(), after.stream())
                .filter(line -> !before.contains(line) || !after.contains(line))
                .toList()));
  }

  private List<String> readState() {
    List<String> state = new ArrayList<>();
    lab.members()
        .forEach(
            name ->
                lab.lab()
                    .host(name)
                    .script(FILES)
                    .orThrow()
                    .lines()
                    .forEach(file -> state.add(name + ":" + file)));
    state.add(lab.etcdctl(SURVIVOR).run("member", "list"));
    state.add("writes to AWS: " + lab.lab().awsChanges().size());
    state.add("temporary files: " + BackupSite.typed(lab, "find tmp -type f -size +0"));
    return state;
  }

  /** Switches two masters off, and boots their successors. */
  void loseQuorum() {
    LOST.stream().map(lab.lab()::host).forEach(LabHost::powerOff);
    NEW.forEach(lab.lab()::create);
    if (kind.hasPods()) {
      // Without quorum, its probes end a pod's etcd sooner or later.
      lab.stop(0);
      return;
    }
    lab.await(
        "the survivor forgets its leader",
        () -> {
          if (lab.etcdctl(SURVIVOR)
              .run("endpoint", "status", "-w", "json")
              .contains("\"leader\":")) {
            throw new IllegalStateException("it has one");
          }
        });
  }

  OutageLab.Typed recover() {
    return lab.type(
        "recover run%s --snapshot %s --lost %s --limit %s %s"
            .formatted(
                OPTIONS,
                backup,
                String.join(",", LOST),
                kind.hasPods()
                    ? "restore=90s,nodes=2m --deadline 6m"
                    : "restore=20s,sync=45s --deadline 3m",
                NEW.stream()
                    .map(name -> "--new %s=%s".formatted(name, lab.lab().host(name).address()))
                    .collect(Collectors.joining(" "))));
  }

  void inject(LatentFault fault) {
    run(fault.place(), fault.inject());
  }

  void undo(LatentFault fault) {
    run(fault.place(), fault.undo());
    BackupSite.typed(lab, "rm -rf %s && cp -a saved/. .".formatted(OWN_FILES));
  }

  /** A new host does not exist yet when the check runs. */
  private void run(LatentFault.Place place, String script) {
    if (place == LatentFault.Place.OPERATOR) {
      BackupSite.typed(lab, script);
      return;
    }
    String name = place == LatentFault.Place.SURVIVOR ? SURVIVOR : NEW.get(0);
    lab.lab().hosts().stream()
        .filter(host -> host.name().equals(name))
        .forEach(host -> host.script(script).orThrow());
  }
}
