package io.clusterrecovery.etcd.internal.diagnosis;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.Code;
import io.clusterrecovery.HostState;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.history.PastRestore;
import io.clusterrecovery.etcd.internal.hold.ControllerHold;
import io.clusterrecovery.etcd.internal.memberdata.DataCheck;
import io.clusterrecovery.etcd.internal.status.CertificateDates;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.LiveAnswer;
import io.clusterrecovery.etcd.internal.status.LocalClient;
import io.clusterrecovery.etcd.internal.status.ServiceObservation;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.etcd.internal.status.StatusObservation;
import io.clusterrecovery.etcd.internal.status.StatusObserver;
import io.clusterrecovery.etcd.internal.status.StoredPeerUrls;
import io.clusterrecovery.internal.shared.host.ForbiddenTunnels;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Looks at one host that answers, and at its member. Changes nothing.
 *
 * <p>A running member's data counts as sound without a check. A stopped member's is sound if the
 * database's index and member list and the newest log file are readable, and etcd has logged no
 * damage. Only of a database up to 16 MiB is every page read. Data is out of step if database and
 * log are from different times.
 *
 * <p>A member serves if it answers a linearizable read, and does not if its status shows no leader.
 * A call that is late or denied proves nothing. A call may take 3 s, and 8 s in a second try if the
 * member reaches enough peers for quorum.
 *
 * <p>A command may take 20 s; only the search and the copy of etcd's files get more. After that,
 * the host counts as one without a login. An overloaded host first gets a second look, with 60 s.
 *
 * @param expected the Kubernetes clusters in the caller's snapshot
 */
record MemberObserver(RestoreMethod method, EtcdService service, List<ClusterIdentity> expected) {
  private static final int MOST_NAMED = 3;
  private static final String STATE = HostScripts.load(MemberObserver.class, "host-state.sh");

  /**
   * A look, and what only a comparison with other hosts can judge.
   *
   * @param reply that of its etcd
   * @param settings those of its etcd
   * @param names the names that these settings and its running etcd give its member
   * @param aside the folders with data that a discard or a change of masters has moved, the newest
   *     first
   */
  record Seen(
      MemberObservation look,
      StatusObservation.Reply reply,
      Elections elections,
      HostState.ClockReading clock,
      Map<String, String> settings,
      List<String> names,
      List<String> aside,
      List<SpareData> spare) {}

  Seen observe(String name, HostToObserve.Member member, RemoteHost host) {
    StatusObserver observer = new StatusObserver(method, Optional.of(service));
    ServiceObservation unit = observer.look(host);
    CompletableFuture<StatusObservation> examined =
        Concurrently.start(
            () -> observer.examine(host, unit, Optional.of(member.etcd()), expected));
    CompletableFuture<List<PastRestore>> restores =
        Concurrently.start(() -> PastRestore.readAll(host));
    Optional<String> directory = unit.directory().get();
    CompletableFuture<List<String>> kubernetes =
        Concurrently.start(() -> service.kubernetesCertificates(host));
    LocalClient client = new LocalClient(unit.settings().get());

    Instant sent = Instant.now();
    HostAnswers printed = state(host, directory, member, client);
    Duration half = Duration.between(sent, Instant.now()).dividedBy(2);
    List<String> files = new ArrayList<>(CertificateDates.ofEtcd(client.settings()));
    files.addAll(Concurrently.join(kubernetes));
    Optional<Cause> expired =
        HostCauses.certificates(
            name, CertificateDates.of(host, files), service.certificateCure(), sent);

    boolean held = ControllerHold.isThere(host);
    StatusObservation seen = Concurrently.join(examined);
    ServiceState state = renamed(seen.service().get(), name);
    HostCauses rules = new HostCauses(name, printed, state);
    Optional<LiveAnswer> answer = seen.reply().answer();
    boolean open = seen.files().open();

    List<Cause> causes = new ArrayList<>(state.causes());
    Stream.of(
            expired.or(() -> denied(seen.reply(), rules).filter(why -> open)),
            rules.disk(),
            open ? rules.slowDisk() : rules.takenPort(),
            answer.filter(LiveAnswer::quorum).flatMap(live -> rules.noSpace(live)),
            answer
                .filter(LiveAnswer::quorum)
                .flatMap(live ->
                    rules.wrongPeerUrl(
                        live, client, entry -> StoredPeerUrls.areWrong(host, entry, client))),
            held ? Optional.of(HostCauses.held(name)) : Optional.<Cause>empty())
        .forEach(cause -> cause.ifPresent(causes::add));

    List<SpareData> spare =
        answer.filter(live -> live.quorum() && !live.bare()).isPresent()
            ? List.of()
            : printed.all("moved_data").stream()
                .limit(MOST_NAMED)
                .flatMap(folder -> SpareData.read(name, host, folder).stream())
                .toList();
    return new Seen(
        new MemberObservation(
            name,
            member.name(),
            member.peerUrl(),
            seen.status(),
            MemberHistory.of(name, seen, () -> Concurrently.join(restores)),
            MemberObservation.Progress.of(seen),
            Optional.empty(),
            state,
            directory,
            causes,
            evidence(seen, printed, spare)),
        seen.reply(),
        Elections.of(name, state.log(), rules.now()),
        new HostState.ClockReading(
            Duration.between(sent.plus(half), rules.now()), half.plusSeconds(1)),
        client.settings(),
        LiveAnswer.names(client.settings(), answer),
        printed.all("aside"),
        spare);
  }

