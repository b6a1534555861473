package io.clusterrecovery.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Types commands as a user who has the command, an SSH configuration for the hosts of a lab, and a
 * folder that is the home too.
 */
final class TypedCommands implements AutoCloseable {
  private static final String HOME = "user.home";

  private final Lab lab;
  private final Path folder;
  private final String home = System.getProperty(HOME);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  TypedCommands(Lab lab, Path folder) {
    this.lab = lab;
    this.folder = folder;
    System.setProperty(HOME, folder.toString());
  }

  /** Runs a command, which has to succeed. */
  void recover(String... arguments) {
    assertThat(status(arguments)).as("%s%n%s%n%s", List.of(arguments), out, err).isZero();
  }

  /** {@return the exit status of a command} */
  int status(String... arguments) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    List<String> all = new ArrayList<>(List.of(arguments));
    if (usesSsh(arguments)) {
      all.add("--ssh-config=" + lab.sshConfig());
    }
    return Recover.commandLine(folder)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(all.toArray(String[]::new));
  }

  static boolean usesSsh(String... arguments) {
    return Stream.of(arguments).noneMatch(List.of("report", "list", "prune", "extract")::contains);
  }

  /** {@return what the last command printed} */
  String out() {
    return out.toString();
  }

  /** {@return why the last command did not do what was asked for} */
  String err() {
    return err.toString();
  }

  /** {@return a command with further arguments} */
  static String[] with(String[] options, String... command) {
    return Stream.concat(Stream.of(command), Stream.of(options)).toArray(String[]::new);
  }

  /** Runs something in front of a person who types that. */
  static void answering(String typed, Runnable running) {
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream(typed.getBytes(UTF_8)));
    System.setProperty("recover.terminal", "true");
    try {
      running.run();
    } finally {
      System.clearProperty("recover.terminal");
      System.setIn(before);
    }
  }

  /** {@return the nodes, as the API server of that host lists them} */
  String nodes(LabHost host) throws Exception {
    Process kubectl =
        new ProcessBuilder(
                lab.bin().resolve("kubectl").toString(),
                "--kubeconfig=" + lab.kubeconfig(host),
                "get",
                "nodes")
            .redirectErrorStream(true)
            .start();
    return new String(kubectl.getInputStream().readAllBytes(), UTF_8);
  }

  @Override
  public void close() {
    System.setProperty(HOME, home);
  }
}
