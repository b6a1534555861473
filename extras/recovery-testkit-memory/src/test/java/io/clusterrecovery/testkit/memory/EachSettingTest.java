package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.DnsUpdaterBuilder;
import io.clusterrecovery.aws.LoadBalancerUpdater;
import io.clusterrecovery.aws.LoadBalancerUpdaterBuilder;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.k8s.Requester;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes each setting of the five operations in turn. If the change alters what the step may do,
 * the runbook's fingerprint differs. A new setter fails here until somebody has decided that.
 */
class EachSettingTest {
  private static final Duration OTHER = Duration.ofSeconds(77);

  @TempDir Path folder;
  private InMemoryCluster cluster;
  private Path snapshot;
  private Path later;

  @BeforeEach
  void loseTwoMasters() {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    snapshot = cluster.saveSnapshot();
    cluster.write("/later");
    later = cluster.saveSnapshot();
    cluster.lose("m1", "m2");
    cluster.create("m3", "m4");
  }

  @Test
  void quorumRestorer() {
    new Trial<>(this::restorer, builder -> fingerprint(builder.build()))
        .alters("fromSnapshot", any -> withoutSource().fromSnapshot(later))
        .alters("fromOwnData", any -> withoutSource().fromOwnData())
        .alters("fromDatabaseCopy", any -> withoutSource().fromDatabaseCopy())
        .alters("onEmptyHost", QuorumRestorerBuilder::onEmptyHost)
        .alters("rewind", any -> cluster.restorer("m0").fromSnapshot(snapshot).rewind())
        .alters("requireDamage", QuorumRestorerBuilder::requireDamage)
        .alters("apiHost", b -> b.apiHost(cluster.host("m4")))
        .alters("etcd", any -> restorer("m1", "etcd-0").method(cluster.restoreMethod()))
        .alters("member", any -> restorer("m0", "etcd-9").method(cluster.restoreMethod()))
        .alters("method", any -> restorer("m0", "etcd-0").method(SystemdEtcd.unit("etcd")))
        .alters("acceptNewPeerUrl", QuorumRestorerBuilder::acceptNewPeerUrl)
        .alters("lost", b -> b.lost("m9"))
        .alters("lostHost", b -> b.lostHost("m1", cluster.host("m1")))
        .alters(
            "acceptUncheckedHost",
            b -> b.lostHost("m1", cluster.host("m1")).acceptUncheckedHost("m1"))
        .alters("memberHost", b -> b.memberHost("m1", cluster.host("m1")))
        .alters("witness", b -> b.witness(host -> Testimony.unknown("a witness")))
        .alters(
            "requireWitness",
            b -> b.witness(host -> Testimony.unknown("a witness")).requireWitness())
        .alters("memberAt", b -> b.memberAt("m1", new Master("m1", "10.0.0.77")))
        .alters("foreignHost", b -> b.foreignHost("10.0.0.77"))
        .alters("keepClusterOf", b -> b.keepClusterOf("m0"))
        .alters("acceptSnapshotWithoutChecksum", b -> b.acceptSnapshotWithoutChecksum())
        .alters("acceptMemberListOfSnapshot", QuorumRestorerBuilder::acceptMemberListOfSnapshot)
        .alters("acceptRisksOfOlderState", QuorumRestorerBuilder::acceptRisksOfOlderState)
        .alters("acceptLossOfNewerData", QuorumRestorerBuilder::acceptLossOfNewerData)
        .alters("holdControllers", QuorumRestorerBuilder::holdControllers)
        .alters("disarmNoSpaceAlarm", QuorumRestorerBuilder::disarmNoSpaceAlarm)
        .alters("acceptSnapshotAge", b -> b.acceptSnapshotAge(Duration.ofDays(77)))
        .alters("lastKnownResourceVersion", b -> b.lastKnownResourceVersion(77))
        .alters("oldMembersWatch", b -> b.oldMembersWatch(Duration.ofMillis(1)))
        .alters(
            "withoutSafetySnapshots",
            any ->
                restorer("m0", "etcd-0").method(cluster.restoreMethod()).withoutSafetySnapshots())
        .keeps("healthyLimit", b -> b.healthyLimit(OTHER))
        // A source is a snapshot as above. The others decide what is shown and where a copy goes.
        .hasTriedAllBut("from", "namingLoss", "safetySnapshotsIn", "protectSafetySnapshots");
  }

