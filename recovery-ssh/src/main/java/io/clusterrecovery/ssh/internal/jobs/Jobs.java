package io.clusterrecovery.ssh.internal.jobs;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.DetachedCommand;
import io.clusterrecovery.Secret;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.HostErrorText;
import io.clusterrecovery.ssh.internal.shell.CommandLine;
import io.clusterrecovery.ssh.internal.shell.Reply;
import io.clusterrecovery.ssh.internal.shell.Runner;
import io.clusterrecovery.ssh.internal.shell.Script;
import io.clusterrecovery.ssh.internal.shell.Scripts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The detached commands of a host. */
public final class Jobs {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,99}");
  private static final Duration START_LIMIT = Duration.ofMinutes(1);

  private final String login;
  private final Clock clock;
  private final Scripts scripts;
  private final Failures failures;

  public Jobs(Runner runner, Scripts scripts, Failures failures) {
    this.login = runner.login();
    this.clock = runner.clock();
    this.scripts = scripts;
    this.failures = failures;
  }

  public DetachedCommand start(String name, Command command) {
    requireName(name);
    List<String> script = script(name, command);
    Secret secret = command.stdin();
    byte[] stdin = secret == null ? null : secret.reveal();
    String what = "starting the detached command " + name;
    try {
      requireStarted(name, scripts.ask(what, script, stdin, START_LIMIT));
      return job(name);
    } catch (StepFailedException e) {
      boolean away = e.code() == Code.CONNECTION_LOST || e.code() == Code.HOST_UNREACHABLE;
      throw away ? unknown(name, e) : e;
    }
  }

  public Optional<DetachedCommand> find(String name) {
    requireName(name);
    RemoteJob job = job(name);
    return job.isThere() ? Optional.of(job) : Optional.empty();
  }

  private RemoteJob job(String name) {
    return new RemoteJob(name, clock, scripts, failures);
  }

  private List<String> script(String name, Command command) {
    boolean root = command.user() == Command.RunAs.ROOT || login.equals("root");
    Secret stdin = command.stdin();
    int bytes = stdin == null ? -1 : stdin.reveal().length;
    List<String> arguments = new ArrayList<>();
    arguments.add(name);
    arguments.add(root ? "" : login);
    arguments.add(Integer.toString(bytes));
    arguments.add(Script.RUNNER.text());
    arguments.addAll(CommandLine.whole(command));
    return Script.START.with(arguments);
  }

  private void requireStarted(String name, Reply reply) {
    String state = reply.get("state");
    if (!state.equals("started") && !state.equals("existing")) {
      Code code = HostErrorText.code(state);
      throw failures.failed(
          code,
          "the detached command " + name + " did not start: " + state + ".",
          "nothing",
          code == Code.TOOL_MISSING
              ? "Install GNU coreutils on the host, then start the command again."
              : "Check that /var/lib is writable and has free space, then start the command again.");
    }
  }

  private StepFailedException unknown(String name, Throwable cause) {
    return failures.failed(
        Code.CONNECTION_LOST,
        "the connection broke during the start of the detached command " + name + ".",
        "whether the command was started",
        "Start the command again with the same name. A command with this name is never started"
            + " twice.",
        cause);
  }

  private static void requireName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a name has 1 to 100 characters of a-z A-Z 0-9 . _ - and does not start with a dot: "
              + name);
    }
  }
}
