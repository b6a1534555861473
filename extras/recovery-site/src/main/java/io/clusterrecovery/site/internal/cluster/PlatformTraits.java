package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.k8s.KubeAccess;
import io.clusterrecovery.site.PlatformType;
import java.util.Optional;

/**
 * The ways in which a built-in platform departs from the usual procedures, beyond what the public
 * {@link PlatformType} tells. Shared code asks these questions, and never which platform it has.
 */
public interface PlatformTraits {
  /**
   * {@return the traits of a platform} One that declares none, such as a caller's own, has the
   * defaults.
   */
  static PlatformTraits of(PlatformType platform) {
    return platform instanceof PlatformTraits own ? own : new PlatformTraits() {};
  }

  /** {@return the operator that adds etcd's members; empty if the SDK adds them} */
  default Optional<MemberOperator> memberOperator() {
    return Optional.empty();
  }

  /** {@return whether etcd's settings name the present masters, and not the founders} */
  default boolean listsMastersInSettings() {
    return false;
  }

  /**
   * {@return whether kubeadm sets new masters up, so that the SDK can make one of a half-made host}
   */
  default boolean joinsByKubeadm() {
    return false;
  }

  /** {@return whether a host can be an arbiter, which votes in etcd and runs no API server} */
  default boolean allowsArbiters() {
    return false;
  }

  /** {@return whether the platform renews all certificates but etcd's in time} */
  default boolean rotatesCertificates() {
    return false;
  }

  /** {@return whether a renewal of certificates readmits the kubelets whose own have expired} */
  default boolean readmitsKubelets() {
    return false;
  }

  /** {@return whether ClusterOperators report the platform's faults} */
  default boolean hasClusterOperators() {
    return false;
  }

  /** {@return whether {@link #chooseLogin} can choose another login than the usual kubeconfig} */
  default boolean hasSpareLogin() {
    return false;
  }

  /** {@return the login to a master's API server, if the site names no kubeconfig} */
  default ApiLogin chooseLogin(RemoteHost master, String usualKubeconfig) {
    return new ApiLogin(KubeAccess.onHost(master, usualKubeconfig));
  }
}
