package io.clusterrecovery.etcd.internal.diagnosis;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.HostState;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.diagnosis.MemberLook.Run;
import io.clusterrecovery.etcd.internal.diagnosis.MemberLook.View;
import io.clusterrecovery.etcd.internal.health.CertificateDates;
import io.clusterrecovery.etcd.internal.health.EtcdService;
import io.clusterrecovery.etcd.internal.health.LocalClient;
import io.clusterrecovery.etcd.internal.health.ServiceState;
import io.clusterrecovery.etcd.internal.history.LiveAnswer;
import io.clusterrecovery.etcd.internal.history.PastRestore;
import io.clusterrecovery.etcd.internal.hold.ControllerHold;
import io.clusterrecovery.etcd.internal.host.HostAnswers;
import io.clusterrecovery.etcd.internal.survivor.DataCheck;
import io.clusterrecovery.etcd.internal.survivor.HostDatabase;
import io.clusterrecovery.internal.shared.Concurrently;
import io.clusterrecovery.internal.shared.HostScripts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Looks at one host that answers, and at its member. Changes nothing.
 *
 * @param expected the Kubernetes clusters in the caller's snapshot
 */
record MemberObserver(RestoreMethod method, EtcdService service, List<ClusterIdentity> expected) {
  private static final int MOST_NAMED = 3;
  private static final String STATE = HostScripts.load(MemberObserver.class, "host-state.sh");

  /**
   * A look, and what only a comparison with other hosts can judge.
   *
   * @param etcd the way to its etcd, if that has answered
   * @param settings those of its etcd
   * @param names the names that these settings and its running etcd give its member
   */
  record Seen(
      MemberLook look,
      Optional<EtcdEndpoints> etcd,
      HostState.ClockReading clock,
      Map<String, String> settings,
      List<String> names) {}

  /** What etcd has answered, or why it cannot be asked. */
  private record Asked(
      Optional<LiveAnswer> answer, Optional<EtcdEndpoints> etcd, Optional<String> denied) {}

  Seen observe(String name, HostToObserve.Member member, RemoteHost host) {
    CompletableFuture<Asked> asking = Concurrently.start(() -> ask(member));
    CompletableFuture<ServiceState> supervised = Concurrently.start(() -> service.state(host));
    CompletableFuture<List<PastRestore>> restores =
        Concurrently.start(() -> PastRestore.readAll(host));
    Optional<String> directory =
        method.dataDirectory(host).or(() -> service.formerDataDirectory(host));
    CompletableFuture<DataCheck> checked =
        Concurrently.start(
            () -> DataCheck.of(host, () -> directory, () -> Concurrently.join(supervised).log()));
    CompletableFuture<List<String>> kubernetes =
        Concurrently.start(() -> service.kubernetesCertificates(host));
    LocalClient client = new LocalClient(service.settings(host));

    Instant sent = Instant.now();
    HostAnswers printed = state(host, directory, member, client);
    Duration half = Duration.between(sent, Instant.now()).dividedBy(2);
    List<String> files = new ArrayList<>(CertificateDates.ofEtcd(client.settings()));
    files.addAll(Concurrently.join(kubernetes));
    Optional<Cause> expired =
        HostCauses.certificates(name, CertificateDates.of(host, files), service.certificateCure());

    Asked asked = Concurrently.join(asking);
    ServiceState state = renamed(Concurrently.join(supervised), name);
    HostCauses rules = new HostCauses(name, printed, state);
    Optional<LiveAnswer> answer = asked.answer();
    // A member that answers needs no proof from its files, which take longer to read.
    DataCheck data =
        answer.filter(live -> !live.members().isEmpty()).isPresent()
            ? DataCheck.RUNNING
            : Concurrently.join(checked);
    Run run = answer.isPresent() ? Run.ANSWERS : run(state, data);
    Optional<View> view =
        answer
            .filter(live -> !live.members().isEmpty())
            .map(
                live ->
                    view(
                        live,
                        live.removed(() -> Concurrently.join(checked).database()),
                        Concurrently.join(restores)))
            .or(
                () ->
                    view(
                        data,
                        Concurrently.join(restores),
                        answer.map(LiveAnswer::complete).orElse(true)));

    List<Cause> causes = new ArrayList<>(state.causes());
    Stream.of(
            expired.or(
                () -> asked.denied().filter(why -> data.open()).map(why -> denied(name, why))),
            rules.disk(),
            data.open() ? rules.slowDisk() : rules.takenPort(),
            answer.filter(LiveAnswer::quorum).flatMap(live -> noSpace(name, live, client, state)),
            ControllerHold.isThere(host) ? Optional.of(held(name)) : Optional.<Cause>empty())
        .forEach(cause -> cause.ifPresent(causes::add));
    List<String> evidence = new ArrayList<>();
    Optional.of(data.evidence()).filter(text -> !text.isEmpty()).ifPresent(evidence::add);
    if (data.data() == MemberHealth.Data.NONE) {
      printed.all("moved_data").stream()
          .limit(MOST_NAMED)
          .map(
              path ->
                  path
                      + " has data of etcd. If etcd last ran with that data, move it back to "
                      + directory.orElseThrow()
                      + "/member, and diagnose again.")
          .forEach(evidence::add);
    }
    answer
        .filter(live -> !live.bare() && !live.missing().isEmpty())
        .ifPresent(
            live ->
                evidence.add(
                    "the cluster lacks objects of its installer: "
                        + String.join(", ", live.missing())));
    state.crash().filter(crash -> !data.open()).ifPresent(evidence::add);
    return new Seen(
        new MemberLook(
            name,
            member.name(),
            member.peerUrl(),
            Host.ANSWERS,
            run,
            answer.filter(LiveAnswer::quorum).isPresent(),
            data.data(),
            view,
            state,
            discard(name, state, directory),
            causes,
            evidence),
        asked.etcd(),
        new HostState.ClockReading(
            Duration.between(sent.plus(half), rules.now()), half.plusSeconds(1)),
        client.settings(),
        LiveAnswer.names(client.settings(), answer));
  }

