package io.clusterrecovery.testkit;

/**
 * The set-up of etcd on a host of a lab, as public installers and guides leave it. In all of them
 * the unit is called {@code etcd}.
 */
public enum EtcdInstallation {
  /**
   * kubespray: variables in {@code /etc/etcd.env}, and a second cluster for events beside it, as
   * unit {@code etcd-events}. sudo finds no programs in {@code /usr/local/bin}, as on RHEL.
   */
  KUBESPRAY,
  /**
   * Debian's package {@code etcd-server}: variables in {@code /etc/default/etcd}, data in {@code
   * /var/lib/etcd/default}, and a user who is not root.
   */
  DEBIAN,
  /** The same package, with a configuration file that {@code DAEMON_ARGS} names. */
  DEBIAN_CONFIG_FILE,
  /**
   * Kubernetes the Hard Way and its many followers: flags in {@code ExecStart}. sudo finds no
   * programs in {@code /usr/local/bin}, as on RHEL.
   */
  FLAGS
}
