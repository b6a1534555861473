package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.internal.status.EtcdService;

/**
 * What a platform's remedies can do.
 *
 * @param onlySnapshots whether it restores nothing else
 * @param joinsByKubeadm whether a join sets a whole master up, with its settings and certificates
 * @param rewinds whether it has a rewind
 */
record PlatformLimits(boolean onlySnapshots, boolean joinsByKubeadm, boolean rewinds) {
  static PlatformLimits of(EtcdService service) {
    return new PlatformLimits(
        service.restoresOnlySnapshots(),
        service.joinDirectory().isPresent(),
        service.startsFencedSurvivor());
  }
}