  private static HostAnswers state(
      RemoteHost host,
      Optional<String> directory,
      HostToObserve.Member member,
      LocalClient client) {
    List<String> arguments = new ArrayList<>(List.of(directory.orElse("/var/lib/etcd")));
    Stream.concat(Stream.of(member.peerUrl()), client.url().stream())
        .forEach(url -> arguments.add("" + Urls.port(url)));
    return new HostAnswers(
        runScript(host, "reading the host's state", STATE, arguments.toArray(String[]::new)).out());
  }

  private Asked ask(HostToObserve.Member member) {
    try {
      EtcdEndpoints etcd = EtcdEndpoints.of(member.etcd().get());
      try (EtcdClient client = etcd.connect(etcd.first())) {
        return new Asked(
            Optional.of(LiveAnswer.of(client, expected, service.landmarks())),
            Optional.of(etcd),
            Optional.empty());
      }
    } catch (EtcdCallException e) {
      return new Asked(
          Optional.empty(),
          Optional.empty(),
          Optional.of(FailureText.of(e))
              .filter(why -> e.kind() == EtcdCallException.Kind.ACCESS_DENIED));
    } catch (RecoveryException | IllegalArgumentException | IllegalStateException e) {
      return new Asked(Optional.empty(), Optional.empty(), Optional.of(FailureText.of(e)));
    }
  }

  /** An etcd that is just starting has not crashed yet, and has no log open either. */
  private static Run run(ServiceState state, DataCheck data) {
    if (data.open()) {
      return Run.RUNS;
    }
    return switch (state.supervision()) {
      case NOT_INSTALLED -> Run.NOT_INSTALLED;
      case STOPPED -> Run.STOPPED;
      case FENCED -> Run.FENCED;
      case STARTED ->
          state.log().fatal().isPresent() || data.data().isBroken() ? Run.CRASHES : Run.STARTING;
      case STARTING ->
          state.log().fatal().isPresent() && data.data().isBroken() ? Run.CRASHES : Run.STARTING;
      case UNKNOWN -> Run.UNKNOWN;
    };
  }

