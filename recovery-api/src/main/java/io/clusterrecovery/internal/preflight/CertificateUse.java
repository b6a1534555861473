package io.clusterrecovery.internal.preflight;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.HostScripts;

/** Tells certificates that the control plane uses from others in the same folders. */
public final class CertificateUse {
  private static final String SCRIPT =
      HostScripts.load(CertificateUse.class, "certificate-in-use.sh");
  private static final int UNUSED = 3;

  private CertificateUse() {}

  /** {@return whether a certificate may be in use; also if the host does not tell} */
  public static boolean isPossible(RemoteHost host, String path) {
    try {
      return host.run(HostScripts.sh(SCRIPT, path).asRoot()).exitStatus() != UNUSED;
    } catch (RecoveryException e) {
      return true;
    }
  }
}
