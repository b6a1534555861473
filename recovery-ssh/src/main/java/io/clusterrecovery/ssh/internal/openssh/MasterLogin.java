package io.clusterrecovery.ssh.internal.openssh;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.text.Quoting;
import io.clusterrecovery.internal.shared.threads.Questions;
import io.clusterrecovery.ssh.internal.ConnectLimits;
import io.clusterrecovery.ssh.internal.ConnectionFailures;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.JumpFailures;
import io.clusterrecovery.ssh.internal.TunnelFailures;
import io.clusterrecovery.ssh.internal.connection.KeepAlive;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Opens the private connections of one host. Not thread-safe.
 *
 * <p>The first attempt may ask nothing, so all hosts make it at the same time, and a host that is
 * off delays no other. A host that wants more gets a second attempt, which has the terminal to
 * itself.
 */
final class MasterLogin {
  private static final LoginTerminal TERMINAL = new LoginTerminal(new File("/dev/tty"));

  /** sshd's default LoginGraceTime. */
  private static final Duration QUESTION_LIMIT = Duration.ofMinutes(2);

  /**
   * So long, a failed dialog is not repeated: each look would ask again, and could lock the
   * account.
   */
  private static final Duration QUIET_AFTER_FAILURE = Duration.ofMinutes(1);

  /**
   * ssh applies its limit of silence to the login too, while the server waits for a push to be
   * approved ({@code ssh_packet_set_timeout} in OpenSSH's ssh.c).
   */
  private static final Duration SILENCE_WITH_QUESTIONS = Duration.ofMinutes(1);

  private static final int KEEP_ALIVE_SECONDS = 2;

  private final SshTarget target;
  private final Failures failures;
  private final Consumer<PrivateMaster> onStart;
  private volatile boolean asks;
  private boolean hasFailed;
  private boolean wantsMore;
  private Optional<LoginFailure> failedDialog = Optional.empty();
  private long quietUntil;

  /** The listener gets each ssh when it starts, so that it can end a login. */
  MasterLogin(SshTarget target, Consumer<PrivateMaster> onStart) {
    this.target = target;
    this.failures = new Failures(target.address());
    this.onStart = onStart;
  }

  private record Outcome(ControlSocket socket, Optional<LoginFailure> failure) {}

  /** {@return whether the last login may have asked a person} */
  boolean asks() {
    return asks;
  }

  ControlSocket open(ConnectLimits limits, Optional<ControlSocket> jump)
      throws InterruptedException {
    boolean terminal = TERMINAL.isThere();
    if (failedDialog.isPresent() && System.nanoTime() - quietUntil < 0) {
      throw failedDialog.get().refusal(terminal);
    }
    // BatchMode does not reach a ProxyCommand, which may have questions of its own.
    asks = terminal && target.hasProxyCommand() && !hasFailed;
    hasFailed = true;
    wantsMore = false;
    Outcome outcome = asks ? ask(limits, jump) : attempt(limits, jump);
    if (!asks && outcome.failure().filter(LoginFailure::isDenied).isPresent()) {
      asks = true;
      wantsMore = true;
      outcome = ask(limits, jump);
    }
    if (outcome.failure().isPresent()) {
      throw outcome.failure().get().refusal(terminal);
    }
    hasFailed = false;
    return outcome.socket();
  }

  private Outcome ask(ConnectLimits limits, Optional<ControlSocket> jump)
      throws InterruptedException {
    Outcome outcome =
        Questions.ask(() -> {
          Outcome result = attempt(limits, jump);
          // Without a sign, a person types the secret again, into whatever reads next.
          TERMINAL.show(result.failure().isEmpty() ? "Logged in.\n" : "\nThe login has failed.\n");
          return result;
        });
    failedDialog =
        outcome.failure().filter(why -> wantsMore || why.isDenied() || why.late().isPresent());
    quietUntil = System.nanoTime() + QUIET_AFTER_FAILURE.toNanos();
    return outcome;
  }

