package io.clusterrecovery.etcd.internal.platform.openshift4;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostProcess;
import io.clusterrecovery.etcd.internal.platform.FenceRecord;
import io.clusterrecovery.etcd.internal.platform.staticpod.KubeletState;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.etcd.internal.status.CertificateDates;
import io.clusterrecovery.etcd.internal.status.EtcdOperator;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.master.Arbiters;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** etcd as a static pod that OpenShift's operator has set up. */
public record OpenShift4Service() implements EtcdService {
  private static final String STATE = HostScripts.load(OpenShift4Service.class, "member-state.sh");
  private static final String KUBELET_CERTIFICATE =
      "/var/lib/kubelet/pki/kubelet-client-current.pem";

  @Override
  public Map<String, String> settings(RemoteHost host) {
    return EtcdEnvironment.on(host).settings();
  }

  /** The operator writes the same variables into {@code etcd.env} and the pods that restore. */
  @Override
  public Optional<DatabaseQuota> storedQuota(RemoteHost host) {
    return EtcdEnvironment.on(host).quota();
  }

  @Override
  public Optional<String> fencedBy(RemoteHost host) {
    return FenceRecord.runFolder(host);
  }

  @Override
  public ServiceState state(RemoteHost host) {
    CompletableFuture<KubeletState> kubelet =
        Concurrently.start(
            () -> KubeletState.of(host, OpenShift4Files.namespace(OpenShift4Files.ETCD)));
    CompletableFuture<CertificateDates> certificate =
        Concurrently.start(() -> CertificateDates.of(host, List.of(KUBELET_CERTIFICATE)));
    CompletableFuture<Boolean> arbiter = Concurrently.start(() -> Arbiters.isArbiter(host));
    HostAnswers seen =
        new HostAnswers(runScript(host, "reading the state of etcd's pod", STATE).out());
    return new PodRules(
            seen,
            HostProcess.on(host).stream()
                .filter(OpenShift4Service::isMember)
                .map(HostProcess::pid)
                .findFirst(),
            OpenShift4Pod.on(host, OpenShift4Files.ETCD_MANIFEST),
            Concurrently.join(kubelet),
            Concurrently.join(certificate))
        .state(Concurrently.join(arbiter));
  }

  @Override
  public String certificateCure() {
    return "etcd's operator renews them only while etcd works. Ask Red Hat's support, and see 'etcd certificates' in OpenShift's documentation.";
  }

  /** OpenShift renews these by itself once etcd works. The kubelet's is part of {@link #state}. */
  @Override
  public List<String> kubernetesCertificates(RemoteHost host) {
    return List.of();
  }

  @Override
  public boolean startsFencedSurvivor() {
    return false;
  }

  @Override
  public Optional<EtcdOperator> operator() {
    return Optional.of(new OpenShift4Operator());
  }

  private static boolean isMember(HostProcess process) {
    return process.program().equals("etcd")
        && process.command().stream()
            .anyMatch(
                word -> word.startsWith("--peer-cert-file=/etc/kubernetes/static-pod-certs/"));
  }
}
