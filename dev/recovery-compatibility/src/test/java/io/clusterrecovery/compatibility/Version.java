package io.clusterrecovery.compatibility;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * One version of a module.
 *
 * @param jar its classes
 * @param classPath what they refer to
 */
record Version(Path jar, List<Path> classPath) {

  /** Its own jar included: a public type may extend a hidden one. */
  List<String> everythingNamed() {
    return Stream.concat(Stream.of(jar), classPath.stream()).map(Path::toString).toList();
  }
}
