package io.clusterrecovery.internal.preflight;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.Reading;

/** Whether a recovery needs a certificate that is in one of the usual places. */
public enum CertificateUse {
  /** The control plane does not start without it. */
  NEEDED,
  /** No program uses it, or none that the recovery depends on. */
  NOT_NEEDED,
  /** OpenShift issues it again when etcd and the API server run. */
  RENEWED_BY_OPENSHIFT,
  /** OpenShift's kubelet runs the static pods without it, and asks for a new one. */
  REQUESTED_BY_KUBELET;

  private static final String SCRIPT =
      HostScripts.load(CertificateUse.class, "certificate-in-use.sh");

  /** {@return the use of a certificate on a host; {@link #NEEDED} if the host does not tell} */
  public static CertificateUse of(RemoteHost host, String path) {
    int status =
        Reading.of(() ->
                HostCommands.ask(
                        host,
                        "looking for the users of " + path,
                        HostScripts.sh(SCRIPT, path).asRoot())
                    .exitStatus())
            .orNote("whether " + path + " is in use")
            .orElse(0);
    return switch (status) {
      case 3 -> NOT_NEEDED;
      case 4 -> RENEWED_BY_OPENSHIFT;
      case 5 -> REQUESTED_BY_KUBELET;
      default -> NEEDED;
    };
  }
}
