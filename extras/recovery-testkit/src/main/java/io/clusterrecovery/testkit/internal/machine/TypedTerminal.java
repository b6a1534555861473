package io.clusterrecovery.testkit.internal.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.internal.screen.PlanDialog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A program on a terminal of 80 columns, at which a test types one line after the other. */
public final class TypedTerminal implements AutoCloseable {
  private static final Pattern CONTROL = Pattern.compile("\u001b\\[[0-9;?]*[A-Za-z]|\u001b[=>]|\r");

  /** JShell asks for the next line. */
  private static final Pattern PROMPT = Pattern.compile("\n(?:jshell>|   \\.\\.\\.>) \\z");

  /** JShell asks for the next line, or the SDK asks about a plan. */
  public static final Pattern PROMPT_OR_QUESTION =
      Pattern.compile(PROMPT + "|" + PlanDialog.QUESTION + "\\z");

  public static final String CTRL_C = "\u0003";

  private static final Duration END_LIMIT = Duration.ofSeconds(60);

  private final Process process;

  /** Starts the program. It is ended after the limit, whatever it does then. */
  public TypedTerminal(
      List<String> command, Path folder, Map<String, String> environment, Duration limit)
      throws IOException {
    String line =
        command.stream()
            .map(word -> "'" + word.replace("'", "'\\''") + "'")
            .collect(Collectors.joining(" "));
    ProcessBuilder builder =
        new ProcessBuilder("script", "-qec", "stty cols 80 rows 40; exec " + line, "/dev/null")
            .directory(folder.toFile())
            .redirectErrorStream(true);
    builder.environment().putAll(environment);
    builder.environment().put("TERM", "xterm");
    process = builder.start();
    CompletableFuture.delayedExecutor(limit.toSeconds(), TimeUnit.SECONDS).execute(this::close);
  }

  /** {@return what the screen shows up to the next prompt} */
  public String awaitPrompt() throws IOException {
    return await(PROMPT);
  }

  private String await(Pattern end) throws IOException {
    int answered = 0;
    ByteArrayOutputStream shown = new ByteArrayOutputStream();
    byte[] buffer = new byte[8192];
    String text = "";
    while (!end.matcher(text).find()) {
      int count = process.getInputStream().read(buffer);
      if (count < 0) {
        throw new IllegalStateException("the program has ended without a prompt:\n" + text);
      }
      shown.write(buffer, 0, count);
      // A terminal answers each request for its status.
      for (; answered < shown.toString(UTF_8).split("\u001b\\[5n", -1).length - 1; answered++) {
        send("\u001b[0n");
      }
      text = CONTROL.matcher(shown.toString(UTF_8)).replaceAll("");
    }
    return text;
  }

  /** {@return what the screen shows after this line, up to the next prompt} */
  public String type(String line) throws IOException {
    return type(line, PROMPT);
  }

  /** Likewise, up to other words. */
  public String type(String line, Pattern end) throws IOException {
    send(line + "\r");
    return await(end);
  }

  /** Presses keys, and waits for nothing. */
  public void send(String keys) throws IOException {
    process.getOutputStream().write(keys.getBytes(UTF_8));
    process.getOutputStream().flush();
  }

  /** {@return the program's exit status, once the program has ended} */
  public int awaitExit() throws IOException, InterruptedException {
    process.getInputStream().readAllBytes();
    return process.waitFor();
  }

  @Override
  public void close() {
    // A drill takes its lab down at SIGTERM.
    process.children().forEach(ProcessHandle::destroy);
    process.onExit().completeOnTimeout(process, END_LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }
}
