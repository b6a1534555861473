package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Link;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.ranking.Findings;
import io.clusterrecovery.site.internal.diagnosis.AdviceRemedies;
import io.clusterrecovery.site.internal.diagnosis.LinkSummary;
import io.clusterrecovery.site.internal.diagnosis.SiteObserver;
import io.clusterrecovery.site.internal.nodes.KubernetesCauses;
import io.clusterrecovery.site.internal.nodes.UndescribedNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkSummaryTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a API_SERVER CRASHING, b API_SERVER PROVEN | degraded: the API server on a crashes
          a SCHEDULER UNDEFINED, a API_SERVER PROVEN | down: the scheduler on a is missing
          a API_SERVER CRASHING, b HOST UNKNOWN      | degraded: the API server on a crashes
          a ETCD CRASHING, b HOST UNKNOWN            | degraded: etcd on a crashes
              a ETCD NOT_READY, a API_SERVER PROVEN      | degraded: etcd on a is not ready
              a NODE NOT_READY, b KUBELET NOT_STARTED    | degraded: the kubelet on b does not run
          a API_SERVER UNKNOWN                       | not proven healthy: the SDK cannot ask the API server on a
          a SCHEDULER STARTING                       | not proven healthy: the scheduler on a is starting
          """)
  void headline_namesTheMostBasicLink_andSaysDownOnlyIfNoHostServes(String links, String expected) {
    LinkSummary chain =
        new LinkSummary(
            Stream.of(links.split(", ", -1))
                .map(link -> link.split(" ", -1))
                .map(words -> Link.of(words[0], Part.valueOf(words[1]), State.valueOf(words[2])))
                .toList());

    assertThat(chain.headline(false, Situation.UNKNOWN, List.of(), Optional.empty()))
        .startsWith("The control plane is " + expected);
  }

  @ParameterizedTest
  @CsvSource({
    "QUORUM_LOST, is down",
    "NO_SOUND_DATA, is down",
    "TWO_CLUSTERS, is split",
    "EMPTY_CLUSTER, started empty",
    "MEMBERS_DISAGREE, is unsafe"
  })
  void headline_etcdAsAWholeIsBroken_outweighsEachLink(Situation etcd, String words) {
    for (State state : State.values()) {
      assertThat(
              new LinkSummary(List.of(Link.of("a", Part.SCHEDULER, state)))
                  .headline(false, etcd, List.of(), Optional.empty()))
          .contains(words)
          .doesNotContain("scheduler");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "NOSPACE, HEALTHY, NOT_READY, down: etcd's database has reached its quota",
    "SLOW_DISK, UNKNOWN, UNKNOWN, not healthy: etcd's disk on a is too slow",
    "DISK_FULL, QUORUM_LOST, WAITING, down: etcd's disk on a is full",
    "CLOCK_SKEW, QUORUM_LOST, WAITING, down: etcd has no quorum"
  })
  void headline_namesTheFirstCause_andNotItsVictim(
      Cause.Kind kind, Situation etcd, State victim, String words) {
    Cause first = new Cause(kind, "a", "It is so.", "Mend it.", List.of());

    assertThat(
            new LinkSummary(List.of(Link.of("a", Part.SCHEDULER, victim)))
                .headline(false, etcd, List.of(first), Optional.of(first)))
        .contains(words);
  }

  @Test
  void unproven_leasesAreRenewed_admitsThatNoWorkWasTried() {
    LinkSummary chain =
        new LinkSummary(
            List.of(
                Link.of("a", Part.API_SERVER, State.PROVEN),
                Link.of("a", Part.CONTROLLER_MANAGER, State.PROVEN).withRenewal(Instant.EPOCH)));

    assertThat(chain.unproven())
        .containsExactly(
            "new workloads start (the SDK creates none)",
            "the scheduler does its work (the SDK has found none)");
  }

  @Test
  void headline_faultBesideAnUnknownLink_isNotHealthy() {
    LinkSummary chain = new LinkSummary(List.of(Link.of("a", Part.SCHEDULER, State.UNKNOWN)));
    Cause pressure = new Cause(Cause.Kind.REPORTED_FAULT, "a", "DiskPressure.", "", List.of());

    assertThat(chain.headline(false, Situation.HEALTHY, List.of(pressure), Optional.of(pressure)))
        .endsWith("is not healthy.");
  }

  @Test
  void otherNodes_masterWithAnEtcdOfItsOwn_makesTwoClusters() {
    Master other = new Master("m2", "10.0.0.2");
    Findings found =
        Ranked.findings(Situation.HEALTHY)
            .and(
                UndescribedNodes.judge(
                        "a", Map.of(other, false), Map.of(), true, Optional.of("a"), Set.of(other))
                    .find());

    assertThat(found.situation()).isEqualTo(Situation.TWO_CLUSTERS);
    assertThat(Ranked.diagnosis(found).advice())
        .singleElement()
        .asString()
        .contains("m2: 10.0.0.2")
        .doesNotContain("delete node");
  }

  @Test
  void advice_sshOptionsWereGiven_hasThemInEachQuotedCommand(@TempDir Path folder)
      throws IOException {
    Master separate = new Master("m2", "10.0.0.2");
    Map<Master, Boolean> others = Map.of(separate, false, new Master("m3", "10.0.0.3"), false);
    Findings found =
        Ranked.findings(Situation.HEALTHY)
            .and(
                UndescribedNodes.judge(
                        "a", others, Map.of(), true, Optional.of("a"), Set.of(separate))
                    .find());
    Path config = Files.createFile(folder.resolve("my $1"));
    Path site =
        Files.writeString(
            folder.resolve("site.yaml"), "platform: systemd\nmasters: {a: 192.0.2.1}");
    String options = "--ssh-config '%s' --no-forwarding".formatted(config);
    String[] commands = {
      "'recover init %s a -o FILE'".formatted(options),
      "'recover diagnose %s 10.0.0.3'".formatted(options),
      "'recover add %s a --new m3=10.0.0.3'".formatted(options)
    };

    try (ClusterDescription cluster =
        ClusterDescription.reader().sshConfig(config).withoutForwarding().read(site)) {
      AdviceRemedies remedies =
          new AdviceRemedies(
              Insides.of(cluster), Optional.empty(), List.of(), Optional.empty(), List.of());
      Diagnosis diagnosis =
          new Diagnosis(
              new SiteObserver.Seen(
                  found, remedies, new LinkSummary(List.of()), List.of(), List.of()));

      assertThat(diagnosis.toString()).containsIgnoringWhitespaces(commands[0]);
      assertThat(diagnosis.causes().stream().map(Cause::cure).collect(Collectors.joining()))
          .contains(commands);
    }
  }

  @Test
  void findDisjoint_rotationOrNoAnswer_isNoCause() {
    assertThat(
            KubernetesCauses.findDisjoint(
                Map.of("a", Set.of("x"), "b", Set.of("x", "y"), "c", Set.of()), "", ""))
        .isEmpty();
    assertThat(
            KubernetesCauses.findDisjoint(
                    Map.of("a", Set.of("y"), "b", Set.of("x"), "c", Set.of("x")), "Keys.", "")
                .orElseThrow())
        .hasToString("a: Keys. b, c: x; a: y.");
  }

  @ParameterizedTest
  @CsvSource({"0, 5, 0, 0", "1, 1, 1, 0", "2, 2, 0, 1", "2, 3, 1, 0", "3, 6, 1, 0", "3, 5, 0, 1"})
  void otherNodes_deadWorkers_areANoteUnlessTheyAreMost(int dead, int all, int notes, int causes) {
    Map<Master, Boolean> workers =
        IntStream.range(0, all)
            .boxed()
            .collect(Collectors.toMap(i -> new Master("w" + i, ""), i -> i >= dead));

    UndescribedNodes found =
        UndescribedNodes.judge("a", Map.of(), workers, true, Optional.of("a"), Set.of());

    assertThat(found.notes()).hasSize(notes);
    assertThat(found.causes()).hasSize(causes);
  }

  @ParameterizedTest
  @CsvSource({"false, true, NODE", "true, true, ETCD", "false, false, NODE", "true, false, ''"})
  void otherNodes_masterWithoutAMember_failsUnlessItIsReadyAndEtcdIsApart(
      boolean ready, boolean stacked, String part) {
    UndescribedNodes found =
        UndescribedNodes.judge(
            "a",
            Map.of(new Master("m2", "10.0.0.2"), ready),
            Map.of(),
            stacked,
            Optional.of("a"),
            Set.of());

    assertThat(found.links().stream().map(link -> link.part().name()).collect(Collectors.joining()))
        .isEqualTo(part);
    assertThat(found.links()).noneMatch(link -> link.state() == Link.State.UNDEFINED);
  }

  @Test
  void whyUnknown_linkWithoutEvidence_namesTheLinkBelow() {
    LinkSummary chain =
        new LinkSummary(
            List.of(
                Link.of("a", Part.API_SERVER, State.STALLED, "stale"),
                Link.of("a", Part.SCHEDULER, State.UNKNOWN)));

    assertThat(chain.whyUnknown("a"))
        .contains("Unknown, because the API server on a has a stale cache: scheduler.");
    assertThat(chain.whyUnknown("b")).isEmpty();
  }
}
