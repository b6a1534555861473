package io.clusterrecovery.internal.shared.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes that share a temporary folder. */
class PrivateFolderTest {
  @TempDir Path temporary;
  @TempDir Path elsewhere;

  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void end() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void create_afterAProcessWasKilled_removesOnlyItsFolder() throws Exception {
    Path living = start();
    Path killed = start();
    processes.get(1).destroyForcibly().waitFor();
    Files.createFile(elsewhere.resolve("lock"));
    Path linked = Files.createFile(elsewhere.resolve("secret"));
    Files.createSymbolicLink(temporary.resolve("cluster-recovery-private-link"), elsewhere);
    assertThat(killed).exists();

    start();

    assertThat(killed.getParent()).doesNotExist();
    assertThat(living).exists();
    assertThat(linked).exists();

    processes.get(0).getOutputStream().close();
    processes.get(0).waitFor();
    assertThat(living.getParent()).doesNotExist();
  }

  /** {@return the file that a new process has written} */
  private Path start() throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                System.getProperty("java.class.path"),
                Holder.class.getName())
            .start();
    processes.add(process);
    return Path.of(process.inputReader(UTF_8).readLine());
  }

  /** Holds a file until its standard input ends. */
  static final class Holder {
    private Holder() {}

    @SuppressWarnings("SystemOut") // the test reads it
    public static void main(String[] arguments) throws IOException {
      Path file = Files.createFile(PrivateFolder.create().file("secret"));
      // A second folder of the same process must not cost the first its lock.
      PrivateFolder.create().close();
      System.gc();
      System.out.println(file);
      System.in.readAllBytes();
    }
  }
}
