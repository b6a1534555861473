package io.clusterrecovery.k8s.internal.api;

import io.clusterrecovery.Link;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.internal.shared.text.LogQuotes;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;

/** Judges the answer of an API server's {@code /readyz}. */
final class Readiness {
  private static final int MOST_CHECKS = 3;

  private Readiness() {}

  static Link of(String host, String path, int status, String text) {
    if (status == 200) {
      return Link.of(host, Part.API_SERVER, State.PROVEN);
    }
    if (status < 500) {
      return unknown(host, "it answers the SDK's login with " + status);
    }
    // This check fails from SIGTERM to the end (pkg/server/healthz.go in k8s.io/apiserver).
    // OpenShift
    // on AWS makes that last for minutes, so that the load balancer notices.
    if (text.lines().anyMatch(line -> line.startsWith("[-]shutdown "))) {
      return Link.of(
          host,
          Part.API_SERVER,
          State.STARTING,
          "kube-apiserver is shutting down for a restart, as in a rollout.");
    }
    Link failed =
        Link.of(
            host,
            Part.API_SERVER,
            State.NOT_READY,
            "%s answers with %s%s."
                .formatted(path, status, failingChecks(text).map("; "::concat).orElse("")));
    // "kms-providers", or one check for each (pkg/server/options/encryptionconfig/config.go).
    return text.lines().anyMatch(line -> line.startsWith("[-]kms-provider"))
        ? failed.withCure(
            "Start the KMS plugin that the API server's encryption configuration names, and let it reach its key service.")
        : failed;
  }

  /** A failed check has a line "[-]NAME failed" (k8s.io/apiserver, pkg/server/healthz). */
  static Optional<String> failingChecks(String text) {
    String checks =
        text.lines()
            .filter(line -> line.startsWith("[-]"))
            .limit(MOST_CHECKS)
            .map(line -> line.replaceAll("^\\[-]| .*", ""))
            .collect(Collectors.joining(", "));
    return checks.isEmpty()
        ? Optional.empty()
        : Optional.of("failing checks: " + LogQuotes.clean(checks));
  }

  static Link of(String host, Exception failure, Duration limit) {
    if (failure instanceof InterruptedIOException) {
      return unknown(host, "/readyz has not answered within %s s".formatted(limit.toSeconds()));
    }
    if (ApiFailure.isDistrust(failure)) {
      return unknown(host, "the SDK's kubeconfig does not accept the server's certificate");
    }
    return Link.of(host, Part.API_SERVER, State.NOT_READY, "The connection to /readyz fails.");
  }

  static Link unknown(String host, String why) {
    return Link.of(
        host,
        Part.API_SERVER,
        State.UNKNOWN,
        "The SDK cannot tell whether kube-apiserver is ready: %s.".formatted(why));
  }
}
