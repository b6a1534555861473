package io.clusterrecovery.ssh.internal.config;

import io.clusterrecovery.FailureText;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** The files that an {@code Include} of an OpenSSH configuration names. */
final class IncludedFiles {
  private static final Path SYSTEM = Path.of("/etc/ssh");

  private IncludedFiles() {}

  /** {@return the files that are there, by name; each part of the path may hold wildcards} */
  static List<Path> of(Path pattern, Path includer, Path home) {
    Path base = includer.startsWith(SYSTEM) ? SYSTEM : home.resolve(".ssh");
    Path path = base.resolve(pattern).toAbsolutePath();
    Stream<Path> found = Stream.of(path.getRoot());
    for (Path part : path) {
      found = found.flatMap(folder -> in(folder, part.toString()));
    }
    return found.filter(f -> !Files.isDirectory(f)).toList();
  }

  private static Stream<Path> in(Path folder, String name) {
    if (!name.matches(".*[*?\\[].*")) {
      return Stream.of(folder.resolve(name)).filter(Files::exists);
    }
    if (!Files.isDirectory(folder)) {
      return Stream.empty();
    }
    List<Path> found = new ArrayList<>();
    // For glob(3), braces are plain characters, and so is a bracket that nothing closes.
    String glob = name.replaceAll("[{}]|\\[(?!.*])", "\\\\$0").replaceAll("\\*+", "*");
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, glob)) {
      for (Path file : files) {
        if (name.startsWith(".") || !String.valueOf(file.getFileName()).startsWith(".")) {
          found.add(file);
        }
      }
    } catch (PatternSyntaxException e) {
      return Stream.empty(); // a range such as [z-a], which no name fits
    } catch (IOException e) {
      throw SshConfig.unreadable(folder + " cannot be read: " + FailureText.of(e, folder) + ".", e);
    }
    return found.stream().sorted();
  }
}
