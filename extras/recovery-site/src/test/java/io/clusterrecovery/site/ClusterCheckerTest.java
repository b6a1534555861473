package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.HostState;
import io.clusterrecovery.Link;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.plan.Forecasts;
import io.clusterrecovery.internal.shared.plan.MasterNames;
import io.clusterrecovery.internal.shared.threads.TimeOuts;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import io.clusterrecovery.site.RecoveryReadiness.Answer;
import io.clusterrecovery.site.RecoveryReadiness.Disaster;
import io.clusterrecovery.site.internal.check.CheckFindings;
import io.clusterrecovery.site.internal.check.HealthForecast;
import io.clusterrecovery.site.internal.check.HostedOnMasters;
import io.clusterrecovery.site.internal.check.RouteForecast;
import io.clusterrecovery.site.internal.check.Scenario;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parts of a check that need no host. */
class ClusterCheckerTest {
  private static final String SITE =
      "platform: systemd\nssh: {config: config}\nmasters: {a: 127.0.0.1, b: 192.0.2.2, c: 192.0.2.3}\n";

  private static final Set<Scenario> B_LOST = Set.of(new Scenario(Disaster.MASTER_LOST, "b"));
  private static final Refusal SILENT =
      new Refusal(Code.ETCD_UNREACHABLE, "No answer.", "Correct the endpoint.");

  @TempDir Path folder;
  private final CheckFindings findings = new CheckFindings();

  private ClusterDescription read(String sshConfig) throws IOException {
    Files.writeString(folder.resolve("config"), sshConfig);
    return ClusterDescription.read(Files.writeString(folder.resolve("site.yaml"), SITE));
  }

