package io.clusterrecovery.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a small drill in this JVM. */
final class Drills {
  private Drills() {}

  /** {@return the screen of a drill, which has to succeed} */
  static String run(Path reports, String... options) {
    System.setProperty("launch.root", Checkout.file("").toString());
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(List.of("--objects", "300", "--report", reports.toString()));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int status = Drill.status(arguments, new PrintStream(bytes, true, UTF_8));
    String screen = bytes.toString(UTF_8);
    System.out.println(screen);
    assertThat(status).as(() -> "a drill whose screen ends with: " + end(screen)).isZero();
    return screen;
  }

  /** A run's summary may show only one line of a failure, and a drill says why at its end. */
  private static String end(String screen) {
    List<String> lines = screen.lines().filter(line -> !line.isBlank()).toList();
    return String.join(" / ", lines.subList(Math.max(0, lines.size() - 10), lines.size()));
  }
}
