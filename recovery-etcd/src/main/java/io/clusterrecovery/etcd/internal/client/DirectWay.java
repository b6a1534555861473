package io.clusterrecovery.etcd.internal.client;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** The way from this machine to an address at which anybody may answer. It sends no password. */
public interface DirectWay {
  /**
   * {@return whether a host is the test kit's, whose cluster's addresses must not be dialled} The
   * public {@code FakeHost} cannot implement an internal interface, so its name tells.
   */
  static boolean isMadeUp(RemoteHost host) {
    return host instanceof EtcdConnector
        || host.getClass().getName().equals("io.clusterrecovery.testkit.FakeHost");
  }

  /** {@return whether something accepts a connection there, within the limit of one call} */
  boolean isOpen(Target target);

  /**
   * {@return whether a server there speaks first, as that of SSH does} A VPN or a transparent proxy
   * can accept connections to any address.
   */
  boolean greets(Target target);

  /** {@return the limit of one call} */
  Duration limit();

  /** {@return the answer; empty if no etcd gives one, or if this machine could not ask} */
  Optional<Reply> ask(Target target);

  /**
   * Where to ask.
   *
   * @param url gives the scheme, the port, and the name that the server's certificate must have
   * @param host the address or name to dial
   */
  record Target(URI url, String host) {
    @Override
    public String toString() {
      return IpAddresses.bracketed(host) + ":" + Urls.port(url);
    }
  }

  /**
   * An etcd's own status.
   *
   * @param serves whether a linearizable read has succeeded
   */
  record Reply(
      Target target, String memberId, String clusterId, boolean seesLeader, boolean serves) {}
}