  private RecoveryReadiness result() {
    MasterNames names = new MasterNames(Map.of());
    return new RecoveryReadiness(
        Instant.EPOCH,
        List.of("a", "b", "c"),
        findings.list(names),
        findings.warnings(names),
        Optional.of(Duration.ofHours(7)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ProxyJump core@192.0.2.2:22 | NOT_READY", "ProxyJump 192.0.2.9,alias | NOT_READY",
            "ProxyJump inner | NOT_READY", "ProxyCommand ssh -q -i key -W %h:%p alias | NOT_READY",
        "ProxyCommand kubectl exec -i pod -- nc %h %p | NOT_PROVEN",
            "ProxyCommand ssh -W 192.0.2.2:22 192.0.2.9 | READY", "ProxyJump 192.0.2.9 | READY",
            "ProxyJump none | READY"
      })
  void check_routeToOneMaster_isJudgedByWhatItNeeds(String route, Answer answer)
      throws IOException {
    try (ClusterDescription cluster =
        read(
            "Host 192.0.2.3\n%s\nHost alias\nHostName 192.0.2.2\nHost inner\nHostName 192.0.2.8\nProxyJump alias\n"
                .formatted(route))) {
      new RouteForecast(Insides.of(cluster), findings).check();
    }

    assertThat(result().answer(Disaster.QUORUM_LOST_OWN_DATA, "c")).isEqualTo(answer);
    assertThat(result().answer(Disaster.QUORUM_LOST_OWN_DATA, "b")).isEqualTo(Answer.READY);
  }

  @ParameterizedTest
  @CsvSource({
    "/dev/sda1, ext4, a",
    "192.0.2.2:/export, nfs4, b",
    "core@192.0.2.3:backups, fuse.sshfs, c",
    "//192.0.2.3/share, cifs, c",
    "192.0.2.9:/export, nfs4,",
    "s3fs, fuse.s3fs,"
  })
  void findHolder_mountOnTheMasterA_isItsServerOrThisMachine(
      String source, String type, String master) throws IOException {
    try (ClusterDescription cluster = read("")) {
      assertThat(
              new HostedOnMasters(Insides.of(cluster))
                  .findHolder(source, type)
                  .map(ClusterHost::name))
          .isEqualTo(Optional.ofNullable(master));
    }
  }

  @ParameterizedTest
  @CsvSource({"29, false, true", "31, false, false", "-1, false, false", "29, true, false"})
  void findEndingCertificates_byDaysLeft_warnsWithin30(int days, boolean rotated, boolean warns) {
    HostState host =
        new HostState(
            "a",
            new HostState.ClockReading(Duration.ZERO, Duration.ZERO),
            "off",
            Map.of(),
            Map.of(),
            List.of(
                new HostState.CertificateSpan(
                    "/apiserver.crt",
                    "CN=a",
                    Instant.MIN,
                    Instant.EPOCH.plus(Duration.ofDays(days)))),
            List.of());

    assertThat(
            HealthForecast.findEndingCertificates(List.of(host), rotated, Instant.EPOCH)
                .isPresent())
        .isEqualTo(warns);
  }

  @Test
  void toString_manyFindings_fitsOneScreenWithTheObstaclesFirst() {
    findings.warn("A certificate ends.");
    IntStream.range(10, 40)
        .forEach(i ->
            findings.refuse(
                new Refusal(Code.TOOL_MISSING, "Fault " + i, "Cure " + i),
                Set.of(new Scenario(Disaster.MASTER_LOST, "b"))));

    assertThat(result().toString().lines()).hasSizeLessThanOrEqualTo(30);
    assertThat(result().toString())
        .contains("lose the last 7 hours", "Fault 10\n  Next: Cure 10")
        .endsWith("22 more not shown: see details().");
    assertThat(result().details()).contains("Cure 39", "A certificate ends.");
  }

  @Test
  void toString_severalObstacles_numbersThemInTheirCells() {
    Scenario lost = new Scenario(Disaster.MASTER_LOST, "b");
    findings.refuse(
        new Refusal(Code.TOOL_MISSING, "No tool.", "Get one."),
        Set.of(lost, new Scenario(Disaster.QUORUM_LOST_BACKUP, "c")));
    assertThat(result().toString()).contains("Not ready: No tool.").doesNotContain("(1)");

    findings.refuse(new Refusal(Code.DISK_FULL, "No room.", "Free some."), Set.of(lost));

    assertThat(result().toString())
        .containsPattern("b +NOT READY \\(1,2\\) +ready +ready\n")
        .containsPattern("c +ready +ready +NOT READY \\(1\\)\n")
        .contains("Not ready (1): No tool.", "Not ready (2): No room.");
  }

  @Test
  void toString_obstacleDoesNotFit_isNotCitedByItsNumber() {
    Scenario a = new Scenario(Disaster.MASTER_LOST, "a");
    Scenario b = new Scenario(Disaster.MASTER_LOST, "b");
    Scenario c = new Scenario(Disaster.MASTER_LOST, "c");
    for (int i = 1; i < 20; i++) {
      findings.refuse(
          new Refusal(Code.TOOL_MISSING, "Fault " + i, "Cure " + i),
          Set.of(i == 1 ? a : b, new Scenario(Disaster.QUORUM_LOST_BACKUP, "b")));
    }
    findings.refuse(new Refusal(Code.TOOL_MISSING, "No tool.", "Get one."), Set.of(a, c));

    assertThat(result().toString())
        .containsIgnoringWhitespaces(
            "a NOT READY (1,...)", "b NOT READY (2,3,...)", "c NOT READY (...)")
        .doesNotContain("20");
    assertThat(result().details())
        .containsIgnoringWhitespaces(
            "a NOT READY (1,20)", "c NOT READY (20)", "Not ready (20): No tool.");
  }

  @Test
  void isReady_obstacleOnlyToAMissingRemedy_holds() {
    Set<Scenario> all = Set.of(new Scenario(Disaster.ALL_LOST, "a"));
    findings.refuse(new Refusal(Code.BACKUP_MISSING, "No store.", "Add one."), all);
    assertThat(result().isReady()).isFalse();

    findings.add(
        Answer.NO_REMEDY, new Refusal(Code.PLATFORM_UNSUPPORTED, "None.", "Keep an image."), all);

    assertThat(result().isReady()).isTrue();
    assertThat(result().answer(Disaster.ALL_LOST, "c")).isEqualTo(Answer.NO_REMEDY);
  }

  @ParameterizedTest
  @CsvSource({"1, true, READY, 2", "2, true, NOT_PROVEN, 2", "2, false, NOT_READY, 1"})
  void ask_noAnswer_isTriedAgainAndNotProvenOnlyAfterATimeOut(
      int failures, boolean late, Answer answer, int tries) {
    AtomicInteger made = new AtomicInteger();

    findings.ask(
        B_LOST,
        () -> {
          if (made.incrementAndGet() > failures) {
            return List.of();
          }
          TimeOuts.reportIfOne(late ? new SocketTimeoutException() : new ConnectException());
          return List.of(SILENT);
        });

    assertThat(result().answer(Disaster.MASTER_LOST, "b")).isEqualTo(answer);
    assertThat(made).hasValue(tries);
  }

  @Test
  void ask_faultSeenBeforeTheSecondTimeOut_stays() {
    AtomicInteger made = new AtomicInteger();

    findings.ask(
        B_LOST,
        () -> {
          TimeOuts.report();
          return made.incrementAndGet() == 1
              ? List.of(SILENT, new Refusal(Code.DISK_FULL, "No room.", "Free some."))
              : List.of(SILENT);
        });

    assertThat(result().findings(Answer.NOT_READY))
        .extracting(RecoveryReadiness.Finding::code)
        .containsExactly(Code.DISK_FULL);
    assertThat(result().toString())
        .contains("Not proven: No answer.")
        .doesNotContain("Correct the endpoint");
  }

  @Test
  void ask_readFailsInsideAPlan_warns() {
    findings.ask(
        B_LOST,
        () ->
            Forecasts.make(
                "plan",
                run -> {
                  UnreadNotes.add("the quota", "awk has failed.");
                  return List.of();
                }));

    assertThat(result().warnings())
        .containsExactly("The SDK cannot tell the quota. awk has failed.");
  }

  @ParameterizedTest
  @CsvSource({"PROVEN, false", "UNKNOWN, true"})
  void withUnclearedFaults_secondDiagnosis_clearsOnlyByAnAnswer(Link.State later, boolean stays) {
    Link broken = Link.of("a", Link.Part.SCHEDULER, Link.State.CRASHING);

    assertThat(
            HealthForecast.withUnclearedFaults(
                    List.of(Link.of("a", Link.Part.SCHEDULER, later)), List.of(broken))
                .contains(broken))
        .isEqualTo(stays);
  }

  @Test
  void toString_oneMistakeOnEachMaster_isOneEntry() {
    Map.of("a", "192.0.2.1", "b", "192.0.2.2", "c", "192.0.2.3")
        .forEach((name, address) ->
            findings.refuse(
                new Refusal(
                    Code.MEMBER_MISMATCH,
                    "%s is not %s.".formatted(name, address),
                    "Issue one for %s.".formatted(address)),
                Set.of(new Scenario(Disaster.MASTER_LOST, name))));

    assertThat(result().toString())
        .endsWith(
            "Not ready: a is not 192.0.2.1. Likewise for b and c.\n  Next: Issue one for 192.0.2.1. Do the same for the others.");
    assertThat(result().details()).contains("c is not 192.0.2.3.");
  }
}
