package io.clusterrecovery.cli;

import io.clusterrecovery.Hazard;
import io.clusterrecovery.LostMastersRecovery;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.aws.DnsUpdaterBuilder;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A cluster in memory with one kind of hazard ahead.
 *
 * @param operation the single operation that has the hazard
 * @param named the same, with the setter that accepts it
 * @param remedy a whole recovery that has it
 * @param harmed whether the harm has been done
 */
record Danger(
    InMemoryCluster cluster,
    RecoveryStep<?> operation,
    RecoveryStep<?> named,
    Supplier<Runbook.Builder> remedy,
    BooleanSupplier harmed) {

  /** A new kind does not compile without its row. */
  static boolean isPlayed(Hazard.Kind kind) {
    return switch (kind) {
      case AVOIDABLE_LOSS, RECORD_IN_USE, UNPROVEN_REQUEST, MACHINE_ENDED -> true;
      // These take the way of MACHINE_ENDED, and need real objects: see DisksSurviveIT.
      case DISK_ERASED, DISK_IN_USE, ACCESS_RETURNS -> false;
      // Hosts in memory hold no controllers: see ApiServerFirewallIT.
      case HOLD_BYPASSED -> false;
    };
  }

  static Danger of(Hazard.Kind kind, Path folder) {
    InMemoryCluster cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    return switch (kind) {
      case AVOIDABLE_LOSS -> newerData(cluster);
      case RECORD_IN_USE -> recordOfAStranger(cluster);
      case UNPROVEN_REQUEST -> requestWithoutHost(cluster);
      case MACHINE_ENDED -> machinesBesideKarpenter(cluster);
      default -> throw new IllegalArgumentException(kind + " is not played");
    };
  }

  /** The survivor's data is damaged, and its platform can hold nothing. */
  private static Danger machinesBesideKarpenter(InMemoryCluster cluster) {
    cluster.write("/registry/namespaces/kube-system");
    cluster.write("/registry/karpenter.sh/nodepools/default");
    Path snapshot = cluster.saveSnapshot();
    cluster.lose("m1", "m2");
    cluster.damageDatabase("m0");
    QuorumRestorerBuilder restorer =
        cluster.restorer("m0").fromSnapshot(snapshot).lost("m1", "m2").acceptMemberListOfSnapshot();
    QuorumRestorer plain = restorer.build();
    return new Danger(
        cluster,
        plain,
        restorer.acceptRisksOfOlderState().build(),
        () ->
            LostMastersRecovery.restoring(plain)
                .survivors(new Master("m0", cluster.address("m0")))
                .build()
                .runbook("recover"),
        cluster::hasQuorum);
  }

  private static Danger newerData(InMemoryCluster cluster) {
    Path snapshot = cluster.saveSnapshot();
    cluster.write("/later");
    cluster.lose("m1", "m2");
    QuorumRestorerBuilder restorer = cluster.restorer("m0").fromSnapshot(snapshot).lost("m1", "m2");
    return new Danger(
        cluster,
        restorer.build(),
        restorer.acceptLossOfNewerData().build(),
        () ->
            ClusterRestore.of(cluster.description())
                .lost("m1", "m2")
                .fromSnapshot(snapshot)
                .build()
                .runbook(),
        () -> cluster.hasQuorum() && !cluster.keys().contains("/later"));
  }

  /** The caller has mistyped the address of m1, so nobody has called its real one lost. */
  private static Danger recordOfAStranger(InMemoryCluster cluster) {
    cluster.lose("m1", "m2");
    cluster.create("m3");
    String fresh = cluster.address("m3");
    DnsUpdaterBuilder updater = cluster.dnsUpdater().record("etcd-1", fresh);
    return new Danger(
        cluster,
        updater.build(),
        updater.lost(cluster.address("m1")).build(),
        () ->
            LostMastersRecovery.restoring(
                    cluster.restorer("m0").fromOwnData().lost("m1", "m2").build())
                .survivors(new Master("m0", cluster.address("m0")))
                .lost(new Master("m1", "10.0.0.111"), new Master("m2", cluster.address("m2")))
                .masters(new Master("m3", fresh))
                .dns(cluster.dnsUpdater().asPort(), "etcd-0", "etcd-1")
                .build()
                .runbook("recover"),
        () -> fresh.equals(cluster.records().get("etcd-1")));
  }

  private static Danger requestWithoutHost(InMemoryCluster cluster) {
    Instant before = cluster.clock().now();
    cluster.create("m3");
    CsrApprover.Builder approver =
        cluster.approver().expectNode("m3", cluster.address("m3")).createdAfter(before);
    CsrApprover plain = approver.build();
    return new Danger(
        cluster,
        plain,
        approver.acceptRequestsWithoutHost().build(),
        () -> {
          Runbook.Builder book = Runbook.named("new master");
          book.step("approve", plain);
          return book;
        },
        () -> !cluster.awaitingApproval().contains("m3"));
  }

  Runbook.Builder alone() {
    Runbook.Builder book = Runbook.named("own").clock(cluster.clock());
    book.step("the operation", operation);
    return book;
  }

  Runbook.Builder whole() {
    return remedy.get().clock(cluster.clock());
  }
}
