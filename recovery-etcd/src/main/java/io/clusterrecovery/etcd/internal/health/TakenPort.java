package io.clusterrecovery.etcd.internal.health;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Finds another program on a port of etcd. Changes nothing. */
public final class TakenPort {
  /** Go's {@code net.OpError} for {@code EADDRINUSE}. */
  private static final Pattern BIND = Pattern.compile(":(\\d{1,5}): bind: address already in use");

  private TakenPort() {}

  /**
   * {@return the refusal of a change that has to start etcd on this host} A listener alone proves
   * nothing, because it may be a proxy on another address. So etcd must also have crashed on that
   * port.
   */
  public static Optional<Refusal> refusal(RemoteHost host, Supplier<ServiceState> state) {
    return ofCrash(host, EtcdProcesses.at(host, Optional.empty()), state);
  }

  /** {@return the refusal of a new member} The listener may be an etcd that has no log open yet. */
  public static Optional<Refusal> ofJoin(JoiningMember joining, EtcdProcesses processes) {
    return Optional.of(joining.peerUrl().getPort())
        .filter(processes.ports()::has)
        .map(
            port ->
                new Refusal(
                    Code.MEMBER_ALREADY_THERE,
                    "%s cannot become the new member %s, because a program listens on its peer port %s."
                        .formatted(joining.host().name(), joining.name(), port),
                    "Check that this is the right host. Find the program with 'ss -ltnp', stop it, and plan again."));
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
    boolean stopped =
        state.supervision() == ServiceState.Supervision.STOPPED
            || state.supervision() == ServiceState.Supervision.FENCED;
    return ofCrash(host, processes, () -> state)
        .or(() -> ofJoin(joining, processes).filter(any -> stopped));
  }

  private static Optional<Refusal> ofCrash(
      RemoteHost host, EtcdProcesses processes, Supplier<ServiceState> state) {
    if (processes.showsAny()) {
      return Optional.empty();
    }
    return state
        .get()
        .log()
        .fatal()
        .flatMap(line -> BIND.matcher(line.text()).results().findFirst())
        .map(found -> Integer.parseInt(found.group(1)))
        .filter(processes.ports()::has)
        .map(
            port ->
                new Refusal(
                    Code.ETCD_CONFIG_UNSUPPORTED,
                    "etcd cannot start on %s, because another program listens on its port %s."
                        .formatted(host.name(), port),
                    "Stop that program; 'recover diagnose' names it. Then plan again."));
  }
}