  /**
   * A refusal of the tunnel or of the credentials, such as for a missing password, has its own
   * advice.
   */
  private static Optional<Cause> denied(StatusObservation.Reply reply, HostCauses rules) {
    return reply.failure().orElse(null) instanceof RefusedException refusal
            && (refusal.code() == Code.ETCD_ACCESS_DENIED || ForbiddenTunnels.is(refusal))
        ? Optional.of(HostCauses.noAccess(rules.host(), refusal))
        : reply.denied().map(rules::denied);
  }

  private static List<String> evidence(
      StatusObservation seen, HostAnswers printed, List<SpareData> spare) {
    DataCheck data = seen.files();
    List<String> evidence = new ArrayList<>();
    Optional.of(data.evidence()).filter(text -> !text.isEmpty()).ifPresent(evidence::add);
    String back =
        data.data() == MemberHealth.Data.NONE
            ? seen.directory()
                .get()
                .map(
                    " If etcd last ran with that data, move it back to %s/member, and diagnose again."
                        ::formatted)
                .orElse("")
            : "";
    spare.forEach(one -> evidence.add(one.evidence() + back));
    if (data.data() == MemberHealth.Data.NONE) {
      printed.all("aside").stream()
          .findFirst()
          .ifPresent(folder ->
              evidence.add("a run has moved etcd's data aside, to %s/member".formatted(folder)));
    }
    seen.reply()
        .answer()
        .filter(live -> !live.bare() && !live.missing().isEmpty())
        .ifPresent(live ->
            evidence.add(
                "the cluster lacks objects of its installer: "
                    + String.join(", ", live.missing())));
    seen.service().get().crash().filter(crash -> !data.open()).ifPresent(evidence::add);
    seen.reply()
        .unanswered()
        .filter(why -> data.open())
        .ifPresent(why -> evidence.add("etcd has not answered: " + why));
    // The files of a stopped etcd tell enough, but a remedy will need the tunnel.
    seen.reply()
        .forbidden()
        .filter(why -> !data.open())
        .ifPresent(why -> evidence.add(why.found() + " " + why.next()));
    return evidence;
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
            .map(cause ->
                new Cause(
                    cause.kind(), name, cause.evidence(), cause.cure(), on(name, cause.commands())))
            .toList(),
        state.arbiter(),
        state.bare());
  }

  private static List<HostCommand> on(String name, List<HostCommand> commands) {
    return commands.stream().map(command -> new HostCommand(name, command.words())).toList();
  }
}
