package io.clusterrecovery.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.endsWith;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import io.clusterrecovery.Event;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Upload;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.Fault;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.LabExtension;
import io.clusterrecovery.testkit.LabHost;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts the two costs of an outage that a lab on one machine hides: repeated waits for silent
 * hosts, and the times that a database crosses the operator's link.
 */
// Takes about 90 s: a control plane loses two of three hosts, and is planned and restored.
@Tag("long")
class OutageBudgetIT {
  @RegisterExtension
  static final LabExtension LAB =
      LabExtension.of(
          Lab.builder().hosts("a", "b", "c").kubernetes(true).etcd(LabBuilder.ETCD_VERSION));

  /** Notes each try of a port, with the seconds that it may wait. */
  private static final String TIMEOUT =
      """
      #!/bin/sh
      case $* in *dev/tcp*) echo "$5:$6 $1" >> /tmp/tries ;; esac
      exec /usr/bin/timeout "$@"
      """;

  @TempDir Path folder;

  private final List<String> crossings = new CopyOnWriteArrayList<>();

  @Test
  void outage_twoOfThreeHostsSilent_staysWithinItsBudgets(Lab lab) throws Exception {
    try (TypedCommands typed = new TypedCommands(lab, folder);
        RemoteHost ssh = SshHost.fromConfig("a", lab.sshConfig()).build()) {
      typed.recover("init", "a", "-o", "site.yaml");
      LabHost former = lab.create("d");
      Path site = folder.resolve("site.yaml");
      Files.writeString(
          site,
          Files.readString(site)
              .replaceFirst(
                  "(?m)^masters:.*\n",
                  "$0  d: {address: %s, ssh: d}\n".formatted(former.address())));
      List.of(lab.host("b"), lab.host("c"), former).forEach(host -> host.inject(Fault.NETWORK_CUT));

      List<String> tries = recordTries(lab, former, typed);
      assertThat(tries)
          .as("the plan's try of a port for which the search has waited")
          .anyMatch(line -> line.matches(lab.host("b").address() + ":22 [12]"));

      RestoreResult restored = restoreHeld(lab, counting(ssh, lab.host("a")));
      assertThat(crossings).containsExactly("download");
      assertThat(Snapshot.inspect(restored.before().file().orElseThrow()).checksum())
          .isEqualTo(Snapshot.Checksum.MATCHES);
      assertThat(restored.after().file()).isPresent();
      assertThat(restored.revision()).isGreaterThan(1_000_000_000);
    }
  }

  private static List<String> recordTries(Lab lab, LabHost former, TypedCommands typed) {
    LabHost survivor = lab.host("a");
    survivor.write("/usr/local/bin/timeout", TIMEOUT.getBytes(UTF_8), "755");
    typed.recover("plan", "site.yaml", "--lost=b,c,d", "--database-copy");
    List<String> tries =
        survivor.script("rm /usr/local/bin/timeout; cat /tmp/tries").orThrow().lines().toList();

    assertThat(tries).contains("%s:2380 3".formatted(former.address()));
    return tries;
  }

  private RestoreResult restoreHeld(Lab lab, RemoteHost survivor) {
    QuorumRestorerBuilder restorer =
        QuorumRestorer.on(survivor)
            .etcd(etcd(lab))
            .fromDatabaseCopy()
            .acceptLossOfNewerData()
            .member("a", URI.create("https://etcd-0.%s:2380".formatted(lab.zone())))
            .lost("b", "c")
            .method(
                SystemdEtcd.unit("etcd").restarting("kube-apiserver", "kube-controller-manager"))
            .holdControllers()
            .safetySnapshotsIn(folder);
    return RunContext.builder()
        .listener(event -> {
          if (event instanceof Event.WaitStarted wait
              && wait.awaited().equals("a snapshot from etcd")) {
            crossings.add("snapshot");
          }
        })
        .build()
        .carryOut(restorer.build());
  }

  /** An upload sends nothing if the host has that file already. */
  private RemoteHost counting(RemoteHost ssh, LabHost survivor) {
    RemoteHost host = mock(RemoteHost.class, delegatesTo(ssh));
    doAnswer(
            call -> {
              crossings.add("download");
              return ssh.download(call.getArgument(0), call.getArgument(1), call.getArgument(2));
            })
        .when(host)
        .download(endsWith("db"), any(), any());
    doAnswer(
            call -> {
              Upload upload = call.getArgument(0);
              byte[] digest =
                  MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(upload.from()));
              String there =
                  survivor.script("sha256sum %s || true".formatted(upload.to())).orThrow();
              if (!there.startsWith(HexFormat.of().formatHex(digest))) {
                crossings.add("upload");
              }
              return ssh.upload(upload, call.getArgument(1));
            })
        .when(host)
        .upload(any(), any());
    return host;
  }

  private static EtcdCluster etcd(Lab lab) {
    return EtcdCluster.at(lab.etcd().endpoint(lab.host("a")))
        .tls(lab.etcd().ca(), lab.etcd().cert(), lab.etcd().key())
        .build();
  }
}
