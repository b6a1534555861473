package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;

/** The kinds of subjects that the SDK's tasks have. Journals store the constants' names. */
public enum TaskSubject {
  /** The address or DNS name of a lost master. Closed when a master has joined there. */
  LOST_ADDRESS,
  /** A removed member's host that could not be fenced. Closed by a fence or a join. */
  UNFENCED_HOST,
  /** A host that a rollback has left out. Closed when the rollback reaches it. */
  NOT_ROLLED_BACK,
  /** A master that has died before it joined again. */
  NOT_REJOINED,
  MISSING_MASTERS,
  OLD_MEMBERS,
  API_PORT,
  PEER_PORTS,
  ALARMS,
  DNS_UPDATE,
  TARGET_GROUP,
  CLUSTER_CHECK,
  ENDPOINT,
  QUORUM_GUARD,
  OLD_MACHINES,
  DEAD_NODE,
  OVN_DATABASES,
  /** Workers that do not report. Closed when most of them do. */
  SILENT_WORKERS,
  /** Workers that have joined or left since the restored snapshot. */
  CHANGED_WORKERS,
  /** Controllers that wait because of a hazard. Closed by their release. */
  HELD_CONTROLLERS,
  /** A growth has ended at two voters. Closed when a growth finds another number. */
  TWO_VOTERS,
  /** The load balancers that the SDK does not manage. */
  OTHER_BALANCERS,
  /** A master that a remedy has not left whole. */
  HALF_MADE,
  /** A site file that describes former masters. */
  SITE_FILE,
  /** The certificate signer of OpenShift 4.1 to 4.3, while it runs. */
  SIGNER,
  OPTIONAL_STEP;

  /** {@return the subject of this kind with that name} */
  public String of(String name) {
    return name() + " " + name;
  }

  /** {@return the subject for the address or DNS name of a master, in any spelling} */
  public static String address(String host) {
    return LOST_ADDRESS.of(
        IpAddresses.parseHost(host)
            .map(InetAddress::getHostAddress)
            .orElse(host.toLowerCase(Locale.ROOT)));
  }

  /**
   * {@return the subjects that masters close by joining there} A loopback address names no host.
   */
  public static List<String> joinedAt(List<String> hosts) {
    return hosts.stream()
        .filter(host ->
            !host.isEmpty()
                && IpAddresses.parseHost(host).filter(InetAddress::isLoopbackAddress).isEmpty())
        .map(TaskSubject::address)
        .toList();
  }
}
