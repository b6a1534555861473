package io.clusterrecovery.etcd.internal.platform.openshift41.signer;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.IssuedCertificate;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.host.ListeningPorts;
import io.clusterrecovery.etcd.internal.host.PortDoor;
import io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Facts;
import io.clusterrecovery.etcd.internal.platform.openshift41.SignerSettings;
import io.clusterrecovery.internal.shared.host.HostCommands;
import java.net.InetAddress;
import java.util.List;

/**
 * The commands on the host of a signer.
 *
 * @param host the host
 */
record SignerHost(RemoteHost host) {
  private static final String MANIFEST =
      OpenShift41Facts.HOME + "/assets/manifests/kube-etcd-cert-signer.yaml";

  /**
   * Has the manifest of the pod made, and reads it. How the script ends says nothing.
   *
   * @param hostname the label of the node
   * @param image the signer's
   */
  String manifest(String hostname, String image, RunContext run) {
    CommandResult result =
        HostCommands.ask(
            host,
            SignerObservation.SCRIPT_FILE,
            Command.of(SignerObservation.SCRIPT_FILE, hostname)
                .in(OpenShift41Facts.HOME)
                .env("KUBE_ETCD_SIGNER_SERVER", image)
                .asRoot());
    result.out().lines().forEach(run::line);
    return host.read(MANIFEST)
        .map(bytes -> new String(bytes, UTF_8))
        .filter(text -> text.contains(image))
        .orElseThrow(() ->
            run.failure(
                Code.VERIFICATION_FAILED,
                "%s on %s ended with %s, and %s does not exist or does not use the image %s."
                    .formatted(
                        SignerObservation.SCRIPT_FILE,
                        labelOf(host),
                        result.summary(),
                        MANIFEST,
                        image),
                "Look at the script's output, correct the cause, then run the step again.",
                null));
  }

  boolean listens() {
    Command ports = Command.of("ss", "-ltn").limit(HostData.LOOK_LIMIT);
    return ListeningPorts.parse(runChecked(host, "the check of the signer's port", ports).out())
        .has(SignerSettings.PORT);
  }

  /** The certificates that the listening process has issued. */
  List<IssuedCertificate> issued() {
    return IssuedCertificates.parse(
        runScript(
                host,
                "listing the signer's certificates",
                IssuedCertificates.SCRIPT,
                String.valueOf(SignerSettings.PORT))
            .out());
  }

  /** The signer asks for no login, so only the firewall decides who gets a certificate. */
  void admitOnly(List<InetAddress> clients) {
    runScript(host, "closing the signer's port to other hosts", door(clients), "close");
  }

  void removeFirewall() {
    runScript(host, "removing the signer's firewall", door(List.of()), "open");
  }

  private static String door(List<InetAddress> clients) {
    return new PortDoor("cluster_recovery_signer", "" + SignerSettings.PORT, clients, List.of())
        .script();
  }
}
