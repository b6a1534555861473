package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.RemoteHost;

/**
 * A host that sentences call by the name of its master. Its own name is most often an address, and
 * stays in ids, targets and keys.
 */
public interface Labeled {
  String label();

  /** {@return the name of a host in a sentence} */
  static String labelOf(RemoteHost host) {
    return host instanceof Labeled labeled ? labeled.label() : host.name();
  }

  /** {@return "MEMBER on HOST", or the one name that both have} */
  static String memberOn(String member, String host) {
    return member.equals(host) ? member : member + " on " + host;
  }
}