  private Outcome attempt(ConnectLimits limits, Optional<ControlSocket> jump)
      throws InterruptedException {
    // One second more lets ssh give its own reason.
    Duration limit =
        asks
            ? Collections.max(List.of(QUESTION_LIMIT, limits.login()))
            : limits.login().plusSeconds(1);
    try {
      long position = jump.isPresent() ? jump.get().logPosition() : 0;
      PrivateMaster master = new PrivateMaster(socket -> program(socket, limits, jump));
      boolean open = false;
      try {
        onStart.accept(master);
        open = master.awaitLogin(limit, asks ? TERMINAL::show : any -> {});
        if (open) {
          return new Outcome(master.socket(), Optional.empty());
        }
        if (jump.isPresent() && master.said().contains(ControlSocket.REFUSED)) {
          throw refusedByJump(jump.get(), position);
        }
        return new Outcome(
            master.socket(),
            Optional.of(
                new LoginFailure(
                    target,
                    master.said(),
                    master.isRunning() ? Optional.of(limit) : Optional.empty(),
                    wantsMore)));
      } finally {
        if (!open) {
          master.close();
        }
      }
    } catch (IOException e) {
      throw SshPrograms.unusable(e, failures);
    }
  }

  private RefusedException refusedByJump(ControlSocket jump, long position) throws IOException {
    String through = requireNonNull(target.jump()).address();
    if (jump.wasProhibited(position)) {
      return JumpFailures.forbidden(
          new TunnelFailures(new Failures(through), target.address()).forbidden(null), failures);
    }
    return (jump.foundNoListener(position) ? Reach.SILENT : Reach.NOT_ASKED)
        .mark(
            failures.refused(
                Code.HOST_UNREACHABLE,
                "cannot be reached at port %s through %s.".formatted(target.port(), through),
                ConnectionFailures.CHECK_HOST));
  }

  /** Of each keyword the first value counts, so these come before the configuration's. */
  private ProcessBuilder program(Path socket, ConnectLimits limits, Optional<ControlSocket> jump) {
    // ssh has one limit for the port and the greeting, so the shorter one must not undercut a
    // configured one.
    Duration greeting =
        asks || target.hasProxyCommand() || target.connectTimeout().isPresent()
            ? limits.greeting()
            : limits.answer();
    Duration silence =
        asks ? SILENCE_WITH_QUESTIONS : Collections.max(List.of(limits.login(), KeepAlive.SILENCE));
    List<String> words =
        new ArrayList<>(
            List.of(
                "ssh",
                "-N",
                "-T",
                "-oStrictHostKeyChecking=yes",
                "-oNoHostAuthenticationForLocalhost=no",
                "-oControlMaster=yes",
                "-oControlPersist=no",
                "-oControlPath=" + socket,
                "-oClearAllForwardings=yes",
                "-oPermitLocalCommand=no",
                "-oLogLevel=INFO",
                "-oConnectTimeout=" + Math.max(1, greeting.toSeconds()),
                "-oServerAliveInterval=" + KEEP_ALIVE_SECONDS,
                "-oServerAliveCountMax=" + silence.toSeconds() / KEEP_ALIVE_SECONDS));
    // Known since OpenSSH 8.7.
    target
        .value("forkafterauthentication")
        .ifPresent(any -> words.add("-oForkAfterAuthentication=no"));
    jump.ifPresent(through ->
        words.addAll(
            List.of(
                "-oProxyUseFdpass=no",
                "-oProxyCommand="
                    + Quoting.line(
                            through.client(
                                List.of(ControlSocket.forwardOption(target.host(), target.port()))))
                        .replace("%", "%%"))));
    if (!asks) {
      words.add("-oBatchMode=yes");
    } else if (!TERMINAL.announce(target.name())) {
      // A push needs no terminal. A question gets an empty answer at once, and only one.
      words.add("-oNumberOfPasswordPrompts=1");
    }
    words.addAll(target.options());
    words.addAll(List.of("--", target.name()));
    return asks ? SshPrograms.attached(words) : SshPrograms.detached(words);
  }
}
