package io.clusterrecovery.ssh.internal.shell;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.threads.Traffic;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.SessionSlots;
import io.clusterrecovery.ssh.internal.Warnings;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Starts commands, and knows whether login shell and sudo let them begin. */
public final class Starter {
  private static final Duration SUDO_LIMIT = Duration.ofSeconds(30);
  private static final Duration SLOW = Duration.ofSeconds(4);

  /** sudo resolves the host's own name: fqdn in sudoers(5). */
  static final String SLOW_SUDO =
      "Try 'time sudo true' there. Often the host's name is missing in /etc/hosts.";

  private static final Duration END_LIMIT = Duration.ofSeconds(5);

  private static final String CHECK_PASSWORD =
      "sudo has not accepted the password. Check it, and start again.";

  private final Shell shell;
  private final @Nullable Secret password;
  private final Clock clock;
  private final Failures failures;
  private final CommandLine lines;
  private volatile boolean sudoHasWorked;
  private volatile boolean recorded;

  /** A wrong password is not sent again: a few failures lock the account (pam_faillock). */
  private volatile @Nullable Exec passwordRejected;

  public Starter(Shell shell, @Nullable Secret sudoPassword, Clock clock, Failures failures) {
    this.shell = shell;
    this.password = sudoPassword;
    this.clock = clock;
    this.failures = failures;
    this.lines = new CommandLine(shell.login(), sudoPassword != null);
  }

  String login() {
    return shell.login();
  }

  /**
   * {@return whether sudo records what root's commands read or print}
   *
   * @param anyCommand runs a command as root; it is called if none has told yet
   */
  public boolean isRecorded(Runnable anyCommand) {
    if (!sudoHasWorked && !login().equals("root")) {
      anyCommand.run();
    }
    return recorded;
  }

  Optional<SessionSlots> sessions() {
    return shell.sessions();
  }

  void expectMuch() {
    shell.expectMuch();
  }

  /** Starts a command; if it reads its standard input, the caller has to close that. */
  Exec start(Task task, OutputStream out, Tail err) {
    return start(task, UnaryOperator.identity(), out, err);
  }

  /**
   * Starts a command that stays open. It runs in the root directory, so that neither it nor sudo
   * keeps the login's directory from being unmounted. That directory becomes its last argument.
   */
  Exec startResident(Task task, OutputStream out, Tail err) {
    return start(task, text -> "from=$PWD; cd / || exit\n" + text + " \"$from\"", out, err);
  }

  private Exec start(Task task, UnaryOperator<String> framing, OutputStream out, Tail err) {
    Exec rejected = passwordRejected;
    if (rejected != null && bySudo(task.command())) {
      throw notBegun(rejected);
    }
    byte[] text =
        Bootstrap.text(
            framing.apply(
                lines.text(
                    task.command(), task.reads(), sudoHasWorked ? "" : SudoRecording.PROBE)));
    Traffic.logCommand(failures.host(), () -> Script.nameOf(task.command()));
    Exec exec = new Exec(shell, task, Bootstrap.line(text.length), out, err);
    boolean ready = false;
    try {
      prepare(exec, text);
      ready = true;
      return exec;
    } catch (InterruptedException e) {
      throw failures.interrupted(task.what(), "whether the command was started", e);
    } finally {
      if (!ready) {
        exec.abandon();
      }
    }
  }

  private void prepare(Exec exec, byte[] text) throws InterruptedException {
    Task task = exec.task();
    try {
      exec.stdin().write(text);
      exec.stdin().flush();
      if (password != null && bySudo(task.command())) {
        answer(password, exec);
      }
      if (!task.reads()) {
        exec.stdin().close();
      }
    } catch (IOException e) {
      // What takes nothing any more has ended, or the way to it has.
      if (exec.await(END_LIMIT)) {
        requireEnd(exec);
      }
      throw failures.lost(task.what());
    }
  }

