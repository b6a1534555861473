package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.Collection;
import java.util.List;

/** Finds a host's IP addresses. */
public final class HostAddresses {
  /**
   * The beginning of a script: defines the shell function {@code own_addresses}, and those of
   * {@link NameLookup}.
   */
  public static final String FUNCTION =
      NameLookup.FUNCTIONS + HostScripts.load(HostAddresses.class, "addresses.sh");

  private static final String SCRIPT =
      FUNCTION + HostScripts.load(HostAddresses.class, "own-addresses.sh");

  private HostAddresses() {}

  /** {@return whether one of a host's interfaces has this address} */
  public static boolean isOf(RemoteHost host, String address) {
    return contain(of(host), address);
  }

  /** {@return the addresses of a host's interfaces, without loopback and link-local ones} */
  public static List<String> of(RemoteHost host) {
    String own =
        HostCommands.runChecked(host, "reading the host's addresses", HostScripts.sh(SCRIPT))
            .text();
    return List.of(own.strip().split(" +", -1));
  }

  /** {@return whether an address is among others, however each is written} */
  public static boolean contain(Collection<String> addresses, String address) {
    return MasterIdentity.ofHost(addresses).hasAddress(address);
  }
}
