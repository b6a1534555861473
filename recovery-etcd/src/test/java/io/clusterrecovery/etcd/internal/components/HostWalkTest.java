package io.clusterrecovery.etcd.internal.components;

import static io.clusterrecovery.etcd.internal.components.PrintedMaster.NOW;
import static io.clusterrecovery.etcd.internal.components.PrintedMaster.journal;
import static io.clusterrecovery.etcd.internal.components.PrintedMaster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Link;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.host.LogLine;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostWalkTest {
  private static final String API = "kube-apiserver";
  private static final String SCHEDULER = "kube-scheduler";
  private static final String ERROR = "E0101 00:00:00.1 1 a.go:1] ";

  private static final String REFUSED = "dial tcp 10.0.0.1:6443: connect: connection refused";

  private final PrintedMaster master = new PrintedMaster();

  @Test
  void walk_allIsProvenAndSteady_readsNoLog() {
    assertThat(master.walk()).hasSize(8).allMatch(verdict -> verdict.link().isProven());
    assertThat(master.host.commands()).hasSize(1);
  }

  /** Ages are in seconds; the run has ended 20 s ago. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # process | API  | count | ending                        | line                   | state    | evidence
                    | 3000 | 4     | FinishedAt:9 ExitCode:1       | Error: unknown flag: x | CRASHING | 4 restarts, and last ended with status 1: "Error: unknown flag: x"
          2         | 3000 | 4     | FinishedAt:9 ExitCode:1       | Error: no such file    | CRASHING | no such file
                    | 3000 | 4     | ExitCode:137 Reason:OOMKilled | some other line        | CRASHING | with signal 9, out of memory.
                    | 3000 | 4     | ''                            | its last words         | CRASHING | its last words
                    | 10   | 4     | FinishedAt:9 ExitCode:1       | leaderelection lost    | STARTING | is starting
                    | 3000 | 4     | FinishedAt:9 ExitCode:1       | leaderelection lost    | CRASHING | leaderelection lost
          5         | 3000 | 4     | FinishedAt:9 ExitCode:1       | leaderelection lost    | STARTING | is starting
              30        | 3000 | 0     | FinishedAt:0 ExitCode:0       | E0101 0:0 1 a:1] no    | STARTING | error of kube-scheduler is: "no"
          61        | 3000 | 0     | FinishedAt:0 ExitCode:0       | E0101 0:0 1 a:1] no    | NOT_READY | error of kube-scheduler is: "no"
                    | 3000 | 0     | FinishedAt:0 ExitCode:0       | the wrapper waits      | NOT_STARTED | the wrapper waits
          """)
  void walk_podWithoutProof_namesTheStageInItsOwnWords(
      Integer process,
      int api,
      int count,
      String ending,
      String line,
      State state,
      String evidence) {
    master.proof(Part.SCHEDULER, State.NOT_READY);
    master.ages.compute(SCHEDULER, (name, old) -> process);
    master.ages.put(API, api);
    master.runs.put(SCHEDULER, run(SCHEDULER, count, 20, ending, line));

    assertFirst(Part.SCHEDULER, state, evidence);
  }

  @ParameterizedTest
  @CsvSource({"59, STARTING", "61, NOT_STARTED"})
  void walk_noProcessComes_isStartingOnlyForAWhile_andOlderRunsDoNotCount(
      int changed, State state) {
    master.ages.remove(SCHEDULER);
    master.runs.put(
        SCHEDULER,
        "changed="
            + (NOW - changed)
            + "\n"
            + run(SCHEDULER, 5, 70, "ExitCode:1 Reason:Error", "Error: old"));

    assertFirst(Part.SCHEDULER, state, "some-image");
  }

  @Test
  void walk_kubeletBlamesAHookOfAnEtcdThatHasEnded_quotesEtcdToo() {
    master.ages.remove("etcd");
    master.proofs.keySet().forEach(part -> master.proof(part, State.NOT_READY));
    master.runs.put(
        "etcd",
        journal("supervisor", 4, ERROR + "Error syncing pod: PostStartHook failed")
            + run(
                "etcd",
                3,
                5,
                "exitCode:1 reason:Error",
                "2019-10-16 03:00:00.1 E | etcdmain: multiple discovery or bootstrap flags are set"));

    assertFirst(Part.ETCD, State.NOT_STARTED, "multiple discovery or bootstrap flags");
  }

  @Test
  void walk_sandboxOrInitContainerFails_quotesTheirWords_andTheRestWaits() {
    master.ages.remove("etcd");
    master.proofs.keySet().forEach(part -> master.proof(part, State.NOT_READY));
    master.runs.put(
        "etcd",
        journal(
            "supervisor", 5, ERROR + "Error syncing pod: CreatePodSandboxError: no sandbox image"));
    assertFirst(Part.RUNTIME, State.NOT_READY, "no sandbox image");

    master.runs.put("etcd", run("check", 3, 5, "exitCode:1 reason:Error", "wrong node address"));
    assertFirst(Part.ETCD, State.NOT_STARTED, "init container check fails: \"wrong node address\"");
    assertThat(master.walk().stream().skip(4))
        .hasSize(4)
        .allMatch(verdict -> verdict.link().state() == State.WAITING);
  }

  @ParameterizedTest
  @CsvSource({
    "failed to get sandbox image, If the sandbox image",
    "expected slice:prefix:name for systemd cgroups, Give the kubelet and containerd the same cgroup driver",
    "no space left on device, Correct the quoted error"
  })
  void walk_sandboxFails_advisesOnlyWhatTheErrorShows(String error, String cure) {
    master.ages.remove(SCHEDULER);
    master.runs.put(
        SCHEDULER,
        journal("supervisor", 5, ERROR + "Error syncing pod: CreatePodSandboxError: " + error));

    assertThat(assertFirst(Part.RUNTIME, State.NOT_READY, error).cure()).startsWith(cure);
  }

  @Test
  void walk_proxyAnswersAtTheApiServersPort_blamesTheApiServer() {
    master.ages.remove("kube-apiserver");
    String error = "listen tcp 0.0.0.0:6443: bind: address already in use";
    master.runs.put(
        "kube-apiserver", run("kube-apiserver", 3, 5, "exitCode:1 reason:Error", ERROR + error));

    assertFirst(Part.API_SERVER, State.CRASHING, error);
  }

  @Test
  void walk_youngApiServerLacksItsKey_doesNotAdviseWaiting() {
    master.proof(Part.API_SERVER, State.NOT_READY);
    master.ages.put("kube-apiserver", 10);
    master.runs.put(
        "kube-apiserver",
        run(
            "kube-apiserver",
            0,
            2,
            "",
            ERROR + "cacher (secrets): identity transformer tried to read encrypted data"));

    assertThat(assertFirst(Part.API_SERVER, State.NOT_READY, "cannot decrypt").cure())
        .contains("--encryption-provider-config");
  }

  @Test
  void walk_apiServerCannotBeAsked_stillShowsAnInvalidScheduler() {
    master.proof(Part.API_SERVER, State.UNKNOWN);
    master.ages.remove(SCHEDULER);
    master.manifests.put(SCHEDULER, "a: b\n c: d: e");

    assertThat(master.walk().stream().map(Verdict::link).filter(link -> link.state().isBroken()))
        .extracting(Link::part)
        .containsExactly(Part.SCHEDULER);
  }

  @Test
  void walk_controllerEndedBeforeItsServerBegan_needsOnlyAnotherStart() {
    master.ages.remove(SCHEDULER);
    master.ages.put(API, 100);
    master.runs.put(
        SCHEDULER, run(SCHEDULER, 6, 120, "ExitCode:1", "Error: unable to load a ConfigMap"));

    assertThat(assertFirst(Part.SCHEDULER, State.CRASHING, "unable to load").command())
        .containsExactly("systemctl", "restart", "kubelet");
  }

  @Test
  void walk_staleCache_provesNoClientByItsLease() {
    master.proof(Part.API_SERVER, State.STALLED);

    assertThat(master.walk().stream().skip(4).map(verdict -> verdict.link().state()))
        .containsExactly(State.STALLED, State.WAITING, State.WAITING, State.WAITING);
  }

  @ParameterizedTest
  @CsvSource({"5, STARTING", "20, UNKNOWN"})
  void walk_apiServerDeniesTheLogin_isStartingOnlyAtFirst(int age, State state) {
    master.proof(Part.API_SERVER, State.UNKNOWN);
    master.ages.put(API, age);

    assertFirst(Part.API_SERVER, state, "");
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, closed, Start the server of port 6443 on m0",
    "*, dropped, Open port 6443 in the firewall of m0",
    "*, open, The SDK knows no cure"
  })
  void walk_loggedRefusal_getsTheCureOfWhatFailsNow(String listener, String port, String cure) {
    master.proof(Part.NODE, State.NOT_READY);
    master.listeners = PrintedMaster.listener("haproxy", listener + ":6443");
    master.ports.put("10.0.0.1:6443", port);
    master.runs.put("kubelet", journal("log", 9, ERROR + REFUSED));

    assertThat(assertFirst(Part.NODE, State.NOT_READY, REFUSED).cure()).startsWith(cure);
  }

  @ParameterizedTest
  @CsvSource({"9, true", "200, false"})
  void walk_oldProcessFails_isRecentUntilItsErrorsHaveLasted(int firstError, boolean recent) {
    master.proof(Part.NODE, State.NOT_READY);
    master.runs.put(
        "kubelet", journal("log", firstError, ERROR + "no") + journal("log", 5, ERROR + "no"));

    assertThat(assertFirst(Part.NODE, State.NOT_READY, "no").recent()).isEqualTo(recent);
  }

  @Test
  void walk_unitsResultNamesTheCause_comesBeforeItsLastWords() {
    master.unit("kubelet", "failed", "Result=oom-kill");
    master.ages.remove("kubelet");
    master.runs.put(
        "kubelet",
        journal("log", 10, ERROR + REFUSED)
            + journal("supervisor", 10, "Failed with result 'oom-kill'."));

    assertThat(assertFirst(Part.KUBELET, State.CRASHING, "").link().cure().orElseThrow())
        .contains("lack of memory");
  }

  @Test
  void walk_errorsOfTheBoot_doNotHideThePresentOne() {
    master.proof(Part.NODE, State.NOT_READY);
    master.ages.put(API, 200);
    master.runs.put(
        "kubelet",
        journal("log", 195, ERROR + REFUSED).repeat(9)
            + journal("log", 5, ERROR + "node not found"));

    assertThat(assertFirst(Part.NODE, State.NOT_READY, "node not found").cure())
        .doesNotContain("6443");
  }

  @Test
  void walk_nodesConditionNamesTheCause_needsNoLog() {
    master.proofs.put(
        Part.NODE, Link.of("m0", Part.NODE, State.NOT_READY, "no plugin").withCure("Put it back."));
    master.runs.put("kubelet", journal("log", 9, ERROR + REFUSED));

    Link link = assertFirst(Part.NODE, State.NOT_READY, "no plugin").link();

    assertThat(link.cure()).contains("Put it back.");
    assertThat(link.evidence()).noneMatch(line -> line.contains(REFUSED));
  }

  @Test
  void walk_kubeletLogsInAsAnotherNode_quotesThatName() {
    master.proof(Part.NODE, State.NOT_READY);
    master.runs.put(
        "kubelet",
        journal(
                "log",
                9,
                ERROR + "User system:node:m1 can only access node lease with the same name")
            + journal("log", 5, ERROR + "node not found").repeat(3));

    assertFirst(Part.NODE, State.NOT_READY, "system:node:m1");
  }

  @Test
  void staleCaches_twoMasters_restartsAllApiServersBeforeAnyClient() {
    HostSurvey survey = HostSurvey.read(master.host, Optional.empty());
    List<Link> stale =
        List.of(
            Link.of("m0", Part.API_SERVER, State.STALLED),
            Link.of("m1", Part.API_SERVER, State.STALLED));
    List<String> kill = List.of("kill", "-KILL", "" + PrintedMaster.pid(API));

    assertThat(StaleCaches.causes(stale, Map.of("m0", survey, "m1", survey)).get(0).commands())
        .hasSize(8)
        .startsWith(new HostCommand("m0", kill), new HostCommand("m1", kill))
        .endsWith(new HostCommand("m1", List.of("systemctl", "restart", "kubelet")));
  }

  @Test
  void walk_manifestIsInvalidOrGone_isUndefined_unlessTheSiteNeverHadIt() {
    master.ages.remove(SCHEDULER);
    master.manifests.put(SCHEDULER, "a: b\n password: hush: x");
    assertThat(assertFirst(Part.SCHEDULER, State.UNDEFINED, "line 2").toString())
        .doesNotContain("hush");

    master.manifests.remove(SCHEDULER);
    assertFirst(Part.SCHEDULER, State.UNDEFINED, "kube-scheduler.yaml is missing");

    master.proof(Part.SCHEDULER, State.UNDEFINED);
    assertThat(master.walk()).hasSize(7).allMatch(verdict -> verdict.link().isProven());
  }

  @Test
  void walk_leaseIsOlderThanTheProcess_provesNothing() {
    master.ages.put(SCHEDULER, 5);
    master.proofs.compute(
        Part.SCHEDULER, (part, proof) -> proof.withRenewal(Instant.ofEpochSecond(NOW - 9)));

    assertFirst(Part.SCHEDULER, State.STARTING, "is starting");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --tls-cert-file=/pki/gone             | /pki/gone (on the host /srv/pki/gone), which does not exist
          --tls-cert-file=/pki/empty            | which is empty
          --audit-policy-file=/etc/policy       | on the host, but no volume
          --bind-address=10.0.0.9               | has the address 10.0.0.9. The host has only 10.0.0.1
          --etcd-servers=https://a:hush@gone:1  | https://gone:1. The name gone does not resolve
          --etcd-servers=https://10.0.0.1:2399  | Nothing listens at 10.0.0.1:2399 on m0. On this host, etcd listens on *:2379
          --etcd-servers=https://10.0.0.1:2379  | not even m0 itself can connect
          --secure-port=2379                    | listens on its port 2379
          """)
  void walk_settingDisagreesWithTheHost_showsBoth(String flag, String evidence) {
    master.pod(API, flag);
    master.ports.put("gone:1", "unresolved");
    master.ages.remove(API);
    master.proof(Part.API_SERVER, State.NOT_READY);
    master.things.putAll(
        Map.of("/srv/pki/empty", "0 1 regular empty file", "/etc/policy", "9 1 regular file"));
    master.listeners =
        "listener=LISTEN 0 4096 *:2379 *:* users:((\"etcd\",pid=%s,fd=3))\n"
            .formatted(PrintedMaster.pid("etcd"));

    assertThat(assertFirst(Part.API_SERVER, State.NOT_STARTED, evidence).basis())
        .isEqualTo(Verdict.Basis.SETUP);
  }

  @Test
  void walk_credentialsAreNewerThanARejectedProcess_advisesItsRestart() {
    master.pod(SCHEDULER, "--kubeconfig=/pki/conf");
    master.things.put("/srv/pki/conf", "9 " + (NOW - 5) + " regular file");
    master.proof(Part.SCHEDULER, State.NOT_READY);
    master.runs.put(
        SCHEDULER,
        run(
            SCHEDULER,
            0,
            2,
            "",
            ERROR + "Unauthorized 1",
            ERROR + "Unauthorized 2",
            ERROR + "rare"));

    assertThat(assertFirst(Part.SCHEDULER, State.NOT_READY, "Unauthorized 2").command())
        .containsExactly("kill", "" + PrintedMaster.pid(SCHEDULER));
  }

  @ParameterizedTest
  @CsvSource({
    "running with swap on is not supported, KUBELET, CRASHING, swap is on",
    "failed to load config file, KUBELET, CRASHING, 7 restarts",
    "unknown service runtime.v1.RuntimeService, RUNTIME, NOT_READY, CRI"
  })
  void walk_kubeletIsActiveBetweenTwoCrashes_isNotProven(
      String error, Part part, State state, String evidence) {
    master.unit("kubelet", "active", "NRestarts=7");
    master.ages.put("kubelet", 0);
    master.runs.put(
        "kubelet",
        "swap=yes\n"
            + journal("log", 10, ERROR + "command failed: " + error)
            + journal("supervisor", 10, "Main process exited, code=exited, status=1/FAILURE")
            + journal("supervisor", 10, "Failed with result 'exit-code'."));

    assertFirst(part, state, evidence);
  }

  @ParameterizedTest
  @CsvSource({
    "cri-docker, cri-dockerd.sock",
    "cri-dockerd, cri-dockerd.sock",
    "crio, crio/crio.sock"
  })
  void walk_runtimeOnTheKubeletsSocketIsStoppedBesideAnother_namesIt(String unit, String socket) {
    master.unit(unit, "inactive", "");
    master.units.compute(
        "kubelet", (name, shown) -> shown.replace("--pod-manifest-path", "--config"));
    master.host.file("/pods", "containerRuntimeEndpoint: unix:///var/run/" + socket);

    assertThat(assertFirst(Part.RUNTIME, State.NOT_STARTED, "is stopped").command())
        .containsExactly("systemctl", "start", unit);
  }

  @Test
  void walk_runtimeWaitsForAnotherUnit_namesThatUnit_andAdvisesNoStart() {
    master.units.remove("containerd");

    master.runs.put("crio", "blocker=nodeip-configuration.service is activating\n");
    master.unit("crio", "inactive", "");
    assertThat(assertFirst(Part.RUNTIME, State.NOT_STARTED, "is stopped").command())
        .containsExactly("systemctl", "start", "crio");

    master.unit("crio", "inactive", "Job=12");
    assertThat(assertFirst(Part.RUNTIME, State.NOT_STARTED, "nodeip-configuration").command())
        .isEmpty();
  }

  @Test
  void walk_kubeletHasAMisspeltManifestFolder_namesTheKubelet() {
    master.ages.remove(SCHEDULER);
    master.units.compute(
        "kubelet", (name, shown) -> shown.replace("--pod-manifest-path", "--config"));
    master.host.file("/pods", "staticPodsPath: /etc/kubernetes/manifests");
    master.runs.put(
        "kubelet",
        journal("log", 99, "strict decoding error: unknown field \\\"staticPodsPath\\\""));

    assertFirst(Part.KUBELET, State.NOT_READY, "does not know: staticPodsPath.");
  }

  @Test
  void walk_etcdCannotBeAskedWithTheApiServersFiles_blamesTheApiServer() {
    master.pod(API, "--etcd-cafile=/pki/gone");
    master.proof(Part.ETCD, State.UNKNOWN);
    master.proof(Part.API_SERVER, State.NOT_READY);

    assertThat(master.walk())
        .map(Verdict::link)
        .filteredOn(link -> link.state().isBroken())
        .map(Link::part)
        .containsExactly(Part.API_SERVER);
  }

  @ParameterizedTest
  @CsvSource({"20, STARTING, ''", "90, NOT_READY, systemctl restart kubelet"})
  void walk_rejectedKubeletHasNewCredentials_getsItsFirstMinuteBeforeARestart(
      int age, State state, String command) {
    master.units.compute(
        "kubelet", (name, shown) -> shown.replace("/pods", "/pods --kubeconfig=/pki/conf"));
    master.things.put("/pods", "9 1 directory");
    master.things.put("/pki/conf", "9 " + (NOW - 5) + " regular file");
    master.ages.put("kubelet", age);
    master.proof(Part.NODE, State.NOT_READY);
    master.runs.put("kubelet", journal("log", 10, ERROR + "Unauthorized"));

    assertThat(String.join(" ", assertFirst(Part.NODE, state, "Unauthorized").command()))
        .isEqualTo(command);
  }

  @Test
  void walk_rejectedLoginAmongOtherErrors_isQuotedToo() {
    master.proof(Part.SCHEDULER, State.NOT_READY);
    master.runs.put(
        SCHEDULER,
        run(SCHEDULER, 0, 2, "", ERROR + "Unauthorized", ERROR + "noise", ERROR + "noise"));

    assertFirst(Part.SCHEDULER, State.NOT_READY, "Its login fails");
  }

  @ParameterizedTest
  @CsvSource({"v1.Node, 50, true", "v1.Node, 70, false", "v1.PartialObjectMetadata, 1, false"})
  void missesApi_countsOnlyRecentListsOfBasicKinds(String kind, int age, boolean misses) {
    LogLine line =
        new LogLine(
            Instant.ofEpochSecond(NOW - age), ERROR + "failed to list *" + kind + ": Unauthorized");

    assertThat(LogErrors.missesApi(List.of(line), Instant.ofEpochSecond(NOW))).isEqualTo(misses);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Dependency failed for kubelet.", "skipped because of an unmet condition check"})
  void walk_lastStartWasLeftOutAndNothingIsWrongNow_advisesAStart(String line) {
    master.unit("kubelet", "inactive", "");
    master.ages.remove("kubelet");
    master.runs.put("kubelet", journal("supervisor", 99, line));

    assertThat(assertFirst(Part.KUBELET, State.NOT_STARTED, line).basis())
        .isEqualTo(Verdict.Basis.STOPPED);
  }

  private Verdict assertFirst(Part part, State state, String evidence) {
    Verdict first =
        master.walk().stream()
            .filter(verdict -> !verdict.link().isProven())
            .findFirst()
            .orElseThrow();
    assertThat(first.link().toString()).startsWith(part + " on m0: " + state).contains(evidence);
    return first;
  }
}
