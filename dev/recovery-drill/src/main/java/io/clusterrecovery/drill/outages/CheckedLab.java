package io.clusterrecovery.drill.outages;

import io.clusterrecovery.EventListener;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.LabCloud;
import io.clusterrecovery.internal.shared.threads.Concurrently;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A lab of three masters with a site file and a backup, as an operator has it on a calm day. */
final class CheckedLab {
  static final String SURVIVOR = "master-0";
  private static final List<String> LOST = List.of("master-1", "master-2");
  private static final List<String> NEW = List.of("master-3", "master-4");
  private static final String SITE = " site.yaml --ssh-config ssh_config";
  private static final String OPTIONS = SITE + " --age-key key.txt";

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
    this.backup = BackupSite.typed(lab, "basename backups/*.age");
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

    try (ClusterDescription cluster =
        ClusterDescription.reader()
            .sshConfig(lab.folder().resolve("ssh_config"))
            .read(lab.folder().resolve("site.yaml"))) {
      RecoveryReadiness answer = ClusterChecker.on(cluster).ageKey(key()).build().check();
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
        .forEach(name ->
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
  private void loseQuorum() {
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

  OutageLab.Typed strikeAndRecover(LatentDisaster disaster, LatentFault fault) {
    String limits =
        kind.hasPods()
            ? " --limit restore=2m,nodes=2m --deadline 8m"
            : " --limit restore=1m,sync=1m --deadline 5m";
    if (disaster == LatentDisaster.MASTER_LOST) {
      lab.stop(0);
      // The fault may have hidden one of the two programs.
      lab.on("rm -r /var/lib/etcd/member || mv /var/lib/etcd/member /root", 0);
      return lab.type("recover replace%s %s%s".formatted(SITE, SURVIVOR, limits));
    }
    loseQuorum();
    if (fault.place() == LatentFault.Place.NEW_HOST) {
      lab.lab().host(NEW.get(0)).script(fault.inject()).orThrow();
    }
    return lab.type(
        "recover run%s --lost %s%s %s"
            .formatted(
                disaster == LatentDisaster.OWN_DATA
                    ? SITE + " --own-data"
                    : OPTIONS + " --snapshot " + backup,
                String.join(",", LOST),
                limits,
                NEW.stream()
                    .map(name -> "--new %s=%s".formatted(name, lab.lab().host(name).address()))
                    .collect(Collectors.joining(" "))));
  }

  /** A new host does not exist yet, and gets its fault with the disaster. */
  void inject(LatentFault fault) {
    if (!fault.before().isEmpty()) {
      lab.on(fault.before(), 0);
    }
    // The check takes a change in the first seconds of a process for a part of its start.
    lab.awaitOn("[ $(ps -o etimes= -C etcd) -ge 6 ]", 0);
    if (fault.place() == LatentFault.Place.OPERATOR) {
      BackupSite.typed(lab, fault.inject());
    } else if (fault.place() == LatentFault.Place.SURVIVOR) {
      lab.on(fault.inject(), 0);
    }
  }
}
