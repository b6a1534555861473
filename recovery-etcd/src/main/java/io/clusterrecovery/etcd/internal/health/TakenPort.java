package io.clusterrecovery.etcd.internal.health;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Finds another program on a port of etcd. A listener alone proves nothing, because it may be a
 * proxy on another address. So etcd must also have crashed on that port.
 */
public final class TakenPort {
  /** Go's {@code net.OpError} for {@code EADDRINUSE}. */
  private static final Pattern BIND = Pattern.compile(":(\\d{1,5}): bind: address already in use");

  private TakenPort() {}

  /** {@return the refusal of a change that has to start etcd on this host} Changes nothing. */
  public static Optional<Refusal> refusal(RemoteHost host, Supplier<ServiceState> state) {
    EtcdProcesses processes = EtcdProcesses.at(host, Optional.empty());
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
