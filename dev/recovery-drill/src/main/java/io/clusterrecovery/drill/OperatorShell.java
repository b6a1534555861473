package io.clusterrecovery.drill;

import java.nio.file.Path;
import java.util.Map;

/**
 * A shell on the operator's machine, in which {@code recover} is found and asks as at a terminal.
 */
public final class OperatorShell {
  private OperatorShell() {}

  /**
   * {@return a shell for one line, with its errors in its output}
   *
   * @param folder the working folder, which also gets the runs
   * @param javaOption a further option of the command's JVM
   */
  public static ProcessBuilder of(String line, Path folder, String javaOption) {
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", line).directory(folder.toFile()).redirectErrorStream(true);
    Map<String, String> environment = shell.environment();
    Path bin = Launch.ROOT.resolve("extras/recovery-cli/target/cluster-recovery/bin");
    environment.merge("PATH", bin.toString(), (path, own) -> own + ":" + path);
    environment.put("XDG_STATE_HOME", folder.resolve("state").toString());
    environment.put(
        "JAVA_TOOL_OPTIONS",
        "-Drecover.terminal=true -XX:TieredStopAtLevel=1 \"%s\"".formatted(javaOption));
    environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "lab", "AWS_SECRET_ACCESS_KEY", "lab"));
    environment.remove("AWS_PROFILE");
    return shell;
  }

  /** {@return the JShell prompt on the drill's own terminal, with this folder as its home} */
  static ProcessBuilder prompt(Path home) {
    String option = "-Duser.home=" + home;
    ProcessBuilder shell = of("exec shell", home, option).inheritIO();
    // The prompt finds out by itself whether it has a terminal.
    shell.environment().put("JAVA_TOOL_OPTIONS", '"' + option + '"');
    shell.environment().remove("KUBECONFIG");
    return shell;
  }

  /** {@return the folder with the runs of such a shell} */
  public static Path runs(Path folder) {
    return folder.resolve("state/cluster-recovery/runs");
  }
}
