package io.clusterrecovery.etcd.internal.platform.openshift4;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.internal.health.EtcdOperator;
import io.clusterrecovery.etcd.internal.health.ServiceState;
import java.util.Optional;

/** What the SDK can do beside etcd's operator, and where OpenShift's documentation has to help. */
public record OpenShift4Operator() implements EtcdOperator {
  /** The cure for an expired certificate of a kubelet, which needs the API. */
  public static final String KUBELET_CURE =
      "Readmit the nodes whose certificates have expired. This needs a ready API server, checks each request, and loses nothing.";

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
  public boolean needsApi(Cause cause) {
    return cause.cure().equals(KUBELET_CURE);
  }
}
