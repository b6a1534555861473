package io.clusterrecovery.etcd.internal.platform.openshift41.signer;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.SignerPods;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.IssuedCertificate;
import io.clusterrecovery.etcd.internal.platform.openshift41.SignerSettings;
import io.clusterrecovery.internal.shared.host.HostAddresses;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.plan.InnerSteps;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.net.InetAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs a signer, and takes it away again. */
final class SignerExecution {
  private static final Duration CLOSE_LIMIT = Duration.ofMinutes(3);

  private final SignerSettings settings;
  private final SignerHost host;
  private final RunContext run;
  private final Set<IssuedCertificate> issued = new LinkedHashSet<>();
  private String unlisted = "";

  SignerExecution(SignerSettings settings, RunContext run) {
    this.settings = settings;
    this.host = new SignerHost(settings.host());
    this.run = run;
  }

  void removeLeft(SignerPods.Pod left) {
    look();
    run.change(SignerRules.removal(left), () -> remove(Optional.of(left)));
  }

  /** Returns when it listens. */
  void open(List<RemoteHost> masters) {
    run.change(
        SignerRules.start(settings),
        () -> {
          String image = settings.images(run).signer();
          String manifest = host.manifest(settings.hostname(), image, run);
          host.admitOnly(addressesOf(masters));
          // A killed run cannot say so any more.
          run.remainsFor(
              TaskSubject.SIGNER.name(),
              List.of(
                  "Unless you resume the run, stop the signer of etcd's certificates: 'oc delete pod -n openshift-config etcd-signer'. Otherwise it runs for %s min."
                      .formatted(settings.life().toMinutes())));
          settings.pods().create(manifest, settings.hostname(), settings.life(), run);
          run.await(
              Wait.named("the signer listens on " + where(), settings.startLimit()),
              this::listening);
        });
  }

  /** A host that does not answer cannot join either, and its own step says why. */
  private static List<InetAddress> addressesOf(List<RemoteHost> masters) {
    return Concurrently.map(
            masters,
            master ->
                Reading.of(() -> HostAddresses.of(master))
                    .orNote("the addresses of " + master.name()))
        .stream()
        .flatMap(Optional::stream)
        .flatMap(List::stream)
        .flatMap(address -> IpAddresses.parseHost(address).stream())
        .distinct()
        .toList();
  }

  private Poll<Boolean> listening() {
    if (host.listens()) {
      return Poll.done(true);
    }
    Optional<SignerPods.Pod> pod = settings.pods().find(run);
    return pod.filter(there -> there.isOf(run.runId())).isPresent()
        ? Poll.notYet("the signer's pod is " + pod.get().state())
        : Poll.never(
            Code.CONCURRENT_CHANGE,
            "Somebody deleted the signer's pod.",
            "Find out who did it, then run the step again.");
  }

  /** Deletes it, if it is there; gives what it has issued until its end. */
  List<IssuedCertificate> close() {
    Optional<SignerPods.Pod> pod = ours();
    if (pod.isEmpty() && !host.listens()) {
      host.removeFirewall();
      OpenTasks.close(run, TaskSubject.SIGNER.name());
      return List.of();
    }
    look();
    run.change(SignerRules.stop(), () -> remove(pod));
    return List.copyOf(issued);
  }

  /** An interrupt waits until that is done; another one does not. */
  RuntimeException closedAfter(RuntimeException failure) {
    return InnerSteps.cleanUpAfter(
        failure, run, this::close, (one, two) -> both(one, two, failure));
  }

  private RecoveryException both(
      RecoveryException first, RecoveryException second, RuntimeException failure) {
    return run.failure(
        first.code(),
        "%s In addition, the signer on %s could not be deleted: %s"
            .formatted(first.found(), where(), FailureText.of(second) + "."),
        "%s Run the step again: that also deletes the signer's pod. If you do not, the kubelet stops the pod %s min after its start."
            .formatted(first.next(), settings.life().toMinutes()),
        failure);
  }

  /** A failed listing must not keep the signer running. */
  private void look() {
    try {
      host.issued().stream()
          .filter(issued::add)
          .forEach(certificate -> run.line("The signer has issued " + certificate + "."));
    } catch (RecoveryException e) {
      if (!e.found().equals(unlisted)) {
        unlisted = e.found();
        run.line("The SDK could not list the certificates that the signer issued: " + unlisted);
      }
    }
  }

  /** It signs until the kubelet has ended it, so it is looked at until then. */
  private void remove(Optional<SignerPods.Pod> pod) {
    pod.ifPresent(there -> settings.pods().delete(there, run));
    run.await(
        Wait.named(
            "the signer's pod is deleted, and its port is closed on " + where(), CLOSE_LIMIT),
        () -> {
          look();
          Optional<SignerPods.Pod> left = ours();
          if (left.isPresent()) {
            return Poll.notYet("the signer's pod is " + left.get().state());
          }
          return host.listens() ? Poll.notYet("the port is still open") : Poll.done(true);
        });
    host.removeFirewall();
    OpenTasks.close(run, TaskSubject.SIGNER.name());
  }

  private Optional<SignerPods.Pod> ours() {
    return settings.pods().find(run).filter(pod -> pod.run().isPresent());
  }

  private String where() {
    return settings.host().name() + ":" + SignerSettings.PORT;
  }
}