  @Test
  void csrApprover() {
    new Trial<>(() -> approver("m3", "10.0.0.13"), builder -> behindRestore(builder.build()))
        .alters("expectNode", any -> approver("m4", "10.0.0.13"))
        .alters("expectNode", any -> approver("m3", "10.0.0.14"))
        .alters("expectNode", b -> b.expectNode("m4", "10.0.0.14"))
        .alters(
            "expectNode",
            any -> cluster.approver().createdAfterRestore().expectNode("m3", "10.0.0.13", "a.test"))
        .alters(
            "expectNode",
            any ->
                cluster
                    .approver()
                    .createdAfterRestore()
                    .expectNode("m3", List.of("10.0.0.13"), cluster.host("m3")))
        .alters("acceptRequestsWithoutHost", CsrApprover.Builder::acceptRequestsWithoutHost)
        .alters("readmitNode", any -> cluster.approver().createdAfterRestore().readmitNode("m3"))
        .alters("createdAfter", any -> approverSince(Instant.EPOCH))
        .alters("createdAfter", any -> approverSince(Instant.EPOCH.plusSeconds(1)))
        .alters("requester", b -> b.requester(Requester.bootstrapTokens()))
        .alters("requester", b -> b.requester(Requester.user("joiner", "one")))
        .alters("requester", b -> b.requester(Requester.user("joiner", "another")))
        .alters("awaitServing", CsrApprover.Builder::awaitServing)
        .alters("lost", b -> b.lost("m3"))
        .alters("approveRequest", b -> b.approveRequest("csr-1"))
        .alters("allowNewest", CsrApprover.Builder::allowNewest)
        .alters("rivalWait", b -> b.rivalWait(OTHER))
        .alters("warn", b -> b.warn("Take care."))
        .keeps("clientLimit", b -> b.clientLimit(OTHER))
        .keeps("servingLimit", b -> b.servingLimit(OTHER))
        .keeps("createdAfterRestore", b -> b)
        .hasTriedAllBut();
  }

  @Test
  void memberExpander() {
    new Trial<>(() -> growth("m3", "etcd-1", "m3"), builder -> behindRestore(builder.build()))
        .alters("add", any -> growth("m4", "etcd-1", "m3"))
        .alters("add", any -> growth("m3", "etcd-2", "m3"))
        .alters("add", any -> growth("m3", "etcd-1", "m4"))
        .alters("add", b -> b.add("m4", cluster.peerUrl("etcd-2"), cluster.host("m4")))
        .alters(
            "replace",
            any ->
                cluster
                    .expander("m0")
                    .replace("m1", "m3", cluster.peerUrl("etcd-1"), cluster.host("m3")))
        .alters("hostOf", b -> b.hostOf("m4", cluster.host("m4")))
        .alters("probeFrom", b -> b.probeFrom(cluster.host("m4")))
        .alters("keepClusterOf", b -> b.keepClusterOf("m0"))
        .alters(
            "starter",
            any ->
                MemberExpander.on(cluster.etcd("m0"))
                    .hostOf("m0", cluster.host("m0"))
                    .add("m3", cluster.peerUrl("etcd-1"), cluster.host("m3"))
                    .starter((member, run, plan) -> members -> {}))
        .alters("within", b -> b.within(growth -> growth))
        .keeps("reassignedHost", b -> b.reassignedHost("10.0.9.9"))
        .keeps("foreignHost", b -> b.foreignHost("10.0.9.9"))
        .keeps("lookForOldClusterFrom", b -> b.lookForOldClusterFrom(cluster.host("m4")))
        .keeps("requireStarter", b -> b.requireStarter("Give one."))
        .keeps("syncLimit", b -> b.syncLimit(OTHER))
        .keeps("stallLimit", b -> b.stallLimit(OTHER))
        .keeps("returnLimit", b -> b.returnLimit(OTHER))
        .hasTriedAllBut();
  }

  @Test
  void dnsUpdater() {
    String name = "etcd-1";
    new Trial<>(() -> pointing(cluster.dnsUpdater()), builder -> behindRestore(builder.build()))
        .alters("zone", any -> pointing(zones().zone("ZOTHER")))
        .alters("zoneNamed", any -> pointing(zones().zoneNamed("cluster.test")))
        .alters("privateZone", any -> pointing(zones().privateZone("cluster.test")))
        .alters("publicZone", any -> pointing(zones().publicZone("cluster.test")))
        .alters("record", any -> cluster.dnsUpdater().record(name, "10.0.0.14"))
        .alters("record", b -> b.record("etcd-0", "10.0.0.10"))
        .alters("replace", b -> b.replace("10.0.0.77", "10.0.0.78"))
        .alters("etcdRecords", b -> b.etcdRecords("other.cluster.test", "10.0.0.10"))
        .alters("lost", b -> b.lost("10.0.0.11"))
        .alters("acceptAlias", b -> b.acceptAlias(name))
        .alters("acceptRouted", b -> b.acceptRouted(name, "one"))
        .alters("acceptSeveralValues", b -> b.acceptSeveralValues(name))
        .alters("acceptForeign", b -> b.acceptForeign(name))
        .alters("acceptPublicZone", DnsUpdaterBuilder::acceptPublicZone)
        .alters("ttlOfNew", b -> b.ttlOfNew(OTHER))
        .keeps("syncLimit", b -> b.syncLimit(OTHER))
        .keeps("callLimit", b -> b.callLimit(OTHER))
        .keeps("oldTtlLimit", b -> b.oldTtlLimit(OTHER))
        // It can only refuse.
        .keeps("surviving", b -> b.surviving("10.0.0.10"))
        .keeps("resolver", b -> b.resolver("127.0.0.1"))
        .hasTriedAllBut();
  }

