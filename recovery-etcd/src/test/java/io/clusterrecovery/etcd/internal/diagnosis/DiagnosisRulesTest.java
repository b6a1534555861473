package io.clusterrecovery.etcd.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import io.clusterrecovery.HostState;
import io.clusterrecovery.Link;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.MemberHealth.Data;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotFixture;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.components.Verdict;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.history.PastRestore;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.host.EtcdLog;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Operator;
import io.clusterrecovery.etcd.internal.ranking.EtcdDiagnosis;
import io.clusterrecovery.etcd.internal.ranking.Ranking;
import io.clusterrecovery.etcd.internal.restore.RestoreProgress;
import io.clusterrecovery.etcd.internal.status.MemberStatus;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.etcd.internal.status.StatusObservation;
import io.clusterrecovery.etcd.internal.storage.LogPosition;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.internal.shared.host.LockEntry;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order of the rules, on three hosts. {@code AllStatesTest} follows the advice to its end. */
class DiagnosisRulesTest {
  private static final List<String> NAMES = List.of("a", "b", "c");
  private static final List<EtcdMember> MEMBERS = voters(NAMES);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          serves  serves  serves  | HEALTHY          |                       |
          serves  serves  stopped | MINORITY_BROKEN  | START                 | c
          serves  serves  damaged | MINORITY_BROKEN  | REPLACE               | c
          serves  serves  blank   | MINORITY_BROKEN  | REPLACE               | c
          serves  serves  silent  | MINORITY_BROKEN  | SWITCH_ON             | c
          serves  serves  foreign | TWO_CLUSTERS     | REPLACE               | c
          stopped stopped foreign | TWO_CLUSTERS     | DISCARD               | c
          stopped damaged nodisk  | QUORUM_LOST      | CURE                  | c
          serves  serves  anew    | EMPTY_CLUSTER    | DISCARD               | c
          serves  serves  starved | MINORITY_BROKEN  | CURE                  | c
          serves  serves  differs | MEMBERS_DISAGREE | REPLACE               | c
          stopped stopped damaged | QUORUM_LOST      | START                 | a b
          full    stopped damaged | QUORUM_LOST      | CURE                  | a
          damaged stopped damaged | QUORUM_LOST      | RESTORE_OWN_DATA      | b
          badlog  stopped damaged | QUORUM_LOST      | RESTORE_OWN_DATA      | b
          stale   badlog  badlog  | QUORUM_LOST      | RESTORE_DATABASE_COPY | b
          slow    serves  foreign | TWO_CLUSTERS     | WAIT                  | a
          damaged damaged badlog  | NO_SOUND_DATA    | RESTORE_DATABASE_COPY | c
          damaged damaged damaged | NO_SOUND_DATA    | RESTORE_SNAPSHOT      | a
          stopped silent  silent  | QUORUM_LOST      | SWITCH_ON             | b c
          slow    slow    slow    | UNKNOWN          | WAIT                  | a b c
              serves  serves  slow    | UNKNOWN          | WAIT                  | c
              slow    silent  silent  | QUORUM_LOST      | SWITCH_ON             | b c
              stopped nologin damaged | UNKNOWN          | CURE                  | b
              unasked unasked silent  | UNKNOWN          | CURE                  | a b
              stopped beyond  beyond  | MINORITY_BROKEN  | CURE                  | b c
              damaged beyond  silent  | MINORITY_BROKEN  | CURE                  | b
              stopped lonely  silent  | UNKNOWN          | CURE                  | b
              serves  serves  beyond  | UNKNOWN          | CURE                  | c
          """)
  void decide_states_giveSituationAndFirstAdvice(
      String states, Situation situation, Advice.@Nullable Action action, @Nullable String hosts) {
    EtcdDiagnosis found = decide(observe(states));

    assertThat(found.situation()).isEqualTo(situation);
    assertThat(
            found.advice().stream()
                .findFirst()
                .map(first -> first.action() + " " + String.join(" ", first.hosts())))
        .isEqualTo(Optional.ofNullable(action).map(expected -> expected + " " + hosts));
  }

  @ParameterizedTest
  @CsvSource({
    "serves, serves, CURE [c] []",
    "serves, damaged, REPLACE [b] [c]",
    "stopped, damaged, RESTORE_OWN_DATA [a] [c]"
  })
  void decide_hostNeedsAnInstallation_doesNotLetItJoin(String a, String b, String expected) {
    MemberObservation like =
        answering("c", ProcessState.NOT_INSTALLED, Data.UNKNOWN, Optional.empty());
    ServiceState service =
        new ServiceState(
            ServiceState.Supervision.NOT_INSTALLED,
            "",
            0,
            EtcdLog.EMPTY,
            ServiceState.Controls.NONE,
            List.of(),
            false,
            true);
    MemberObservation bare = withService(like, service, List.of());

    Advice first = decide(look("a", a), look("b", b), bare).advice().get(0);

    assertThat(first.action() + " " + first.hosts() + " " + first.lost()).isEqualTo(expected);
    assertThat(first.reinstalled()).isEmpty();
  }

  /** All advice, in order. "unlisted" is a host that etcd does not list, and whose pod waits. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4.21 | serves  serves  serves   |
          4.21 | serves  serves  damaged  | REPLACE c
          4.21 | serves  serves  silent   | SWITCH_ON c, REPLACE c
          4.21 | serves  serves  unlisted | WAIT c, ADD c
          4.21 | serves  serves  left     | REPLACE c
          4.21 | serves  serves  kubelet  | 'RENEW '
          4.21 | kubelet silent  silent   | SWITCH_ON b c, RESTORE_OWN_DATA a
          4.21 | damaged stopped damaged  | RESTORE_OWN_DATA b
          4.16 | damaged stopped damaged  | RESTORE_SNAPSHOT b
          4.16 | damaged alone   damaged  | RESTORE_OWN_DATA b
          4.21 | damaged damaged badlog   | RESTORE_SNAPSHOT c
          """)
  void decide_onOpenShift_advisesOnlyWhatWorksBesideTheOperator(
      String release, String states, @Nullable String advice) {
    String[] each = states.split(" +", -1);
    boolean two = List.of("unlisted", "left").contains(each[2]);
    List<MemberObservation> looks =
        IntStream.range(0, 3)
            .mapToObj(
                i -> onOpenShift(NAMES.get(i), each[i], release, MEMBERS.subList(0, two ? 2 : 3)))
            .toList();

    EtcdDiagnosis found = decideOnOpenShift(looks, Set.of());

    assertThat(
            found.advice().stream()
                .map(one -> one.action() + " " + String.join(" ", one.hosts()))
                .collect(Collectors.joining(", ")))
        .isEqualTo(Objects.requireNonNullElse(advice, ""));
  }

  @ParameterizedTest
  @CsvSource({
    "serves, mute, true",
    "serves, blank, false",
    "serves, badlog, false",
    "stopped, mute, false"
  })
  void mayStarve_onlyIfNothingElseExplainsTheSilence(String peer, String own, boolean expected) {
    assertThat(HostLoad.mayStarve(look("c", own), List.of(look("a", peer)))).isEqualTo(expected);
  }

  @Test
  void decide_onOpenShiftTwoOfFiveAreLost_namesTheVendorsProcedure() {
    List<EtcdMember> five = voters(List.of("a", "b", "c", "d", "e"));
    List<MemberObservation> looks =
        five.stream()
            .map(member ->
                onOpenShift(
                    member.name(),
                    member.name().compareTo("d") < 0 ? "serves" : "silent",
                    "4.21",
                    five))
            .toList();

    EtcdDiagnosis found = decideOnOpenShift(looks, Set.of("d", "e"));

    assertThat(found.advice())
        .singleElement()
        .asString()
        .contains("'Replacing an unhealthy etcd member'", "d and e");
  }

  @ParameterizedTest
  @CsvSource({
    "unlisted, RESTORE_SNAPSHOT, b, 'a, which is an arbiter, has data up to revision 12'",
    "silent, SWITCH_ON, '', a restore needs a master"
  })
  void decide_arbiterHasTheNewestData_restoresOnlyOnAMaster(
      String master, Advice.Action action, String host, String words) {
    List<MemberObservation> looks =
        List.of(
            onOpenShift("a", "arbiter", "4.20", MEMBERS),
            onOpenShift("b", master, "4.20", MEMBERS),
            onOpenShift("c", "silent", "4.20", MEMBERS));

    List<Advice> advice = decideOnOpenShift(looks, Set.of("b", "c")).advice();

    assertThat(advice).extracting(Advice::action).containsExactly(action);
    assertThat(String.join(",", advice.get(0).hosts())).isEqualTo(host);
    assertThat(advice.get(0).text()).contains(words);
  }

  private static MemberObservation onOpenShift(
      String name, String state, String release, List<EtcdMember> members) {
    MemberObservation like =
        switch (state) {
          case "unlisted" -> answering(name, ProcessState.CRASHES, Data.NONE, Optional.empty());
          case "left" -> look(name, "silent");
          case "arbiter" ->
              answering(name, ProcessState.ANSWERS, Data.SOUND, view(name, "c1", 12, 1));
          case "alone" -> answering(name, ProcessState.ANSWERS, Data.SOUND, view(name, "c1", 9, 1));
          case "kubelet" ->
              look(name, "stopped")
                  .with(
                      Optional.empty(),
                      List.of(
                          new Cause(
                              Cause.Kind.CERTIFICATE_EXPIRED,
                              name,
                              "It is so.",
                              "Readmit the nodes.",
                              List.of())));
          default -> look(name, state);
        };
    Optional<MemberHistory> history =
        like.history()
            .map(seen ->
                new MemberHistory(
                    name,
                    seen.state(),
                    seen.owner(),
                    members,
                    seen.removed(),
                    seen.revision(),
                    seen.identity(),
                    false,
                    List.of()));
    ServiceState service =
        new ServiceState(
            ServiceState.Supervision.STARTED,
            release,
            0,
            EtcdLog.EMPTY,
            ServiceState.Controls.NONE,
            state.equals("kubelet") ? like.causes() : List.of(),
            state.equals("arbiter"));
    return new MemberObservation(
        name,
        name,
        peerUrl(name),
        like.status(),
        history,
        like.progress(),
        like.hash(),
        service,
        Optional.empty(),
        like.causes(),
        List.of());
  }

  @Test
  void decide_forcedMemberHasOvertakenTheMajorityThatItDropped_isAChoice() {
    View forced =
        new View(
            new WalHead("b", "c1"), List.of(MEMBERS.get(1)), Optional.empty(), 20, false, true, 1);
    MemberObservation alone = answering("b", ProcessState.SERVES, Data.SOUND, Optional.of(forced));

    assertThat(decide(look("a", "stopped"), alone, look("c", "stopped")).situation())
        .isEqualTo(Situation.TWO_CLUSTERS);
    assertThat(decide(look("a", "stopped"), alone, look("c", "silent")).advice().get(0).text())
        .contains("forced a new cluster without a")
        .doesNotContain("loses nothing");
  }

  @Test
  void decide_memberRestoredByHandHasAWrongPeerUrl_needsNoCommandOnAHost() {
    View restored =
        new View(
            new WalHead("b", "c2"), List.of(MEMBERS.get(1)), Optional.empty(), 5, false, true, 1);
    HostCommand update = new HostCommand("b", List.of("etcdctl", "member", "update"));
    MemberObservation alone =
        answering("b", ProcessState.SERVES, Data.SOUND, Optional.of(restored))
            .with(
                Optional.empty(),
                List.of(
                    new Cause(
                        Cause.Kind.WRONG_PEER_URL,
                        "b",
                        "It is so.",
                        "Correct it.",
                        List.of(update))));

    assertThat(decide(look("a", "stopped"), alone, look("c", "stopped")).advice())
        .filteredOn(advice -> advice.action() == Advice.Action.REPLACE)
        .singleElement()
        .satisfies(advice -> {
          assertThat(advice.hosts()).containsExactly("a", "c");
          assertThat(advice.commands()).isEmpty();
          assertThat(advice.text()).contains("seems restored by hand");
          assertThat(advice.needs()).isEqualTo(Advice.Need.CHOICE);
        });
  }

  @Test
  void skew_beyondTheLimitAndTheUncertainty_isACauseOnTheHostThatIsOff() {
    HostState.ClockReading right = new HostState.ClockReading(Duration.ZERO, Duration.ofSeconds(1));

    assertThat(HostReports.skew("a", right, "b", behindBy(7))).isEmpty();
    assertThat(HostReports.skew("a", right, "b", behindBy(8)).map(Cause::host)).hasValue("b");
  }

  private static HostState.ClockReading behindBy(int seconds) {
    return new HostState.ClockReading(Duration.ofSeconds(-seconds), Duration.ofSeconds(1));
  }

  /** The link is broken on a. */
  @ParameterizedTest
  @CsvSource({
    "ETCD, SETUP, stopped serves serves, CURE",
    "ETCD, SYMPTOM, stopped serves serves, START",
    "ETCD, SETUP, stopped stopped silent, CURE",
    "ETCD, SETUP, stopped damaged damaged, RESTORE_OWN_DATA",
    "KUBELET, STOPPED, serves serves serves, CURE",
    "KUBELET, STOPPED, stopped serves serves, START",
    "KUBELET, STOPPED, damaged serves serves, REPLACE",
    "SCHEDULER, SETUP, serves serves serves, CURE",
    "SCHEDULER, SETUP, serves serves damaged, REPLACE"
  })
  void decide_brokenLink_isCuredFirstOnlyIfEtcdGainsByIt(
      Link.Part part, Verdict.Basis basis, String states, Advice.Action first) {
    ClusterObservation seen = observe(states);
    Verdict broken =
        new Verdict(
            Link.of("a", part, Link.State.NOT_STARTED, "It is so."), basis, "Mend it.", List.of());

    assertThat(decide(ChainCauses.add(seen, List.of(broken), true)).advice().get(0).action())
        .isEqualTo(first);
  }

  @ParameterizedTest
  @CsvSource({
    "slow silent silent, RESTORE_SNAPSHOT, recover save",
    "badlog damaged silent, RESTORE_SNAPSHOT, This stops etcd on b",
    "serves serves damaged, REPLACE, Let c join again",
    "serves serves silent, REPLACE, let a new host take its place"
  })
  void decide_platformRestoresOnlySnapshots_advisesNoOtherSource(
      String states, Advice.Action action, String words) {
    ClusterObservation seen = observe(states);

    assertThat(decide(seen, new PlatformLimits(true, false, false), List.of()).advice())
        .filteredOn(advice -> advice.action() != Advice.Action.SWITCH_ON)
        .singleElement()
        .satisfies(advice -> assertThat(advice.action()).isEqualTo(action))
        .satisfies(advice -> assertThat(advice.text()).contains(words));
  }

  @ParameterizedTest
  @CsvSource({"2, 9, 2, 8, a", "2, 8, 2, 9, b", "2, 90, 3, 8, b"})
  void advice_twoSoundSurvivors_takesTheLaterLog(
      long termOfA, long indexOfA, long termOfB, long indexOfB, String best) {
    ClusterObservation seen =
        observe("stopped stopped damaged")
            .withLogs(
                Map.of(
                    "a", new LogPosition(termOfA, indexOfA),
                    "b", new LogPosition(termOfB, indexOfB)));

    Advice first =
        new RestoreAdviceRules(seen, MemberRoster.of(seen.members()), true, false).advice().get(0);

    assertThat(first.action()).isEqualTo(Advice.Action.RESTORE_OWN_DATA);
    assertThat(first.text())
        .contains("This keeps all that %s has.".formatted(best))
        .doesNotContain("But");
  }

  private static EtcdDiagnosis decide(
      Optional<Snapshot> snapshot, RunLeftovers leftovers, MemberObservation only) {
    return decide(
        new ClusterObservation(
            List.of(only),
            List.of(),
            Set.of(),
            snapshot,
            false,
            Optional.empty(),
            BackupPosition.NONE,
            RunLocks.NONE,
            leftovers,
            Set.of(),
            List.of(),
            Map.of(),
            List.of()));
  }

  static EtcdDiagnosis decide(
      ClusterObservation seen, PlatformLimits platform, List<MovedHosts.Moved> moved) {
    return new Ranking(DiagnosisRules.find(seen, platform, moved))
        .diagnosis(UnaryOperator.identity());
  }

  private static EtcdDiagnosis decide(ClusterObservation seen) {
    return decide(seen, new PlatformLimits(false, false, true), List.of());
  }

  private static EtcdDiagnosis decide(MemberObservation... looks) {
    return decide(observe(List.of(looks)));
  }

  private static EtcdDiagnosis decideOnOpenShift(List<MemberObservation> looks, Set<String> off) {
    return decide(
        new ClusterObservation(
            looks, List.of(), off, Optional.empty(), false, Optional.of(new OpenShift4Operator())));
  }

  /** The states of a, b and c. */
  static ClusterObservation observe(String states) {
    String[] each = states.split(" +", -1);
    return observe(List.of(look("a", each[0]), look("b", each[1]), look("c", each[2])));
  }

  private static ClusterObservation observe(List<MemberObservation> looks) {
    return new ClusterObservation(
        looks, List.of(), Set.of(), Optional.empty(), false, Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({"STARTING, Give it a minute", "STOPPED, data directory readable"})
  void decide_dataCannotBeRead_asksForPatienceOnlyWhileEtcdStarts(
      ProcessState process, String cure) {
    MemberObservation unread = answering("c", process, Data.UNKNOWN, Optional.empty());

    assertThat(decide(look("a", "serves"), look("b", "serves"), unread).advice())
        .singleElement()
        .satisfies(advice -> assertThat(advice.action()).isEqualTo(Advice.Action.CURE))
        .satisfies(advice -> assertThat(advice.text()).contains(cure));
  }

  @Test
  void decide_allRunAndNoneAnswers_doesNotClaimThatQuorumIsLost() {
    EtcdDiagnosis found = decide(look("a", "mute"), look("b", "mute"), look("c", "mute"));

    assertThat(found.situation()).isEqualTo(Situation.UNKNOWN);
    assertThat(found.summary()).contains("cannot tell", "a, b and c");
    assertThat(found.advice()).extracting(Advice::action).containsExactly(Advice.Action.WAIT);
  }

  /** The snapshot has revision 7, a stale member 3, and a stopped one 9. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          stale   | true  | 0 | restore the snapshot      | 2
          stopped | true  | 0 | from its own data         | 1
          stale   | false | 8 | restore the newest backup | 2
          stale   | true  | 8 | restore the newest backup | 2
          stopped | false | 8 | from its own data         | 1
          stopped | false | 1000000002 | The newest backup was not compared | 2
          """)
  void decide_severalSources_advisesTheOneThatRestoresMost(
      String state, boolean snapshot, long backup, String first, int alternatives) {
    EtcdDiagnosis found =
        decide(
            new ClusterObservation(
                List.of(look("a", state), look("b", "silent"), look("c", "silent")),
                List.of(),
                Set.of("b", "c"),
                snapshot ? Optional.of(snapshotOf(MEMBERS)) : Optional.empty(),
                false,
                Optional.empty(),
                new BackupPosition(backup, Map.of(), Optional.empty()),
                RunLocks.NONE));

    assertThat(found.advice()).hasSize(alternatives).first().asString().contains(first);
  }

  @ParameterizedTest
  @CsvSource({"500, EMPTY_CLUSTER", "9000000, HEALTHY"})
  void decide_installersObjectsAreMissing_isEmptyOnlyIfYoung(long revision, Situation situation) {
    MemberObservation[] looks =
        NAMES.stream()
            .map(name ->
                answering(name, ProcessState.SERVES, Data.SOUND, live(name, revision, true, true)))
            .toArray(MemberObservation[]::new);

    assertThat(decide(looks).situation()).isEqualTo(situation);
  }

  @ParameterizedTest
  @CsvSource({
    "LEFTOVER, UNKNOWN, stop cure",
    "LEFTOVER, NONE, stop cure",
    "SWAP, NONE, stop cure",
    "RUNTIME_DOWN, LOG_DAMAGED, stop cure",
    "PORT_TAKEN, NONE, stop cure",
    "ETCD_DOWN, NONE, stop cure",
    "LEFTOVER, SOUND, cure"
  })
  void decide_cureWouldLetEtcdStart_stopsTheSupervisorUnlessTheDataIsSound(
      Cause.Kind kind, Data data, String commands) {
    ServiceState service =
        new ServiceState(
            ServiceState.Supervision.STARTED,
            "3.6.16",
            0,
            EtcdLog.EMPTY,
            new ServiceState.Controls(
                List.of(), List.of(new HostCommand("a", List.of("stop"))), "", ""),
            List.of());
    Cause cause =
        new Cause(
            kind, "a", "It is so.", "Mend it.", List.of(new HostCommand("a", List.of("cure"))));
    MemberObservation like =
        answering(
            "a",
            ProcessState.STOPPED,
            data,
            data == Data.SOUND ? view("a", "c1", 9, 1) : Optional.empty());
    MemberObservation down = withService(like, service, List.of(cause));

    EtcdDiagnosis found = decide(down, look("b", "serves"), look("c", "serves"));

    assertThat(found.advice().get(0).commands())
        .isEqualTo(found.causes().get(0).commands())
        .extracting(command -> command.words().get(0))
        .containsExactly(commands.split(" ", -1));
  }

  @Test
  void decide_memberWasAlwaysAlone_isDoubtedBesideSilentHostsOrANewerSnapshot() {
    MemberObservation a = alone(ProcessState.SERVES, Data.SOUND, 2, Set.of());
    Optional<Snapshot> newer = Optional.of(snapshotOf(MEMBERS));

    assertThat(decide(a).situation()).isEqualTo(Situation.HEALTHY);
    assertThat(decide(a, look("b", "silent")).advice())
        .extracting(Advice::action)
        .containsExactly(Advice.Action.SWITCH_ON, Advice.Action.CURE);
    assertThat(decide(newer, RunLeftovers.NONE, a).situation()).isEqualTo(Situation.EMPTY_CLUSTER);
  }

  @ParameterizedTest
  @CsvSource({
    "damaged, a, VERIFIED, /s/cluster-recovery/runs/20260101-120000-9b1fa0/journal, resume 20260101-120000-9b1fa0; abandon",
    "damaged, , , /s/cluster-recovery/runs/20260101-120000/journal, resume 20260101-120000; abandon",
    "foreign, , , /own/20260101-120000/journal, resume /own/20260101-120000; abandon",
    "full, , , /s/cluster-recovery/runs/20260101-120000/rollback-journal, rollback 20260101-120000; abandon",
    "stopped, a, UNDONE, /own/20260101-120000/journal, rollback r1; abandon",
    "serves, a, NOT_MOVED, /own/20260101-120000/journal, abandon; resume /own/20260101-120000",
    "stopped, c, MOVED, /own/20260101-120000/journal, rollback r1; abandon",
    "stopped, b, VERIFIED, /own/20260101-120000/journal, abandon",
    "serves, , , /program/journal, abandon",
    "stopped, , , , abandon"
  })
  void decide_runHoldsLocks_advisesOnlyToEndIt(
      String state,
      @Nullable String survivor,
      RestoreProgress progress,
      @Nullable String journal,
      String commands) {
    String lock = new LockEntry("r1", "alice", "laptop", "7", Instant.EPOCH, journal, null).text();

    EtcdDiagnosis found =
        decide(
            new ClusterObservation(
                List.of(look("a", "serves"), look("b", "serves"), look("c", state)),
                List.of(),
                Set.of(),
                Optional.empty(),
                false,
                Optional.empty(),
                BackupPosition.NONE,
                new RunLocks(
                    Map.of("a", lock, "c", lock),
                    survivor == null
                        ? Map.of()
                        : Map.of("r1", new RunLocks.Restore(survivor, progress)))));

    assertThat(found.causes().get(0).evidence()).contains("run of alice has locked a and c");
    assertThat(found.advice())
        .extracting(Advice::action)
        .isSubsetOf(Advice.Action.RESUME, Advice.Action.ABANDON, Advice.Action.ROLL_BACK);
    assertThat(
            found.advice().stream()
                .flatMap(advice -> advice.commands().stream())
                .map(one -> String.join(" ", one.words()).replace("recover ", ""))
                .collect(Collectors.joining("; ")))
        .isEqualTo(commands.replace("abandon", "rollback r1 --abandon"));
  }

  @Test
  void decide_silentMemberHasNeverStarted_doubtsItsAddress() {
    EtcdMember added =
        new EtcdMember("b", "", List.of(peerUrl("b")), List.of(), EtcdMember.Role.VOTER);
    View two =
        new View(
            new WalHead("a", "c1"),
            List.of(MEMBERS.get(0), added),
            Optional.empty(),
            9,
            false,
            true,
            1);

    EtcdDiagnosis found =
        decide(
            answering("a", ProcessState.ANSWERS, Data.SOUND, Optional.of(two)),
            look("b", "silent"));

    assertThat(found.advice().get(0).text())
        .contains("added at https://b.test:2380", "do not reach");
  }

  @ParameterizedTest
  @CsvSource({"mute, OPEN, true", "mute, SILENT, false", "stopped, OPEN, false"})
  void deservesMoreTime_lateMember_onlyIfItCouldHaveQuorum(
      String state, PeerPort peer, boolean again) {
    List<HostToObserve> hosts = NAMES.stream().map(DiagnosisRulesTest::described).toList();
    StatusObservation.Reply late =
        new StatusObservation.Reply(
            Optional.empty(),
            Optional.empty(),
            Optional.of(EtcdCallException.noAnswer(peerUrl("a"), "status", "no answer")));
    MemberObserver.Seen seen =
        new MemberObserver.Seen(
            look("a", state),
            late,
            Elections.of("a", EtcdLog.EMPTY, Instant.EPOCH),
            behindBy(0),
            Map.of(),
            List.of(),
            List.of(),
            List.of());
    HostReports.Report report =
        new HostReports.Report(
            hosts.get(0),
            Optional.of(seen),
            Map.of(peerUrl("a"), PeerPort.OPEN, peerUrl("b"), peer),
            List.of(),
            Optional.empty());

    assertThat(HostReports.deservesMoreTime(report, hosts)).isEqualTo(again);
  }

  @Test
  void decide_leaderKeepsChanging_isNotCalledHealthy() {
    MemberObservation flapping =
        look("a", "serves").with(Optional.empty(), cause(Cause.Kind.UNSTABLE_LEADER, "a"));

    EtcdDiagnosis found = decide(flapping, look("b", "serves"), look("c", "serves"));

    assertThat(found.summary()).contains("leader keeps changing").doesNotContain("healthy");
    assertThat(found.advice()).extracting(Advice::action).containsExactly(Advice.Action.CURE);
  }

  private static Optional<View> live(String member, long revision, boolean bare, boolean complete) {
    return Optional.of(
        new View(
            new WalHead(member, "c1"), MEMBERS, Optional.empty(), revision, bare, complete, 1));
  }

  @ParameterizedTest
  @CsvSource({"-1, 0", "1, 99"})
  void withBackup_oldMemberComesBeforeTheRestoredOne_countsOnlyALaterBackup(
      int seconds, long revision) {
    PastRestore restore =
        new PastRestore(
            new RestoreRecord("r", "b", "", "c2", Instant.EPOCH.toString(), 5), List.of("a"));
    MemberObservation restored =
        answering("b", ProcessState.STOPPED, Data.SOUND, view("b", "c2", 5, 3), restore);
    ClusterObservation seen = observe(List.of(look("a", "stopped"), restored));

    assertThat(
            seen.withBackup(
                    since -> Instant.ofEpochSecond(seconds).isAfter(since) ? 99 : 0,
                    Map::of,
                    Optional.empty())
                .backup()
                .revision())
        .isEqualTo(revision);
  }

  @Test
  void decide_hostIsSilent_doesNotSayThatItsMemberIsDown() {
    assertThat(decide(look("a", "serves"), look("b", "serves"), look("c", "silent")).summary())
        .contains("the SDK sees only 2 of 3");
  }

  @Test
  void decide_twoCausesOnAHostHaveOneCure_namesTheHostOnce() {
    List<Cause> causes =
        Stream.of("/data is full.", "/log is full.")
            .map(seen -> new Cause(Cause.Kind.DISK_FULL, "c", seen, "Free space.", List.of()))
            .toList();
    MemberObservation full = look("c", "stopped").with(Optional.empty(), causes);

    assertThat(decide(look("a", "serves"), look("b", "serves"), full).advice().get(0).toString())
        .contains("On c: Free space.");
  }

  @Test
  void decide_onlyARemovedMemberHasData_saysHowToKeepIt() {
    View removed =
        new View(
            new WalHead("b", "c1"),
            MEMBERS.subList(0, 1),
            Optional.of(Set.of("b")),
            9,
            false,
            true,
            1);

    assertThat(
            decide(
                    look("a", "damaged"),
                    answering("b", ProcessState.CRASHES, Data.SOUND, Optional.of(removed)))
                .advice()
                .get(0)
                .text())
        .contains("b, which is no voter, has data up to revision 9");
  }

  @Test
  void decide_hostHasAnotherHostsMemberId_movesOnlyItsDataAside() {
    EtcdDiagnosis found =
        decide(
            look("a", "mute"),
            look("b", "mute"),
            answering("c", ProcessState.RUNS, Data.SOUND, view("a", "c1", 9, 1)));

    assertThat(found.summary()).startsWith("The data on c has the member id of a");
    assertThat(found.advice()).extracting(Advice::hosts).containsExactly(List.of("c"));
  }

  @Test
  void decide_runningMemberIsAheadOfTheQuorum_doesNotAdviseToEmptyIt() {
    assertThat(
            decide(
                    look("a", "serves"),
                    look("b", "serves"),
                    answering("c", ProcessState.RUNS, Data.SOUND, view("c", "c1", 12, 1)))
                .advice())
        .extracting(Advice::action)
        .containsExactly(Advice.Action.CURE);
  }

  @Test
  void decide_oneHostIsNotSeen_stillAdvisesTheProvenCure() {
    assertThat(decide(look("a", "full"), look("b", "nologin"), look("c", "stopped")).advice())
        .extracting(Advice::hosts)
        .containsExactly(List.of("b"), List.of("a"));
  }

  @ParameterizedTest
  @CsvSource({"mute, 2, WAIT", "mute, 3, CURE", "serves, 2, WAIT", "serves, 3, CURE"})
  void decide_membersRunAndDoNotServe_asksForPatienceOnlyInTheFirstMinute(
      String others, int overdue, Advice.Action action) {
    ClusterObservation seen = observe(others + " " + others + " mute");

    assertThat(
            decide(seen.withOverdue(Set.copyOf(NAMES.subList(0, overdue))))
                .advice()
                .get(0)
                .action())
        .isEqualTo(action);
  }

  /** a is alone in its list, at this revision. b and c have the revision 9. */
  @ParameterizedTest
  @CsvSource({
    "STOPPED, 1000000003, b, serves, b and c",
    "STOPPED, 1000000003, b, stopped, b and c",
    "STOPPED, 50, b, serves, b and c",
    "SERVES, 5, b, stopped, a",
    "SERVES, 5, '', stopped, b and c"
  })
  void decide_twoClusters_keepsTheOneWithTheClientsWritesFirst(
      ProcessState process, long revision, String removed, String others, String first) {
    MemberObservation a =
        alone(process, Data.SOUND, revision, removed.isEmpty() ? Set.of() : Set.of(removed));

    assertThat(decide(a, look("b", others), look("c", others)).advice().get(0).text())
        .startsWith("To keep the cluster on " + first + ",");
  }

  @Test
  void decide_oneSideHasNeverHadAWrite_doesNotOfferToKeepIt() {
    MemberObservation a = alone(ProcessState.SERVES, Data.SOUND, 1, Set.of());

    assertThat(decide(a, look("b", "serves"), look("c", "serves")).advice())
        .extracting(Advice::hosts)
        .containsExactly(List.of("a"));
  }

  @ParameterizedTest
  @CsvSource({
    "CRASHES, OUT_OF_STEP, RESTORE_SNAPSHOT",
    "STOPPED, SOUND, DISCARD",
    "STOPPED, NONE, RESTORE_SNAPSHOT"
  })
  void decide_loneHostHasLostItsData_asksForAnotherMasterBeforeASnapshot(
      ProcessState process, Data data, Advice.Action then) {
    MemberObservation a =
        data == Data.NONE
            ? answering("a", process, data, Optional.empty())
            : alone(process, data, 0, Set.of());

    EtcdDiagnosis found =
        decide(Optional.of(snapshotOf(MEMBERS.subList(0, 1))), RunLeftovers.NONE, a);

    assertThat(found.summary()).startsWith("a has lost its data").doesNotContain("quorum");
    assertThat(found.advice())
        .singleElement()
        .satisfies(advice -> {
          assertThat(advice.text()).startsWith("If a was not the only master");
          assertThat(advice.action()).isEqualTo(then);
          assertThat(advice.needs()).isNotEqualTo(Advice.Need.NOTHING);
        });
  }

  @Test
  void decide_onlyBlankDataBesideSilentHosts_advisesNoRestoreOfIt() {
    assertThat(decide(look("a", "blank"), look("b", "silent"), look("c", "silent")).advice())
        .extracting(Advice::action)
        .containsExactly(Advice.Action.SWITCH_ON, Advice.Action.RESTORE_SNAPSHOT);
  }

  @Test
  void decide_servingClusterOnlyDiffersFromTheSnapshot_advisesNoDiscard() {
    MemberObservation a = alone(ProcessState.SERVES, Data.SOUND, 5, Set.of());

    assertThat(decide(Optional.of(snapshotOf(MEMBERS)), RunLeftovers.NONE, a).advice())
        .singleElement()
        .satisfies(advice -> assertThat(advice.commands()).isEmpty())
        .asString()
        .contains("serves, 1 member, revision 5", "3 members, revision 7", "recover rewind");
  }

  @ParameterizedTest
  @CsvSource({"false, RESTORE_SNAPSHOT", "true, DISCARD"})
  void decide_discardedDataLiesAside_namesItFirst(boolean started, Advice.Action action) {
    RunLeftovers aside =
        new RunLeftovers(
            Map.of(),
            Map.of(),
            Map.of(),
            List.of(new RunLeftovers.Discarded("a", "/kept/etcd-learner-1", "/data", 290)));
    MemberObservation a =
        started
            ? alone(ProcessState.SERVES, Data.SOUND, 1, Set.of())
            : answering("a", ProcessState.STOPPED, Data.NONE, Optional.empty());

    Advice first = decide(Optional.empty(), aside, a).advice().get(0);

    assertThat(first.action()).isEqualTo(action);
    assertThat(first.text())
        .startsWith(
            "An earlier run has moved data aside: /kept/etcd-learner-1/member (revision 290) on a.")
        .contains("out of /data, put that one there");
  }

  private static MemberObservation alone(
      ProcessState process, Data data, long revision, Set<String> removed) {
    return answering(
        "a",
        process,
        data,
        Optional.of(
            new View(
                new WalHead("a", "c2"),
                MEMBERS.subList(0, 1),
                Optional.of(removed),
                revision,
                false,
                true,
                1)));
  }

  private static Snapshot snapshotOf(List<EtcdMember> members) {
    return SnapshotFixture.whole("00", members.toArray(EtcdMember[]::new));
  }

  static MemberObservation look(String name, String state) {
    return switch (state) {
      case "serves" -> answering(name, ProcessState.SERVES, Data.SOUND, view(name, "c1", 9, 1));
      case "differs" -> answering(name, ProcessState.SERVES, Data.SOUND, view(name, "c1", 9, 2));
      case "foreign" -> answering(name, ProcessState.STOPPED, Data.SOUND, view(name, "c2", 5, 3));
      case "blank" -> answering(name, ProcessState.RUNS, Data.SOUND, view(name, "c2", 0, 3));
      case "stale" -> answering(name, ProcessState.STOPPED, Data.SOUND, view(name, "c1", 3, 1));
      case "slow" -> answering(name, ProcessState.ANSWERS, Data.SOUND, live(name, 9, false, false));
      case "mute" -> answering(name, ProcessState.RUNS, Data.SOUND, view(name, "c1", 9, 1));
      case "stopped" -> answering(name, ProcessState.STOPPED, Data.SOUND, view(name, "c1", 9, 1));
      case "badlog" ->
          answering(name, ProcessState.CRASHES, Data.LOG_DAMAGED, view(name, "c1", 9, 1));
      case "damaged" ->
          answering(name, ProcessState.CRASHES, Data.DATABASE_DAMAGED, Optional.empty());
      case "full" ->
          look(name, "stopped").with(Optional.empty(), cause(Cause.Kind.DISK_FULL, name));
      case "nodisk" ->
          answering(name, ProcessState.CRASHES, Data.NONE, Optional.empty())
              .withCauses(cause(Cause.Kind.NOT_MOUNTED, name));
      case "anew" -> look(name, "blank").withCauses(cause(Cause.Kind.NOT_MOUNTED, name));
      case "starved" ->
          look(name, "mute")
              .withCauses(new HostLoad(2, 40, 0).explainSilence(name).stream().toList());
      case "unasked" ->
          MemberObservation.unseen(
              described(name), Host.NOT_ASKED, cause(Cause.Kind.NO_ACCESS, name));
      case "nologin" ->
          MemberObservation.unseen(
              described(name), Host.NO_LOGIN, cause(Cause.Kind.NO_ACCESS, name), "no key");
      case "beyond" -> look(name, "silent").withoutLogin(ProcessState.SERVES);
      case "lonely" -> look(name, "silent").withoutLogin(ProcessState.ANSWERS);
      case "silent" ->
          MemberObservation.unseen(described(name), Host.SILENT, List.of(), "no answer");
      default -> throw new IllegalArgumentException(state);
    };
  }

  private static List<Cause> cause(Cause.Kind kind, String host) {
    return List.of(new Cause(kind, host, "It is so.", "Mend it.", List.of()));
  }

  private static MemberObservation withService(
      MemberObservation like, ServiceState service, List<Cause> causes) {
    return new MemberObservation(
        like.name(),
        like.name(),
        peerUrl(like.name()),
        like.status(),
        like.history(),
        like.progress(),
        like.hash(),
        service,
        Optional.empty(),
        causes,
        List.of());
  }

  private static List<EtcdMember> voters(List<String> names) {
    return names.stream()
        .map(name ->
            new EtcdMember(name, name, List.of(peerUrl(name)), List.of(), EtcdMember.Role.VOTER))
        .toList();
  }

  private static MemberObservation answering(
      String name, ProcessState process, Data data, Optional<View> view, PastRestore... restores) {
    ServiceState service =
        new ServiceState(
            ServiceState.Supervision.STARTED,
            "3.6.16",
            0,
            EtcdLog.EMPTY,
            ServiceState.Controls.NONE,
            List.of());
    return new MemberObservation(
        name,
        name,
        peerUrl(name),
        new MemberStatus(Host.ANSWERS, process, data),
        view.map(seen ->
            new MemberHistory(
                name,
                process,
                Optional.of(seen.owner()),
                seen.members(),
                seen.removed(),
                seen.revision(),
                Optional.empty(),
                seen.bare(),
                List.of(restores))),
        view.map(seen ->
                new MemberObservation.Progress(
                    seen.revision(), seen.revision(), List.of(), seen.complete(), false))
            .orElse(MemberObservation.Progress.NONE),
        view.map(seen -> new EtcdClient.KeyHash(0, seen.hash())),
        service,
        Optional.empty(),
        List.of(),
        List.of());
  }

  private static Optional<View> view(String member, String cluster, long revision, int hash) {
    return Optional.of(
        new View(
            new WalHead(member, cluster), MEMBERS, Optional.empty(), revision, false, true, hash));
  }

  private static URI peerUrl(String name) {
    return URI.create("https://" + name + ".test:2380");
  }

  private static HostToObserve described(String name) {
    return new HostToObserve(
        name,
        Optional.of(
            new HostToObserve.Member(name, peerUrl(name), name, () -> mock(EtcdCluster.class))),
        mock(RemoteHost.class),
        List::of);
  }

  /** The data of a member. */
  private record View(
      WalHead owner,
      List<EtcdMember> members,
      Optional<Set<String>> removed,
      long revision,
      boolean bare,
      boolean complete,
      int hash) {}

  @ParameterizedTest
  @CsvSource({
    "mute silent silent, 1000000, true",
    "mute silent silent, 1, false",
    "serves serves serves, 1000000, false"
  })
  void dataBesideEtcdsFolder_isAdvisedBeforeARestore_onlyIfItIsAhead(
      String states, long revision, boolean advised) {
    List<String> words = List.of(states.split(" ", -1));
    List<MemberObservation> looks =
        List.of(look("a", words.get(0)), look("b", words.get(1)), look("c", words.get(2)));
    SpareData spare =
        new SpareData("a", "/var/lib/etcd.old/member", revision, looks.getFirst().identity());

    EtcdDiagnosis found =
        decide(
            new ClusterObservation(
                looks,
                List.of(),
                Set.of("b", "c"),
                Optional.empty(),
                false,
                Optional.empty(),
                BackupPosition.NONE,
                RunLocks.NONE,
                RunLeftovers.NONE,
                Set.of(),
                List.of(),
                Map.of(),
                List.of(spare)));

    assertThat(
            found.advice().stream()
                .limit(1)
                .anyMatch(first -> first.text().contains(spare.folder())))
        .isEqualTo(advised);
  }
}