  /** Throws unless a command that has ended had begun, and how it ended is known. */
  void requireEnd(Exec exec) {
    Exec outer = exec.outermost();
    if (!outer.begun() && outer.status() >= 0) {
      throw notBegun(outer);
    }
    if (exec.status() < 0) {
      throw failures.lost(exec.task().what());
    }
    if (!exec.begun()) {
      throw notBegun(exec);
    }
    if (bySudo(exec.task().command())) {
      if (SudoRecording.warnIfSeen(outer.preamble(), failures.host(), login())) {
        recorded = true;
      }
      sudoHasWorked = true;
      if (outer.delay().compareTo(SLOW) > 0) {
        Warnings.logOnce(
            "%s: sudo or the login shell took over %s s to start a command.\n     %s"
                .formatted(failures.host(), SLOW.toSeconds(), SLOW_SUDO));
      }
    }
  }

  private boolean bySudo(Command command) {
    return command.user() == Command.RunAs.ROOT && !login().equals("root");
  }

  /** The password goes out when it is asked for, once, and nothing else before sudo is done. */
  private void answer(Secret secret, Exec exec) throws IOException, InterruptedException {
    Duration end = clock.elapsed().plus(SUDO_LIMIT);
    int answered = 0;
    while (!exec.begun()) {
      Duration left = end.minus(clock.elapsed());
      if (left.isNegative()) {
        throw stuck(exec);
      }
      if (exec.ending() && exec.await(left)) {
        requireEnd(exec);
      } else if (exec.questions() > answered) {
        answered++;
        answerOnce(secret, exec, answered);
      } else {
        exec.awaitNews(left);
      }
    }
  }

  private static void answerOnce(Secret secret, Exec exec, int time) throws IOException {
    OutputStream to = exec.stdin();
    if (time > 1) {
      // Asked again, it was wrong; what comes next on this stream must not be tried as well.
      to.close();
      return;
    }
    byte[] password = secret.reveal();
    byte[] line = Arrays.copyOf(password, password.length + 1);
    line[password.length] = '\n';
    to.write(line);
    to.flush();
    Arrays.fill(password, (byte) 0);
    Arrays.fill(line, (byte) 0);
  }

  private RefusedException stuck(Exec exec) {
    return failures.refused(
        Code.HOST_ACCESS_DENIED,
        "sudo did not finish within %s s. Its output was: %s."
            .formatted(SUDO_LIMIT.toSeconds(), exec.said()),
        "Find out what sudo waits for. The SDK can only give sudo a password.");
  }

  private RefusedException notBegun(Exec exec) {
    String end = new CommandResult(exec.status(), "", exec.said(), Duration.ZERO).summary();
    if (exec.status() == Bootstrap.GARBLED) {
      return failures.refused(
          Code.HOST_ACCESS_DENIED,
          "the login shell of user %s does not pass on its standard input: %s."
              .formatted(login(), end),
          "Find the command in the shell's start-up files that reads standard input, and remove"
              + " it.");
    }
    if (exec.questions() > 1) {
      // A password that has worked may have met a passing fault of the directory service.
      passwordRejected = sudoHasWorked ? null : exec;
    }
    if (bySudo(exec.task().command())) {
      return failures.refused(
          Code.HOST_ACCESS_DENIED,
          "user %s could not become root with sudo: %s.".formatted(login(), end),
          exec.questions() > 1 ? CHECK_PASSWORD : sudoAdvice());
    }
    return failures.refused(
        Code.HOST_ACCESS_DENIED,
        "the login shell of user %s cannot run commands: %s.".formatted(login(), end),
        "Give that user a shell that can start sh, or use another user.");
  }

  /** Classic sudo and sudo-rs have different words, and one exit status for all their reasons. */
  private String sudoAdvice() {
    return (password == null
            ? "If sudo wants a password, give it with %s. ".formatted(Setting.SUDO_PASSWORD)
            : "")
        + "sudoers must let this user run all commands as root, without a terminal (Defaults:%s !requiretty)."
            .formatted(SudoRecording.inSudoers(login()));
  }
}
