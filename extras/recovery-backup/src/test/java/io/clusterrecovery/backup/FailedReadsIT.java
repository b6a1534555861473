package io.clusterrecovery.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.shared.OpenShift4Snapshot;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterDiagnoser;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.Diagnosis;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.OpenShift4Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each read of a plan, a diagnosis and a backup fails in turn. No result may change in silence. */
// Takes about 360 s: three labs come up, and each read fails twice.
@Tag("long")
class FailedReadsIT {
  private static final String MASTER = "master-0";

  @TempDir Path folder;

  /** The content that must stay, and all that a person gets to read. */
  private record Result(Object content, String shown) {}

  @ParameterizedTest
  @ValueSource(strings = {"openshift4", "kubeadm", "systemd"})
  void reads_eachTimesOutOrIsKilled_resultIsUnchangedRefusedOrNamesIt(String platform)
      throws IOException {
    SoftAssertions all = new SoftAssertions();
    try (Lab lab = start(platform);
        RemoteHost ssh = SshHost.fromConfig(MASTER, lab.sshConfig()).build()) {
      String described = ClusterDescription.reader().sshConfig(lab.sshConfig()).siteFile(MASTER);
      Path site = Files.writeString(folder.resolve("site.yaml"), described);
      Path snapshot = folder.resolve("snapshot_1.db");
      try (ClusterDescription cluster = open(site, lab, ssh)) {
        if (platform.equals("openshift4")) {
          OpenShift4Snapshot.save(
              ssh,
              snapshot,
              folder.resolve("static_kuberesources_1.tar.gz"),
              RunContext.standalone());
        } else {
          Snapshot.save(cluster.etcd(MASTER), snapshot);
        }
      }
      Files.writeString(
          site,
          described
              + "\nbackup: {clusterUid: %s}\n"
                  .formatted(
                      Snapshot.inspect(snapshot)
                          .contents()
                          .kubernetes()
                          .identity()
                          .orElseThrow()
                          .uid()));
      Consumer<Function<ClusterDescription, Result>> trials =
          work -> {
            FailingHost host = new FailingHost(ssh);
            failEach(
                host,
                () -> {
                  try (ClusterDescription cluster = open(site, lab, host.asHost())) {
                    return work.apply(cluster);
                  }
                },
                all);
          };
      trials.accept(FailedReadsIT::collect);
      trials.accept(FailedReadsIT::diagnose);
      // OpenShift has no rewind, so its restore needs an outage.
      boolean rewinds = !platform.equals("openshift4");
      if (!rewinds) {
        lab.host(MASTER)
            .script(
                "systemctl stop kubelet; pkill -KILL -x etcd; rm /var/lib/etcd/member/wal/*.wal")
            .orThrow();
      }
      trials.accept(cluster -> plan(cluster, snapshot, rewinds));
    }
    all.assertAll();
  }

  private static void failEach(FailingHost host, Supplier<Result> work, SoftAssertions all) {
    Result usual = work.get();
    List<String> reads = host.takeReads();
    assertThat(reads).isNotEmpty();
    int unchanged = 0;
    for (String read : reads) {
      for (FailingHost.Failure how : FailingHost.Failure.values()) {
        host.fail(read, how);
        try {
          Result result = work.get();
          if (!result.shown().contains(FailingHost.REASON)) {
            unchanged++;
            all.assertThat(result.content()).as("%s of %s", how, read).isEqualTo(usual.content());
          }
        } catch (RecoveryException refused) {
          all.assertThat(refused)
              .as("%s of %s", how, read)
              .hasMessageContaining(FailingHost.REASON);
        }
      }
    }
    System.out.printf(
        "%s reads: %s trials were unchanged, the others named the failure%n",
        reads.size(), unchanged);
    assertThat(unchanged).isLessThan(2 * reads.size());
  }

  private static Result plan(ClusterDescription cluster, Path snapshot, boolean rewinds) {
    RunbookPlan plan =
        ClusterRestore.of(cluster)
            .restoring(restore -> restore.fromSnapshot(snapshot))
            .restoring(
                rewinds
                    ? QuorumRestorerBuilder::rewind
                    : QuorumRestorerBuilder::acceptMemberListOfSnapshot)
            .build()
            .runbook()
            .build()
            .plan();
    if (!plan.refusals().isEmpty() && !plan.details().contains(FailingHost.REASON)) {
      throw new RefusedException(plan.refusals());
    }
    return new Result(
        plan.steps().stream()
            .flatMap(step -> Stream.ofNullable(step.plan()))
            .map(one -> List.of(one.facts(), one.changes()))
            .toList(),
        plan.toString());
  }

  private static Result diagnose(ClusterDescription cluster) {
    Diagnosis found = ClusterDiagnoser.on(cluster).build().diagnose();
    return new Result(
        List.of(
            found.headline(),
            found.advice(),
            found.links().stream().map(link -> link.part() + " " + link.state()).toList()),
        found.toString());
  }

  private static Result collect(ClusterDescription cluster) {
    List<String> notes = new ArrayList<>();
    Contents contents =
        UnreadNotes.collect(
            notes::add,
            () -> {
              BackupObservation look = BackupObservation.at(cluster, BackupSettings.of(cluster));
              List<Refusal> refusals = look.senders().rules().refusals();
              if (!refusals.isEmpty()) {
                throw new RefusedException(refusals);
              }
              return look.contents(Instant.now(), Optional.empty());
            });
    return new Result(
        List.of(
            contents.manifest().hosts(),
            contents.files().stream().map(MasterFile::path).toList(),
            contents.kubeadm()),
        notes + " " + contents.manifest().gaps());
  }

  private static ClusterDescription open(Path site, Lab lab, RemoteHost host) {
    return ClusterDescription.reader()
        .sshConfig(lab.sshConfig())
        .hosts(Map.of(MASTER, host, lab.host(MASTER).address(), host))
        .read(site);
  }

  private static Lab start(String platform) {
    LabBuilder lab = Lab.builder().hosts(MASTER).aws(false);
    return (switch (platform) {
          case "kubeadm" -> lab.kubeadm(true);
          case "openshift4" -> lab.openShift4(OpenShift4Layout.FROM_4_18);
          default -> lab.kubernetes(true);
        })
        .start();
  }
}