  @Test
  void loadBalancerUpdater() {
    new Trial<>(() -> serving(cluster.loadBalancerUpdater()), b -> behindRestore(b.build()))
        .alters("targetGroup", b -> b.targetGroup(InMemoryCluster.TARGET_GROUP + "0"))
        .alters("targetGroupNamed", any -> serving(groups().targetGroupNamed("api")))
        .alters("loadBalancer", any -> serving(groups().loadBalancer("api", 6443)))
        .alters("targets", any -> cluster.loadBalancerUpdater().targets("10.0.0.10", "10.0.0.14"))
        .alters("instances", b -> b.instances("i-0123456789abcdef0"))
        .alters("leaving", b -> b.leaving("10.0.0.11"))
        .alters("port", b -> b.port(6443))
        .alters("availabilityZone", b -> b.availabilityZone("all"))
        .alters("floor", b -> b.floor(2))
        .alters("registerOnly", LoadBalancerUpdaterBuilder::registerOnly)
        .alters("acceptManagedByCluster", LoadBalancerUpdaterBuilder::acceptManagedByCluster)
        .keeps("healthyLimit", b -> b.healthyLimit(OTHER))
        .keeps("surviving", b -> b.surviving("10.0.0.10"))
        .keeps("drainedLimit", b -> b.drainedLimit(OTHER))
        .keeps("callLimit", b -> b.callLimit(OTHER))
        // This module lacks the client of EC2.
        .hasTriedAllBut("instancesFrom");
  }

  /** The changes of one builder. No two that alter the step have the same fingerprint. */
  private static final class Trial<B> {
    private final Supplier<B> usual;
    private final Function<B, String> fingerprint;
    private final String original;
    private final Set<String> seen = new HashSet<>();
    private final Set<String> tried = new HashSet<>();

    Trial(Supplier<B> usual, Function<B, String> fingerprint) {
      this.usual = usual;
      this.fingerprint = fingerprint;
      this.original = fingerprint.apply(usual.get());
      seen.add(original);
    }

    Trial<B> alters(String setter, UnaryOperator<B> change) {
      tried.add(setter);
      assertThat(seen.add(fingerprint.apply(change.apply(usual.get())))).as(setter).isTrue();
      return this;
    }

    Trial<B> keeps(String setter, UnaryOperator<B> change) {
      tried.add(setter);
      assertThat(fingerprint.apply(change.apply(usual.get()))).as(setter).isEqualTo(original);
      return this;
    }

    void hasTriedAllBut(String... others) {
      Class<?> builder = usual.get().getClass();
      assertThat(
              Stream.of(builder.getMethods())
                  .filter(method -> method.getReturnType() == builder)
                  .map(Method::getName)
                  .filter(setter -> !tried.contains(setter)))
          .containsExactlyInAnyOrder(others);
    }
  }

  private String behindRestore(RecoveryStep<?> step) {
    return fingerprint(restorer().build(), step);
  }

  private String fingerprint(RecoveryStep<?>... all) {
    Runbook.Builder steps = Runbook.named("lost masters").clock(cluster.clock());
    List.of(all).forEach(step -> steps.step(step.operation(), step));
    return steps.build().plan().fingerprint();
  }

  private QuorumRestorerBuilder restorer() {
    return withoutSource().fromSnapshot(snapshot);
  }

  private QuorumRestorerBuilder withoutSource() {
    return cluster.restorer("m0").lost("m1", "m2");
  }

  private QuorumRestorerBuilder restorer(String etcd, String record) {
    return QuorumRestorer.on(cluster.host("m0"))
        .etcd(cluster.etcd(etcd))
        .member("m0", cluster.peerUrl(record))
        .lost("m1", "m2")
        .fromSnapshot(snapshot);
  }

  private CsrApprover.Builder approver(String node, String address) {
    return cluster.approver().expectNode(node, address).createdAfterRestore();
  }

  private CsrApprover.Builder approverSince(Instant time) {
    return cluster.approver().expectNode("m3", "10.0.0.13").createdAfter(time);
  }

  private MemberExpander.Builder growth(String member, String record, String host) {
    return cluster.expander("m0").add(member, cluster.peerUrl(record), cluster.host(host));
  }

  private DnsUpdaterBuilder zones() {
    return DnsUpdater.on(cluster.route53());
  }

  private static DnsUpdaterBuilder pointing(DnsUpdaterBuilder zone) {
    return zone.record("etcd-1", "10.0.0.13");
  }

  private LoadBalancerUpdaterBuilder groups() {
    return LoadBalancerUpdater.on(cluster.loadBalancing());
  }

  private static LoadBalancerUpdaterBuilder serving(LoadBalancerUpdaterBuilder group) {
    return group.targets("10.0.0.10", "10.0.0.13");
  }
}
