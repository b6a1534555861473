package io.clusterrecovery.site;

import io.clusterrecovery.Master;
import java.net.URI;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * A host of the control plane.
 *
 * @param master its name as a node, and its addresses
 * @param member the name of its etcd member
 * @param roles what it runs
 * @param ssh how SSH calls it
 * @param peerUrl where other members reach it, if that does not follow from its address
 * @param dns its record in DNS, if it has one
 */
public record ClusterHost(
    Master master,
    String member,
    Set<Role> roles,
    String ssh,
    Optional<URI> peerUrl,
    Optional<String> dns) {

  /** A part of the control plane that a host can run. */
  public enum Role {
    /** A member of etcd. */
    ETCD,
    /** An API server. */
    API
  }

  /** Copies the set. */
  public ClusterHost {
    roles = Collections.unmodifiableSet(EnumSet.copyOf(roles));
  }

  /** {@return its name} */
  public String name() {
    return master.name();
  }

  /** {@return whether it has that role} */
  public boolean runs(Role role) {
    return roles.contains(role);
  }

  /** A successor takes over a peer URL that has a DNS name. */
  boolean sharesPeerUrlWith(ClusterHost other) {
    return !equals(other) && peerUrl().isPresent() && peerUrl().equals(other.peerUrl());
  }

  @Override
  public String toString() {
    return master + " " + roles;
  }
}
