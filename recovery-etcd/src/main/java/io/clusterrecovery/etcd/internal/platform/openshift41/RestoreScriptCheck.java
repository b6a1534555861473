package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.host.UnitState;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Verifies what the restore script has done, since it does not: also where it ended with 0.
 *
 * @param runFolder where the run keeps its things
 * @param snapshot what it was given
 */
record RestoreScriptCheck(RemoteHost host, String runFolder, Snapshot snapshot) {
  private static final Duration KUBELET_LIMIT = Duration.ofMinutes(1);
  private static final Duration PACE = Duration.ofSeconds(1);

  /** It has come to its end, by its own word. */
  static void requireEnded(RestoreScriptJob.End end, RunContext run) {
    RestoreScriptFailure.of(end).ifPresent(failure -> fail(failure, run));
  }

  /** The host is as it must be, by what is seen there. */
  void requireAsWanted(RestoreScriptOutput output, RunContext run) {
    OpenShift41Facts facts = OpenShift41Facts.of(host, runFolder);
    problem(labelOf(host), facts, output, snapshot.contents().compactedRevision())
        .ifPresent(failure -> fail(failure, run));
    awaitKubelet(run);
  }

  private static void fail(Refusal failure, RunContext run) {
    throw run.failure(failure.code(), failure.found(), failure.next(), null);
  }

  /** The first fault: a pure function of what was seen. */
  static Optional<Refusal> problem(
      String host, OpenShift41Facts facts, RestoreScriptOutput output, long compacted) {
    if (!facts.hasData()) {
      return wrong(
          "The script has ended, but there is no data in /var/lib/etcd on %s.".formatted(host));
    }
    if (!facts.lacking().isEmpty()) {
      return wrong(
          "The script has ended, but these manifests are missing or changed on %s: %s."
              .formatted(host, String.join(", ", facts.lacking())));
    }
    TreeSet<String> more = new TreeSet<>(output.started());
    output.stopped().forEach(more::remove);
    if (!more.isEmpty()) {
      return wrong(
          "The script has started pods on %s that did not run before: %s."
              .formatted(host, String.join(", ", more)));
    }
    // One that was under way when the snapshot was taken is told by the inspection alone.
    if (output.compacted().isPresent() && output.compacted().getAsLong() > compacted) {
      return wrong(
          "The restore tool found the snapshot compacted up to revision %s, but the SDK found revision %s."
              .formatted(output.compacted().getAsLong(), compacted));
    }
    return Optional.empty();
  }

  private static Optional<Refusal> wrong(String found) {
    return Optional.of(
        new Refusal(Code.VERIFICATION_FAILED, found, "Check the host before you continue."));
  }

  /** A kubelet that ends right after its start counts as started with systemd, and the script. */
  private void awaitKubelet(RunContext run) {
    AtomicReference<String> before = new AtomicReference<>("");
    run.await(
        Wait.named("the kubelet keeps running on " + labelOf(host), KUBELET_LIMIT).every(PACE),
        () -> {
          UnitState now = UnitState.of(host, "kubelet");
          String seen = now.activeState() + ", with the process " + now.mainPid();
          return seen.equals(before.getAndSet(seen)) && now.activeState().equals("active")
              ? Poll.done(true)
              : Poll.notYet("the kubelet is " + seen);
        });
  }
}
