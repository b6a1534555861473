package io.clusterrecovery.etcd.internal.shared;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.internal.platform.kubeadm.CertificateRenewal;
import io.clusterrecovery.etcd.internal.status.KubernetesCertificates;
import io.clusterrecovery.internal.shared.plan.Goal;
import java.util.List;
import java.util.Optional;

/**
 * Renews the certificates of a master that kubeadm has made, if one in use has expired or ends
 * within 30 days. Needs neither etcd nor an API.
 *
 * <ol>
 *   <li>Refuses if an authority has expired, or if kubeadm can renew none of the ending
 *       certificates.
 *   <li>Copies the old files to {@code /var/lib/cluster-recovery/RUN/old-certificates}.
 *   <li>Lets kubeadm renew each certificate whose authority's key is on the host, also the
 *       kubelet's, with its kind of key and its lifetime. Another certificate that ends becomes a
 *       task, and fails the step if it has expired.
 *   <li>Restarts the kubelet and the static pods of the control plane. If the master's etcd served
 *       before, waits until it serves again.
 * </ol>
 *
 * <p>The result tells whether anything was renewed. Immutable and thread-safe; safe to run again.
 */
public final class KubeadmCertificates implements RecoveryStep<Boolean> {
  private static final String OPERATION = "renew certificates";

  private final CertificateRenewal renewal;

  private KubeadmCertificates(CertificateRenewal renewal) {
    this.renewal = renewal;
  }

  /**
   * {@return the renewal on a master}
   *
   * @param master the caller closes it
   * @param etcd the endpoint of the master's own etcd
   */
  public static KubeadmCertificates on(RemoteHost master, EtcdCluster etcd) {
    return new KubeadmCertificates(
        new CertificateRenewal(requireNonNull(master, "master"), Optional.of(etcd), OPERATION));
  }

  /**
   * {@return whether kubeadm has set a master's API server up, as it does for kubespray too}
   * Changes nothing.
   */
  public static boolean areUsedOn(RemoteHost master) {
    return KubernetesCertificates.areKubeadms(requireNonNull(master, "master"));
  }

  /** {@return the renewal on a master without a static pod of etcd} */
  public static KubeadmCertificates on(RemoteHost master) {
    return new KubeadmCertificates(
        new CertificateRenewal(requireNonNull(master, "master"), Optional.empty(), OPERATION));
  }

  /**
   * {@return a warning if etcd would lose its quorum while this master restarts} Changes nothing.
   * The plan lacks it, because the renewal of another master can change the answer.
   */
  public Optional<String> findQuorumRisk() {
    return renewal.findQuorumRisk();
  }

  @Override
  public String operation() {
    return OPERATION;
  }

  @Override
  public List<RemoteHost> hosts() {
    return List.of(renewal.host());
  }

  @Override
  public Prepared<Boolean> prepare(RunContext run) {
    return Goal.CERTIFICATES.statedBy(renewal.prepared(run));
  }

  @Override
  public String toString() {
    return OPERATION + " on " + labelOf(renewal.host());
  }
}