  private static View view(
      LiveAnswer live, Optional<Set<String>> removed, List<PastRestore> restores) {
    long index = live.status().raftIndex();
    return new View(
        Optional.of(live.owner()),
        live.members(),
        removed.orElse(Set.of()),
        index,
        live.status().revision(),
        live.identity().map(ClusterIdentity::uid),
        live.bare(),
        live.alarms(),
        Optional.empty(),
        index,
        restores,
        live.complete(),
        removed.isPresent());
  }

  private static Optional<View> view(DataCheck data, List<PastRestore> restores, boolean complete) {
    Optional<HostDatabase> database = data.database();
    return data.owner().isEmpty() && database.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new View(
                data.owner(),
                database.map(HostDatabase::current).orElse(List.of()),
                database.map(read -> read.stored().removed()).orElse(Set.of()),
                data.index(),
                data.revision(),
                database.flatMap(HostDatabase::identity).map(ClusterIdentity::uid),
                false,
                database.map(read -> read.serving().alarms()).orElse(List.of()),
                Optional.empty(),
                database.map(HostDatabase::consistentIndex).orElse(0L),
                restores,
                complete,
                database.isPresent()));
  }

  /** The platform calls a host as its connection does. */
  private static ServiceState renamed(ServiceState state, String name) {
    ServiceState.Controls controls = state.controls();
    return new ServiceState(
        state.supervision(),
        state.version(),
        state.restarts(),
        state.log(),
        new ServiceState.Controls(
            on(name, controls.start()),
            on(name, controls.stop()),
            controls.log(),
            controls.etcdctl()),
        state.causes().stream()
            .map(
                cause ->
                    new Cause(
                        cause.kind(),
                        name,
                        cause.evidence(),
                        cause.cure(),
                        on(name, cause.commands())))
            .toList());
  }

  private static List<HostCommand> on(String name, List<HostCommand> commands) {
    return commands.stream().map(command -> new HostCommand(name, command.words())).toList();
  }

  private static List<HostCommand> discard(
      String name, ServiceState state, Optional<String> directory) {
    Stream<HostCommand> aside =
        directory.stream()
            .map(
                data ->
                    new HostCommand(
                        name,
                        List.of(
                            "mv",
                            "-T",
                            "--backup=numbered",
                            data + "/member",
                            data + "/recovery-discarded")));
    return Stream.concat(state.controls().stop().stream(), aside).toList();
  }

  /** The steps are those of etcd's guide, "Maintenance: Space quota". */
  private static Optional<Cause> noSpace(
      String name, LiveAnswer live, LocalClient client, ServiceState state) {
    String etcdctl = state.controls().etcdctl();
    return live.alarms().stream().noneMatch(alarm -> alarm.startsWith("NOSPACE"))
        ? Optional.empty()
        : Optional.of(
            new Cause(
                Cause.Kind.NOSPACE,
                name,
                "etcd's alarm NOSPACE is active, so it takes no writes.",
                "Compact, defragment and disarm. If the alarm comes back, delete objects or raise --quota-backend-bytes.",
                Stream.of(
                        client.etcdctl(
                            etcdctl, "compact", "--physical", "" + live.status().revision()),
                        client.etcdctl(etcdctl, "defrag", "--cluster", "--command-timeout=5m"),
                        client.etcdctl(etcdctl, "alarm", "disarm"))
                    .map(words -> new HostCommand(name, words))
                    .toList()));
  }

  private static Cause denied(String name, String why) {
    return new Cause(
        Cause.Kind.NO_ACCESS,
        name,
        "etcd runs, and the SDK cannot ask it: %s.".formatted(why.replaceFirst("\\.$", "")),
        "Name the files of a client certificate under 'etcd' in a site file, and allow TCP forwarding in sshd.",
        List.of());
  }

  private static Cause held(String name) {
    return new Cause(
        Cause.Kind.UNFINISHED_RUN,
        name,
        "The controllers wait since a restore.",
        DiagnosisRules.FINISH,
        List.of());
  }
}
