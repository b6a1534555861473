package io.clusterrecovery.compatibility;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The modules of this build that a user's program may have in its class path. */
final class TodaysModules {
  private TodaysModules() {}

  /** {@return the folders of their classes} */
  static List<Path> classes() {
    return Stream.of(
            "api",
            "ssh",
            "etcd",
            "k8s",
            "aws",
            "site",
            "backup",
            "otel",
            "temporal",
            "cli",
            "testkit",
            "testkit-memory")
        .map(module -> Checkout.module(module).resolve("target/classes"))
        .toList();
  }

  /** {@return those with their libraries} The worker's list adds Temporal's. */
  static String classPath() throws IOException {
    return Stream.concat(
            classes().stream().map(Path::toString),
            Stream.of(
                System.getProperty("java.class.path"),
                Files.readString(Checkout.module("many").resolve("target/runtime-classpath"))))
        .collect(Collectors.joining(File.pathSeparator));
  }
}
