package io.clusterrecovery.site;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.RestoreMethod;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A platform as site files and discovery know it. Give one of your own to {@link
 * ClusterReader#platform}, or name its class in {@code META-INF/services}.
 */
public interface PlatformType {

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
  SitePlatform onSite(SiteSection settings, Master survivor);

  /**
   * {@return the same, if a backup of this platform has a second file}
   *
   * @param second where that file is
   */
  default Optional<SitePlatform> onSite(SiteSection settings, Master survivor, Path second) {
    return Optional.empty();
  }

  /** {@return how etcd runs, without further settings} */
  RestoreMethod method();

  /** {@return how etcd runs, by the section of a site file} */
  default RestoreMethod method(SiteSection settings) {
    return method();
  }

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
  default Optional<ClientCertificate> certificate() {
    return Optional.empty();
  }

  /**
   * {@return where that master has etcd's client certificate, if it can be found} Changes nothing.
   */
  default Optional<ClientCertificate> certificate(RemoteHost master) {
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

  /** {@return whether etcd can run on hosts that have no API server} */
  default boolean allowsExternalEtcd() {
    return false;
  }

  /**
   * {@return whether a site file without roles means that each host has an API server} If not, the
   * hosts are asked.
   */
  default boolean impliesApiServer(SiteSection settings) {
    return true;
  }

  /** {@return whether a member's name can be unrelated to its node's, as kubespray's etcd1 is} */
  default boolean namesMembersFreely() {
    return false;
  }

  /**
   * {@return whether kubeadm has made all certificates, also etcd's} If not, a renewal asks the
   * hosts.
   */
  default boolean hasKubeadmCertificates() {
    return false;
  }

  /** {@return the name of the member of etcd on that master, unless a site file gives another} */
  default String memberName(String master) {
    return master;
  }

  /** {@return the name of the master that runs that member of etcd} */
  default String masterName(String member) {
    return member;
  }

  /** The files on a master by which a client reaches etcd. */
  record ClientCertificate(String ca, String certificate, String key) {}
}
