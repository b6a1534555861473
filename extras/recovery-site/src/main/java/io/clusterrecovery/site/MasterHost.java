package io.clusterrecovery.site;

import io.clusterrecovery.RemoteHost;

/** The host of a master, under that master's name. */
record MasterHost(RemoteHost host, String label) implements WrappedHost {
  /** A host that has a label keeps it. */
  static RemoteHost of(RemoteHost host, String label) {
    return host instanceof MasterHost || label.equals(host.name())
        ? host
        : new MasterHost(host, label);
  }

  /** {@return the host as it was opened, or as the caller has given it} */
  static RemoteHost unwrap(RemoteHost host) {
    return host instanceof MasterHost master ? master.host() : host;
  }

  @Override
  public String toString() {
    return host.toString();
  }
}
