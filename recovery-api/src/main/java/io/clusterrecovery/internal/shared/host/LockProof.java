package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.failure.Causes;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The proof, inside a command, that a run still owns the lock of the host. It works like a fencing
 * token: a run that was frozen cannot change a host that somebody has taken over since.
 *
 * <p>A run makes its locks known while a step acts, also to the threads that the step starts. A
 * transport then adds the proof to each command as root, except in {@link ReadOnlyWork}.
 */
public final class LockProof {
  private static final String SCRIPT =
      HostScripts.text(LockProof.class, "prove-lock.sh").replaceAll("(?m)^#.*\\n", "");
  private static final String LOST = "@cluster-recovery-lock-lost@";
  private static final ThreadLocal<AtomicReference<Locks>> ACTIVE = new InheritableThreadLocal<>();
  private static final ThreadLocal<BiConsumer<String, Command>> WATCH = new ThreadLocal<>();
  private static final Locks NONE = transport -> Optional.empty();

  private final String token;
  private final Function<String, RecoveryException> loss;

  /** The locks of a run. */
  public interface Locks {
    /**
     * {@return the proof for the host that a transport calls so; empty if the run has no lock
     * there}
     */
    Optional<LockProof> proofFor(String transport);
  }

  /**
   * Makes a proof.
   *
   * @param token see {@link LockEntry#token}
   * @param loss takes the text of a lock that is lost, records that, and gives the failure
   */
  public LockProof(String token, Function<String, RecoveryException> loss) {
    this.token = token;
    this.loss = loss;
  }

  /** Does some work whose commands prove these locks. */
  public static <T> T during(Locks locks, Supplier<T> work) {
    AtomicReference<Locks> outer = ACTIVE.get();
    AtomicReference<Locks> own = new AtomicReference<>(locks);
    ACTIVE.set(own);
    try {
      return work.get();
    } finally {
      own.set(NONE);
      ACTIVE.set(outer);
    }
  }

  /**
   * Runs the command that sets a lock, which needs no proof.
   *
   * @param carrier gets the transport's name for the host, if the transport carries proofs. A
   *     wrapper that rewrites the command may send it on to another machine, and so carries none
   */
  public static CommandResult setLock(RemoteHost host, Command set, Consumer<String> carrier) {
    WATCH.set((transport, arrived) -> {
      if (arrived.arguments().equals(set.arguments())) {
        carrier.accept(transport);
      }
    });
    try {
      return during(NONE, () -> host.run(set));
    } finally {
      WATCH.remove();
    }
  }

  /** {@return the proof that a transport must add to this command} Only root can read a lock. */
  public static Optional<LockProof> of(String transport, Command command) {
    Optional.ofNullable(WATCH.get()).ifPresent(watch -> watch.accept(transport, command));
    return command.user() == Command.RunAs.ROOT && !ReadOnlyWork.isActive()
        ? Optional.ofNullable(ACTIVE.get())
            .map(AtomicReference::get)
            .flatMap(locks -> locks.proofFor(transport))
        : Optional.empty();
  }

  /** {@return a command that becomes the given one if the lock is still the run's} */
  public Command addTo(Command command) {
    List<String> arguments =
        new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, "sh", LockEntry.FILE, token));
    arguments.addAll(command.arguments());
    return new Command(
        arguments,
        command.environment(),
        command.directory(),
        command.user(),
        command.stdin(),
        command.limit());
  }

  /** Throws if a command from {@link #addTo} has ended so because the lock is lost. */
  public void requirePassed(int exitStatus, Supplier<String> standardError) {
    String said = exitStatus == 0 ? "" : standardError.get().strip();
    if (said.endsWith(LOST)) {
      throw loss.apply(said.replace(LOST, "").strip());
    }
  }

  /** Makes the proof without a shell, by the text of the lock; that is empty if there is none. */
  public void requireIn(String lock) {
    if (!lock.contains(token)) {
      throw loss.apply(lock);
    }
  }

  /** {@return the failure of a run that has found this text in place of its lock} */
  public static RecoveryException lossOf(String host, String found) {
    String now =
        LockEntry.parse(found)
            .map(lock -> "%s is %s".formatted(host, lock.words()))
            .orElse("somebody has removed it");
    return Refusals.refused(
        Code.HOST_LOCKED,
        "This run no longer owns the lock on %s: %s. So the run has stopped, and has undone nothing."
            .formatted(host, now),
        "Find out who else works on this cluster. 'recover diagnose' shows its present state.",
        new Loss());
  }

  /** {@return whether a run has ended for a lost lock} Nobody is then told to resume it. */
  public static boolean isLoss(Throwable failure) {
    return Causes.chain(failure).anyMatch(Loss.class::isInstance);
  }

  private static final class Loss extends Exception {
    private static final long serialVersionUID = 1L;

    Loss() {
      super("the lock is lost", null, false, false);
    }
  }
}
