package io.clusterrecovery;

/**
 * Tells whether a host is on, seen from somewhere else: by a load balancer, a cloud, a management
 * controller or a hypervisor. A restore asks its witnesses about masters that it cannot ask
 * themselves, because a master behind a broken network looks like a lost one.
 *
 * <pre>{@code
 * Witness bmc = host -> racks.isPowered(host.name()) ? Testimony.on("BMC") : Testimony.off("BMC");
 * }</pre>
 */
@FunctionalInterface
public interface Witness {

  /**
   * {@return what this witness says of a host now} Changes nothing. Several threads may call this
   * method at the same time. An exception, or no answer within 20 seconds, counts as {@link
   * Testimony.State#UNKNOWN}.
   *
   * @param host the member's name, and one of its addresses; a host with several addresses is asked
   *     for once for each
   */
  Testimony of(Master host);

  /**
   * {@return what this witness says of a host in the survivor's cluster} A restore calls this
   * method; by default it calls {@link #of(Master)}. Override it if addresses alone do not identify
   * a host, as in a cloud with several networks.
   *
   * @param host as in {@link #of(Master)}
   * @param survivor a master of the same cluster that is on
   */
  default Testimony of(Master host, Master survivor) {
    return of(host);
  }
}
