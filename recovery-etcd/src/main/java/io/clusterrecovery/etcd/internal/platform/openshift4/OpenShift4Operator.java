package io.clusterrecovery.etcd.internal.platform.openshift4;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.internal.status.EtcdOperator;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import java.util.Optional;

/** The SDK's remedies beside etcd's operator, and the cases that need OpenShift's documentation. */
public record OpenShift4Operator() implements EtcdOperator {

  @Override
  public Optional<String> whyNotOwnData(ServiceState state, boolean answers) {
    return answers
            || OpenShift4Release.parse(state.version())
                .filter(OpenShift4Release::hasQuorumRestore)
                .isPresent()
        ? Optional.empty()
        : Optional.of(
            "The data on the hosts cannot be used: before 4.18, cluster-backup.sh saves it only while etcd answers.");
  }

  @Override
  public String backupNote() {
    return "Keep the backup's static_kuberesources_DATE.tar.gz beside the snapshot.";
  }

  @Override
  public String newHostNote() {
    return "To let the Machine API make the host, give --replace-machines in place of --new.";
  }

  @Override
  public String memberProcedure() {
    return "'Replacing an unhealthy etcd member' in OpenShift's documentation";
  }

  @Override
  public boolean needsApi(Cause cause, ServiceState service) {
    // The supervisor reports the kubelet's certificate, and the host those of etcd.
    return cause.kind() == Cause.Kind.CERTIFICATE_EXPIRED && service.causes().contains(cause);
  }
}
