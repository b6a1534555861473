package io.clusterrecovery.testkit.memory;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.withSettings;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Event;
import io.clusterrecovery.Fact;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterDiagnoser;
import io.clusterrecovery.site.Diagnosis;
import io.clusterrecovery.site.MasterChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts that this machine cannot ask, as behind a proxy whose token has expired. */
class UnaskedHostsTest {
  private static final String REASON = "Token has expired";
  private final Set<String> unasked = ConcurrentHashMap.newKeySet();
  private final AtomicInteger requests = new AtomicInteger();
  @TempDir Path folder;
  private InMemoryCluster cluster;
  private Path snapshot;

  @BeforeEach
  void start() {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.write("/saved");
    snapshot = cluster.saveSnapshot();
    unasked.add("m1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void plan_lostHostIsOn_isRefusedUntilTheLoginWorks(boolean asMemberHost) {
    QuorumRestorerBuilder restorer =
        asMemberHost
            ? withoutQuorum().lost("m1").memberHost("m1", host("m1"))
            : withoutQuorum().lostHost("m1", host("m1"));

    assertThat(book(restorer).build().plan().refusals())
        .singleElement()
        .asString()
        .contains("QUORUM_UNKNOWN", "is on", REASON, "Renew it.", "acceptUncheckedHost(\"m1\")");

    unasked.clear();
    assertThat(requireNonNull(book(restorer).build().plan().steps().get(0).plan()).facts())
        .extracting(Fact::name)
        .contains("m1 stays off");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void run_lostHostIsOffOrAccepted_showsTheReasonAndRestores(boolean off) {
    QuorumRestorerBuilder restorer = withoutQuorum().lostHost("m1", host("m1"));
    if (off) {
      cluster.lose("m1");
    } else {
      restorer.acceptUncheckedHost("m1");
    }
    Runbook book = book(restorer).build();

    RunbookPlan plan = book.plan();
    book.run(plan).orThrow();

    assertThat(plan.toString()).contains("unseen   m1: " + REASON);
    assertThat(cluster.voters()).containsExactly("m0");
  }

  @Test
  void plan_unlistedHostCannotBeAsked_isRefusedWithTheReason() {
    cluster.carryOut(withoutQuorum().lost("m1").acceptUncheckedHost("m1").build());
    cluster.write("/later");
    Path alone = cluster.saveSnapshot();
    cluster.stopEtcd("m0");

    RunbookPlan plan =
        book(cluster.restorer("m0").fromSnapshot(alone).memberHost("m1", host("m1")))
            .build()
            .plan();

    assertThat(plan.refusals()).anyMatch(refusal -> refusal.found().contains(REASON));
  }

  @Test
  void run_lostHostReturnsAfterThePlan_isStoppedByTheGate() {
    QuorumRestorerBuilder restorer = withoutQuorum().lostHost("m1", host("m1"));
    cluster.cutOff("m1");

    Report report =
        book(restorer)
            .listener(event -> {
              if (event instanceof Event.ChangeStarted) {
                cluster.reconnect("m1");
              }
            })
            .build()
            .run();

    assertThat(report.failure()).hasMessageContaining(REASON);
    cluster.startEtcd("m1");
    assertThat(cluster.voters()).hasSize(3);
  }

  @Test
  void diagnose_noHostCanBeAsked_blamesThisMachineUntilTheyAreCalledLost() throws IOException {
    unasked.addAll(List.of("m0", "m2"));

    Diagnosis found = ClusterDiagnoser.on(site()).build().diagnose();
    Diagnosis lost = ClusterDiagnoser.on(site()).lost("m0", "m1", "m2").build().diagnose();

    assertThat(found.members())
        .extracting(MemberHealth::host)
        .containsOnly(MemberHealth.Host.NOT_ASKED);
    assertThat(found.advice()).extracting(Advice::action).containsExactly(Advice.Action.CURE);
    assertThat(found.toString()).contains(REASON, "This machine could not ask");
    assertThat(lost.members())
        .extracting(MemberHealth::host)
        .containsOnly(MemberHealth.Host.SILENT);
  }

  @ParameterizedTest
  @CsvSource({"false, NO_LOGIN, CURE", "true, SILENT, SWITCH_ON"})
  void diagnose_anotherHostTriesThePorts_tellsOnFromOff(
      boolean off, MemberHealth.Host host, Advice.Action first) throws IOException {
    cluster.stopEtcd("m1");
    if (off) {
      cluster.lose("m1");
    }

    Diagnosis found = ClusterDiagnoser.on(site()).build().diagnose();

    assertThat(found.members().get(1).host()).isEqualTo(host);
    assertThat(found.advice().get(0).action()).isEqualTo(first);
    assertThat(found.toString()).contains(REASON);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void remove_hostCannotBeAsked_leavesATaskIfItIsOn(boolean off) throws IOException {
    if (off) {
      cluster.lose("m1");
    }
    Runbook book =
        MasterChange.of(site()).remove("m1").build().runbook().clock(cluster.clock()).build();

    RunbookPlan plan = book.plan();
    book.run(plan).orThrow();

    assertThat(plan.toString()).contains(REASON);
    assertThat(plan.remaining())
        .filteredOn(task -> task.startsWith("Stop etcd and the API server on m1"))
        .hasSize(off ? 0 : 1);
    assertThat(cluster.voters()).containsExactly("m0", "m2");
  }

  @Test
  void replace_hostsCannotBeAsked_isRefusedWithTheReason() throws IOException {
    MasterChange change = MasterChange.of(site()).replace("m1");

    assertThatThrownBy(change::build).hasMessageContainingAll("HOST_UNREACHABLE", REASON);
    unasked.addAll(List.of("m0", "m2"));
    assertThatThrownBy(change::build).hasMessageContainingAll("any master that stays", REASON);

    unasked.clear();
    cluster.run(change.build()).orThrow();
  }

  @Test
  void siteFile_hostListsOnlyItself_keepsAFormerMemberThatIsOnAndWasNotAsked() throws IOException {
    cluster.carryOut(withoutQuorum().lost("m1").acceptUncheckedHost("m1").build());
    RemoteHost seed = spy(cluster.host("m0"));
    doAnswer(call -> answerDiscovery(call.getArgument(0))).when(seed).run(any(Command.class));

    String text =
        ClusterDescription.reader()
            .platform(cluster.description().platform())
            .sshConfig(Files.writeString(folder.resolve("ssh_config"), "ProxyCommand false\n"))
            .hosts(
                Map.of(
                    "m0",
                    seed,
                    cluster.address("m1"),
                    host("m1"),
                    cluster.address("m2"),
                    host("m2")))
            .snapshot(snapshot)
            .siteFile("m0");

    assertThat(text).contains(cluster.address("m1")).doesNotContain(cluster.address("m2"));
  }

  /** The model has no answers for the scripts that only discovery runs. */
  private CommandResult answerDiscovery(Command command) {
    return switch (HostScripts.nameOf(command)) {
      case "node-name.sh" ->
          new CommandResult(0, "m0\n" + cluster.address("m0"), "", Duration.ZERO);
      case "find-kubeconfig.sh" -> new CommandResult(0, "", "", Duration.ZERO);
      case "sh", "timeout" -> new CommandResult(1, "", "", Duration.ZERO);
      default -> cluster.host("m0").run(command);
    };
  }

  private QuorumRestorerBuilder withoutQuorum() {
    cluster.lose("m2");
    cluster.stopEtcd("m1");
    return cluster.restorer("m0").fromSnapshot(snapshot).lost("m2");
  }

  private Runbook.Builder book(QuorumRestorerBuilder restorer) {
    Runbook.Builder book = Runbook.named("recover").clock(cluster.clock());
    book.step("restore quorum", restorer.build());
    return book;
  }

  private ClusterDescription site() throws IOException {
    ClusterDescription plain = cluster.description();
    Files.writeString(folder.resolve("ssh_config"), "ProxyCommand false\n");
    return ClusterDescription.reader()
        .platform(plain.platform())
        .hosts(Stream.of("m0", "m1", "m2").collect(Collectors.toMap(cluster::address, this::host)))
        .read(Files.writeString(folder.resolve("site.yaml"), plain.text()));
  }

  /** No two failures have the same words. */
  private RemoteHost host(String name) {
    RemoteHost real = cluster.host(name);
    Set<String> calls = Set.of("run", "read", "does");
    return mock(
        real.getClass(),
        withSettings()
            .spiedInstance(real)
            .defaultAnswer(call -> {
              if (unasked.contains(name) && calls.contains(call.getMethod().getName())) {
                String found = "%s (request %s).".formatted(REASON, requests.incrementAndGet());
                throw Reach.NOT_ASKED.mark(
                    Refusals.refused(Code.HOST_UNREACHABLE, found, "Renew it."));
              }
              return call.callRealMethod();
            }));
  }
}
