package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.Labeled;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The load of a host. The load average would not do: it also counts the tasks that hang on a dead
 * mount.
 *
 * <p>If the others have quorum, and a slow member's host has more than eight runnable tasks for
 * each processor, the diagnosis names the load, and advises no replacement.
 */
record HostLoad(long processors, long running, long blocked) {
  private static final String SCRIPT = HostScripts.load(HostLoad.class, "host-load.sh");
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final int TASKS_PER_PROCESSOR = 8;
  private static final String RELIEVE =
      "Find the busy programs with 'top', and stop those that you can spare.";

  /** Asks a host on which a command has just timed out. */
  static Optional<HostLoad> read(RemoteHost host) {
    return QuickObservation.runApart(
            LIMIT, () -> HostCommands.read(host, "reading the load", HostScripts.sh(SCRIPT)))
        .orNote("how busy %s is".formatted(Labeled.labelOf(host)))
        .map(HostAnswers::new)
        .map(said ->
            new HostLoad(
                said.number("processors"),
                said.number("procs_running"),
                said.number("procs_blocked")));
  }

  boolean isOverloaded() {
    return running > TASKS_PER_PROCESSOR * processors;
  }

  /** {@return whether a member that does not serve has sound data of a cluster that does} */
  static boolean mayStarve(MemberObservation look, List<MemberObservation> all) {
    return !look.quorum()
        && look.data() == MemberHealth.Data.SOUND
        && look.revision() > 0
        && all.stream()
            .filter(MemberObservation::quorum)
            .flatMap(other -> other.members().stream())
            .anyMatch(entry -> look.id().filter(entry.id()::equals).isPresent());
  }

  /** {@return the cause, if the load explains why a running etcd has not answered} */
  Optional<Cause> explainSilence(String host) {
    return isOverloaded()
        ? Optional.of(
            new Cause(
                Cause.Kind.NO_ACCESS,
                host,
                "etcd runs, but the host is overloaded: %s tasks want %s processors."
                    .formatted(running, processors),
                RELIEVE + " Give it a minute then: a slow member needs no replacement.",
                List.of()))
        : Optional.empty();
  }

  /** {@return the cause for a command that has timed out} */
  static Cause explain(String host, TimedOutException late, Optional<HostLoad> load) {
    boolean busy = load.filter(HostLoad::isOverloaded).isPresent();
    return new Cause(
        Cause.Kind.NO_ACCESS,
        host,
        "%s The SDK has waited %s s for %s.%s"
            .formatted(
                busy ? "The host is overloaded." : "A command hangs.",
                late.limit().toSeconds(),
                late.waitingFor(),
                load.map(known ->
                        " Processors: %s; tasks that want one: %s; tasks that wait for a disk: %s."
                            .formatted(known.processors, known.running, known.blocked))
                    .orElse("")),
        busy
            ? RELIEVE
            : "Look for %sa dead mount, a failing disk or a stuck systemd, such as with 'dmesg' and 'ps axo stat,cmd'."
                .formatted(load.isEmpty() ? "a high load, " : ""),
        List.of());
  }
}
