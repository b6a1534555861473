package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockingDetails;

import io.clusterrecovery.Command;
import io.clusterrecovery.Master;
import io.clusterrecovery.PreparedRun;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterDiagnoser;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.LabExtension;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.invocation.Invocation;

/**
 * Counts what the SDK asks of one host. Each call costs a distant operator at least one round trip,
 * which a lab does not show as time. A job and a transfer count as one call. While hosts are off,
 * the tries of ports have a budget of their own, since those of the watch go with the time.
 */
// Takes about 70 s: etcd on three hosts is diagnosed, loses two of them, is restored and grows.
@Tag("long")
class CommandBudgetIT {
  @RegisterExtension
  static final LabExtension LAB =
      LabExtension.of(Lab.builder().hosts("a", "b", "c").etcd(LabBuilder.ETCD_VERSION));

  private static final int DISCOVERY = 16;
  private static final int DIAGNOSIS = 19;

  /**
   * Three calls find out whether another cluster has the address of a lost master. Two read the
   * places that the survivor has inherited, and one reads the members that its data has removed.
   */
  private static final int PLAN = 41;

  /** With an accepted fingerprint. */
  private static final int PREPARATION = 26;

  /**
   * Nine guard the data against the old members. Has room for calls that watch a slow stop or
   * start.
   */
  private static final int RUN = 67;

  /** On one host in one phase: a question before each change of members, and the routine. */
  private static final int PORT_TRIES = 50;

  private static final String PORTS = "peer-ports.sh";
  private static final int INVENTORIES = 10;
  private static final String INVENTORY = "inventory.sh";

  /** For plan and run. Has room for 20 calls that watch a slow start. */
  private static final int NEW_HOST = 67;

  private static final Set<String> COUNTED =
      Set.of("run", "read", "start", "find", "upload", "download");

  @TempDir Path folder;

  @Test
  void recovery_twoOfThreeHostsLost_staysWithinItsBudgets(Lab lab) {
    SoftAssertions budgets = new SoftAssertions();
    Master joining = new Master("d", lab.create("d").address());
    try (RemoteHost ssh = SshHost.fromConfig("a", lab.sshConfig()).build();
        RemoteHost newSsh = SshHost.fromConfig("d", lab.sshConfig()).build()) {
      RemoteHost newHost = mock(RemoteHost.class, delegatesTo(newSsh));
      RemoteHost host = mock(RemoteHost.class, delegatesTo(ssh));
      try (ClusterDescription cluster =
          ClusterDescription.reader()
              .sshConfig(lab.sshConfig())
              .hosts(Map.of("a", host, "d", newHost, joining.address(), newHost))
              .discover("a")) {
        budgets.assertThat(takeCalls(host)).as("discovery").hasSizeBetween(1, DISCOVERY);

        budgets.assertThat(diagnose(cluster, host)).as("diagnosis").hasSizeBetween(1, DIAGNOSIS);

        Path snapshot = folder.resolve("snapshot.db");
        String put =
            "cd /etc/etcd/pki && etcdctl --cacert ca.crt --cert peer.crt --key peer.key --endpoints https://127.0.0.1:2379 put ";
        lab.host("a").script(put + "earlier yes").orThrow();
        Snapshot.save(cluster.etcd("a"), snapshot);
        lab.host("a").script(put + "later yes").orThrow();
        List.of("b", "c").forEach(name -> lab.host(name).powerOff());
        for (String name : List.of("a", "d")) {
          lab.host(name)
              .script("echo %s etcd-1.lab.test >>/etc/hosts".formatted(joining.address()))
              .orThrow();
        }
        clearInvocations(host);
        Runbook book =
            ClusterRestore.of(cluster)
                .lost("b", "c")
                .masters(joining)
                .restoring(restore -> restore.fromSnapshot(snapshot))
                .build()
                .runbook(folder.resolve("journal"))
                .confirming((step, change) -> true)
                .build();
        RunbookPlan plan = book.plan();
        budgets.assertThat(takeBesideWatch(host, budgets)).as("plan").hasSizeBetween(1, PLAN);

        try (PreparedRun prepared = prepareBriefly(book, plan, host)) {
          budgets
              .assertThat(takeBesideWatch(host, budgets))
              .as("preparation")
              .hasSizeBetween(1, PREPARATION)
              .containsOnlyOnce(INVENTORY);
          prepared.run().orThrow();
        }
        budgets
            .assertThat(takeBesideWatch(host, budgets))
            .as("run")
            .hasSizeBetween(1, RUN)
            .filteredOn(INVENTORY::equals)
            .hasSizeLessThan(INVENTORIES);
        budgets
            .assertThat(takeBesideWatch(newHost, budgets))
            .as("new host")
            .hasSizeBetween(1, NEW_HOST);
      }
    }
    budgets.assertAll();
  }

  /** The alias would cost a second login, which may not work. */
  @Test
  void discover_byAnAddressThatHasAnAlias_keepsTheAddress(Lab lab) {
    String address = lab.host("a").address();
    try (RemoteHost ssh = SshHost.fromConfig("a", lab.sshConfig()).build();
        ClusterDescription cluster =
            ClusterDescription.reader()
                .sshConfig(lab.sshConfig())
                .hosts(Map.of(address, ssh))
                .discover(address)) {
      assertThat(cluster.hosts())
          .hasSizeGreaterThan(1)
          .allSatisfy(host ->
              assertThat(host.ssh()).isEqualTo(host.name().equals("a") ? address : host.name()));
    }
  }

  /**
   * On a busy machine, a member that answers late gets a second look. So the better of two counts.
   */
  private static List<String> diagnose(ClusterDescription cluster, RemoteHost host) {
    return Stream.generate(
            () -> {
              ClusterDiagnoser.on(cluster).build().diagnose();
              return takeCalls(host);
            })
        .limit(2)
        .min(Comparator.comparingInt(List::size))
        .orElseThrow();
  }

  /** A busy host can miss the short look, and a full plan follows. So it has three attempts. */
  private static PreparedRun prepareBriefly(Runbook book, RunbookPlan plan, RemoteHost host) {
    PreparedRun prepared = book.prepareAccepted(plan.fingerprint());
    for (int attempt = 1;
        attempt < 3 && Collections.frequency(calls(host), "restore-records.sh") > 1;
        attempt++) {
      prepared.close();
      clearInvocations(host);
      prepared = book.prepareAccepted(plan.fingerprint());
    }
    return prepared;
  }

  private static List<String> takeBesideWatch(RemoteHost host, SoftAssertions budgets) {
    List<String> calls = takeCalls(host);
    budgets.assertThat(Collections.frequency(calls, PORTS)).as(PORTS).isBetween(1, PORT_TRIES);
    return calls.stream().filter(name -> !name.equals(PORTS)).toList();
  }

  private static List<String> takeCalls(RemoteHost host) {
    List<String> calls = calls(host);
    clearInvocations(host);
    return calls;
  }

  private static List<String> calls(RemoteHost host) {
    return mockingDetails(host).getInvocations().stream()
        .filter(call -> COUNTED.contains(call.getMethod().getName()))
        .map(CommandBudgetIT::nameOf)
        .toList();
  }

  private static String nameOf(Invocation call) {
    Object first = call.getArgument(0);
    return first instanceof Command command
        ? HostScripts.nameOf(command)
        : call.getMethod().getName() + " " + first;
  }
}
