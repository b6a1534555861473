package io.clusterrecovery.testkit;

import io.clusterrecovery.internal.shared.files.Resources;
import io.clusterrecovery.internal.shared.files.Sha256;
import io.clusterrecovery.testkit.internal.machine.Await;
import io.clusterrecovery.testkit.internal.machine.Exec;
import io.clusterrecovery.testkit.internal.machine.LabNetwork;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;

/**
 * A line as slow and as long as wanted, from this JVM to a host of its lab or to a place outside
 * the lab. There is one at a time in a lab. It is made of a small program, compiled by {@code gcc}
 * when it is first needed.
 */
public final class LabLine implements AutoCloseable {
  private static final String SOURCE = "link/link.c";
  private static final String DEVICE = "line0";
  private static final String NEAR = "10.77.0.1";
  private static final String FAR = "10.77.0.2";
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final Process forwarder;
  private final Path far;
  private final String address;

  private LabLine(Process forwarder, Path far, String address) {
    this.far = far;
    this.address = address;
    this.forwarder = forwarder;
  }

  static LabLine toOutside(LabNetwork network, int megabits, Duration roundTrip) {
    LabLine line =
        between(
            network.file("lab"),
            network.createOutside(),
            network.outsideAddress(),
            megabits,
            roundTrip);
    try {
      network.routeOutside(DEVICE);
      return line;
    } catch (RuntimeException e) {
      line.close();
      throw e;
    }
  }

  static LabLine between(Path near, Path far, int megabits, Duration roundTrip) {
    return between(near, far, FAR, megabits, roundTrip);
  }

  private static LabLine between(
      Path near, Path far, String address, int megabits, Duration roundTrip) {
    List<String> command =
        List.of(
            program().toString(),
            near.toString(),
            NEAR,
            far.toString(),
            address,
            Integer.toString(megabits),
            Long.toString(roundTrip.toNanos() / 1000));
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      LabLine line = new LabLine(process, far, address);
      String said = process.inputReader(StandardCharsets.UTF_8).readLine();
      if (!"up".equals(said)) {
        line.close();
        throw new LabException("the line did not come up: " + said);
      }
      return line;
    } catch (IOException e) {
      throw new LabException("the line did not come up", e);
    }
  }

  /** {@return the address of the far end} */
  public String address() {
    return address;
  }

  /** {@return the words before a program of this machine that shall have the far end's network} */
  public List<String> enter() {
    return List.of("nsenter", "--net=" + far);
  }

  /** Takes the line down; what goes over it stands still, then breaks. */
  @Override
  public void close() {
    forwarder.destroyForcibly();
    Await.until("the line is down", LIMIT, () -> !forwarder.isAlive());
  }

  private static Path program() {
    byte[] source = Resources.text(LabLine.class, SOURCE).getBytes(StandardCharsets.UTF_8);
    Path program = LabPaths.cache().resolve("link-" + Sha256.hex(source, 12));
    if (!Files.exists(program)) {
      compile(source, program);
    }
    return program;
  }

  private static void compile(byte[] source, Path program) {
    try {
      Path aside = Files.createTempFile(program.getParent(), "tmp.link-", "");
      Exec.ok(source, "gcc", "-O2", "-pthread", "-x", "c", "-", "-o", aside.toString());
      Files.move(aside, program, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
