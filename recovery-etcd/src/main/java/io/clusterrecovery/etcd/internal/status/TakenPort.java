package io.clusterrecovery.etcd.internal.status;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.stream.Collectors.joining;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.etcd.internal.host.ListeningPorts;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds another program on a port of etcd. Changes nothing. */
public final class TakenPort {
  /** Go's {@code net.OpError} for {@code EADDRINUSE}. */
  private static final Pattern BIND = Pattern.compile(":(\\d{1,5}): bind: address already in use");

  private TakenPort() {}

  /** {@return the refusal of a change that has to start etcd on this host} */
  public static Optional<Refusal> refusal(
      RemoteHost host, EtcdService service, Supplier<ServiceState> state) {
    EtcdProcesses processes = EtcdProcesses.at(host, Optional.empty());
    return processes.showsAny()
        ? Optional.empty()
        : processes
            .refusalIfFailed(labelOf(host))
            .or(() ->
                ofStart(labelOf(host), service.settings(host), processes.ports(), state.get()));
  }

  /**
   * {@return the refusal of a new member} The listener on its peer port may be an etcd that has no
   * log open yet.
   *
   * @param settings those of the host's etcd
   */
  public static Optional<Refusal> ofJoin(
      JoiningMember joining, Map<String, String> settings, EtcdProcesses processes) {
    return ofPeerPort(joining, processes)
        .or(() -> ofUrls(labelOf(joining.host()), listenUrls(settings), processes.ports()));
  }

  /**
   * {@return the refusal that a new member would still meet after a fence has ended the host's
   * etcd}
   */
  public static Optional<Refusal> afterFence(
      JoiningMember joining, Optional<String> dataDirectory, EtcdService service) {
    RemoteHost host = joining.host();
    EtcdProcesses processes = EtcdProcesses.at(host, dataDirectory);
    if (processes.mayHaveDataOpen()) {
      return Optional.empty();
    }
    ServiceState state = service.state(host);
    if (isStopped(state)) {
      return ofJoin(joining, service.settings(host), processes);
    }
    return processes.showsAny()
        ? Optional.empty()
        : ofStart(labelOf(host), service.settings(host), processes.ports(), state);
  }

  /**
   * Judges a host on which no etcd has a log open. An etcd that is starting listens for peers and
   * clients before it opens its log, and for metrics afterwards ({@code StartEtcd} in
   * server/embed/etcd.go). So unless etcd is stopped, only its crash shows that the first two are
   * taken.
   */
  static Optional<Refusal> ofStart(
      String host, Map<String, String> settings, ListeningPorts ports, ServiceState state) {
    List<URI> urls =
        isStopped(state)
            ? listenUrls(settings)
            : new LocalClient(settings).urls("listen-metrics-urls");
    return state
        .log()
        .fatal()
        .flatMap(line -> BIND.matcher(line.text()).results().findFirst())
        .map(found -> Integer.parseInt(found.group(1)))
        .filter(ports::has)
        .map(port -> taken(host, port))
        .or(() -> ofUrls(host, urls, ports));
  }

  /** {@return the refusal of an etcd that does not run, and has to listen at these URLs} */
  public static Optional<Refusal> ofUrls(String host, List<URI> urls, ListeningPorts ports) {
    return urls.stream()
        .filter(ports::blocks)
        .findFirst()
        .map(url -> taken(host, MasterIdentity.portOf(url)));
  }

  /** The settings of OpenShift have only the advertised URLs. */
  private static List<URI> listenUrls(Map<String, String> settings) {
    return Stream.of(
            settings.containsKey("listen-peer-urls")
                ? "listen-peer-urls"
                : "initial-advertise-peer-urls",
            settings.containsKey("listen-client-urls")
                ? "listen-client-urls"
                : "advertise-client-urls",
            "listen-client-http-urls",
            "listen-metrics-urls")
        .flatMap(flag -> new LocalClient(settings).urls(flag).stream())
        .toList();
  }

  private static boolean isStopped(ServiceState state) {
    return state.supervision() == ServiceState.Supervision.STOPPED
        || state.supervision() == ServiceState.Supervision.FENCED;
  }

  private static Optional<Refusal> ofPeerPort(JoiningMember joining, EtcdProcesses processes) {
    return Optional.of(MasterIdentity.portOf(joining.peerUrl()))
        .filter(processes.ports()::has)
        .map(port ->
            new Refusal(
                Code.MEMBER_ALREADY_THERE,
                "%s cannot become the new member %s, because a program listens on its peer port %s."
                    .formatted(labelOf(joining.host()), joining.name(), port),
                "Check that this is the right host. Find the program with 'ss -ltnp', stop it, and plan again."));
  }

  private static Refusal taken(String host, int port) {
    return new Refusal(
        Code.ETCD_CONFIG_UNSUPPORTED,
        "etcd cannot start on %s, because another program listens on its port %s."
            .formatted(host, port),
        "Find that program with 'ss -ltnp', stop it, and plan again.");
  }
}
