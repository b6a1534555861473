package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.NameLookup;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.util.Collection;

/** The script that finds a host's IP addresses. */
public final class HostAddresses {
  /**
   * The beginning of a script: defines the shell function {@code own_addresses}, and those of
   * {@link NameLookup}.
   */
  public static final String FUNCTION =
      NameLookup.FUNCTIONS + HostScripts.load(HostAddresses.class, "addresses.sh");

  private HostAddresses() {}

  /** {@return whether an address is among others, however each is written} */
  public static boolean contain(Collection<String> addresses, String address) {
    return MasterIdentity.ofHost(addresses).hasAddress(address);
  }
}
