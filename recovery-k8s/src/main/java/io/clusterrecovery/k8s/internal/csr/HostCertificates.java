package io.clusterrecovery.k8s.internal.csr;

import com.google.gson.JsonObject;
import io.clusterrecovery.Change;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.CsrApi;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Client certificates of kubelets whose hosts were given.
 *
 * <p>A kubelet keeps the key of its first request in memory, so nobody can tell its request from
 * that of somebody who was quicker. A key that is made on the host proves whose request it is: that
 * needs no wait for rivals, and none for a kubelet that pauses before it asks.
 */
final class HostCertificates {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration AGAIN = Duration.ofSeconds(5);
  private static final String BEGIN = "-----BEGIN CERTIFICATE REQUEST-----";
  private static final String END = "-----END CERTIFICATE REQUEST-----";

  private final Map<String, RemoteHost> hosts;
  private final KubeApi api;
  private final CsrApi csrs;
  private final CsrObserver observer;
  private final RunContext run;
  private final Set<String> asked = new HashSet<>();
  private final Map<String, Duration> failed = new HashMap<>();

  HostCertificates(
      Map<String, RemoteHost> hosts,
      KubeApi api,
      CsrApi csrs,
      CsrObserver observer,
      RunContext run) {
    this.hosts = hosts;
    this.api = api;
    this.csrs = csrs;
    this.observer = observer;
    this.run = run;
  }

  /** {@return the request, as a plan has it} */
  static Change change(String node) {
    return Change.of(
            "request-certificate/" + node,
            "make a key on the host, and request the client certificate of " + node,
            node,
            "not requested",
            "requested")
        .withoutUndo();
  }

  /**
   * Requests the certificates that no kubelet has yet.
   *
   * @throws ApiFailure if the API does not take the request; the next look tries again
   */
  void request(List<NodeProgress> nodes) {
    nodes.stream()
        .filter(NodeProgress::lacksKey)
        .map(NodeProgress::node)
        .forEach(this::requestOnce);
  }

  /** Does the same for one node. */
  void requestOnce(String node) {
    RemoteHost host = hosts.get(node);
    if (host != null && !asked.contains(node)) {
      run.change(change(node), () -> request(node, host));
      asked.add(node);
    }
  }

  /** Brings the certificates that were issued to their hosts. */
  void install(List<NodeProgress> nodes) {
    nodes.forEach(node -> node.toInstall().ifPresent(request -> deliver(node.node(), request)));
  }

  /** Does the same for one node. */
  void deliver(String node, CertificateRequest issued) {
    RemoteHost host = hosts.get(node);
    if (host != null && !failedJustNow(node)) {
      run.change(IdleKubelets.change(node), () -> install(node, host, issued.certificate()));
    }
  }

  private void request(String node, RemoteHost host) {
    String out = on(host, node, command(KubeletScript.MAKE_KEY, node));
    int begin = out.indexOf(BEGIN);
    int end = out.indexOf(END);
    if (begin < 0 || end < begin) {
      return;
    }
    String pem = out.substring(begin, end) + END + "\n";
    if (Pkcs10Reader.read(pem, cn -> false) instanceof RequestContent.Pkcs10 content) {
      String name = "cluster-recovery-" + content.key().digest();
      JsonObject request = CsrDocuments.clientRequest(csrs, name, pem);
      // An answer that got lost was followed by the same request again.
      ApiFailure.unless(ApiFailure::changedMeanwhile, () -> api.post(csrs.path(), request))
          .ifPresent(reply -> observer.seen(reply.body()));
    }
  }

  private void install(String node, RemoteHost host, String certificate) {
    Secret input = Secret.of(certificate.strip() + "\n");
    on(host, node, command(KubeletScript.TAKE_CERTIFICATE, node).stdin(input));
    observer.forgetHosts();
  }

  private static Command command(String script, String node) {
    return HostScripts.sh(script, node).asRoot().limit(LIMIT);
  }

  /** Without this the kubelet asks by itself: a failure is no reason to end the step. */
  private String on(RemoteHost host, String node, Command command) {
    String problem;
    try {
      CommandResult result = HostCommands.ask(host, "giving the kubelet its certificate", command);
      if (result.succeeded()) {
        return result.wholeOut();
      }
      problem = result.summary();
    } catch (RecoveryException e) {
      problem = PrintableText.text(e.found());
    }
    failed.put(node, run.clock().elapsed());
    run.line("The kubelet on %s was not given its certificate: %s".formatted(node, problem));
    return "";
  }

  private boolean failedJustNow(String node) {
    Duration last = failed.get(node);
    return last != null && run.clock().elapsed().minus(last).compareTo(AGAIN) < 0;
  }
}
