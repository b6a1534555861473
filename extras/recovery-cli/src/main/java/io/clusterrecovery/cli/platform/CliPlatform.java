package io.clusterrecovery.cli.platform;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.cli.site.Section;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.site.SitePlatform;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A platform as {@code recover} knows it. One that {@code META-INF/services} names is still found.
 *
 * @deprecated use {@link io.clusterrecovery.site.PlatformType}
 */
@Deprecated
public interface CliPlatform {

  /** {@return the value of {@code platform:}, which is also the name of its section} */
  String name();

  /** {@return the keys that its section can have} */
  List<String> settings();

  /**
   * {@return the platform with these settings}
   *
   * @param settings the section; empty if the file has none
   * @param survivor the master that is left
   */
  SitePlatform onSite(Section settings, Master survivor);

  /**
   * {@return the same, if a backup of this platform has a second file}
   *
   * @param second where that file is
   */
  default Optional<SitePlatform> onSite(Section settings, Master survivor, Path second) {
    return Optional.empty();
  }

  /** {@return how etcd runs, without further settings} */
  RestoreMethod method();

  /** {@return whether a host is a master of this platform} Changes nothing. */
  boolean runsOn(RemoteHost host);

  /**
   * {@return the lines of its section for a new site file}
   *
   * @param host a master
   */
  default List<String> describe(RemoteHost host) {
    return List.of();
  }

  /** {@return where masters have etcd's client certificate, if that is the same everywhere} */
  default Optional<EtcdCertificate> certificate() {
    return Optional.empty();
  }

  /**
   * {@return where that master has etcd's client certificate, if it can be found} Changes nothing.
   */
  default Optional<EtcdCertificate> certificate(RemoteHost master) {
    return certificate();
  }

  /** {@return where masters have the kubeconfig of an administrator} */
  default String kubeconfig() {
    return "/etc/kubernetes/admin.conf";
  }

  /** {@return whether OpenShift's Machine API can make masters of this platform} */
  default boolean hasMachines() {
    return false;
  }

  /** {@return the name of the master that runs that member of etcd} */
  default String masterName(String member) {
    return member;
  }
}
