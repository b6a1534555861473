package io.clusterrecovery.site.internal.platform;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.net.Certificates;
import io.clusterrecovery.k8s.KubeAccess;
import io.clusterrecovery.site.internal.cluster.ApiLogin;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * OpenShift's recovery kubeconfig on a master. Its client certificate lasts 120 days up to 4.15,
 * and only an operator on a working node renews it. The recovery containers of the API server's pod
 * use a token that does not expire (github.com/openshift/cluster-kube-apiserver-operator e9bc90906:
 * {@code certrotationcontroller.go}, {@code kubeconfig-cm.yaml}).
 *
 * @param resources the folder of the API server's revisions
 */
public record RecoveryKubeconfig(RemoteHost host, String path, String resources) {
  private static final String SCRIPT =
      HostScripts.load(RecoveryKubeconfig.class, "recovery-token.sh");
  private static final Pattern CERTIFICATE =
      Pattern.compile("client-certificate-data\"?:\\s*[\"']?([A-Za-z0-9+/=]+)");

  /** The certificate should outlast a recovery. */
  private static final Duration MARGIN = Duration.ofHours(6);

  /**
   * {@return the kubeconfig's own login, or the token if that login ends}
   *
   * @throws io.clusterrecovery.RefusedException if it has expired, and the host has no token
   */
  public ApiLogin chooseLogin(Instant now) {
    ApiLogin own = new ApiLogin(KubeAccess.onHost(host, path));
    Instant end = readEnd().orElse(Instant.MAX);
    if (end.isAfter(now.plus(MARGIN))) {
      return own;
    }
    String found =
        "The certificate in the recovery kubeconfig on %s %s at %s."
            .formatted(labelOf(host), end.isAfter(now) ? "expires" : "expired", end);
    Optional<String> token = findToken();
    if (token.isPresent()) {
      return new ApiLogin(
          KubeAccess.onHost(host, path, token.get()),
          Optional.of(
              found
                  + " The SDK logs in with the API server's localhost-recovery-client-token instead."));
    }
    if (end.isAfter(now)) {
      return new ApiLogin(own.access(), Optional.of(found));
    }
    throw refused(
        Code.CERTIFICATE_EXPIRED,
        found + " The host has no localhost-recovery-client-token either.",
        "Name another administrator's kubeconfig, such as the installer's auth/kubeconfig, as 'kubeconfig' under 'kubernetes' in a site file. 'recover init' writes a site file.");
  }

  /** {@link KubeAccess} reports a file that is missing or broken. */
  private Optional<Instant> readEnd() {
    Matcher data = CERTIFICATE.matcher(new String(host.read(path).orElse(new byte[0]), UTF_8));
    try {
      return data.find()
          ? Optional.of(
              Certificates.first(Base64.getDecoder().decode(data.group(1)))
                  .getNotAfter()
                  .toInstant())
          : Optional.empty();
    } catch (CertificateException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private Optional<String> findToken() {
    return runScript(host, "looking for the recovery token", SCRIPT, resources)
        .wholeOut()
        .lines()
        .filter(line -> line.startsWith("token="))
        .map(line -> line.substring("token=".length()))
        .findFirst();
  }
}
