package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.Reassigned;
import java.util.Optional;

/**
 * Another master as the caller has given it. The cluster need not list its member.
 *
 * @param member the name or id of its member
 * @param lost whether the caller vouches that it is off
 */
public record GivenMaster(
    String member, Optional<String> address, Optional<RemoteHost> login, boolean lost) {

  /** {@return whether its address leads to another cluster by now} */
  boolean isReassigned() {
    return login.filter(Reassigned.class::isInstance).isPresent();
  }

  GivenMaster renamed(String now) {
    return new GivenMaster(now, address, login, lost);
  }
}
