package io.clusterrecovery.cli;

import io.clusterrecovery.Master;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The values of {@code --new} and {@code --snapshot}. */
final class RemedyArguments {
  /** Between the parts of a list. */
  static final String COMMA = "\\s*,\\s*";

  static final String NEW = "NAME=ADDRESS";
  static final String FURTHER = " Add further addresses and names of its certificate with '+'.";

  private RemedyArguments() {}

  /**
   * {@return the new masters}
   *
   * @throws IllegalArgumentException if a name or an address is not valid
   */
  static List<Master> masters(List<String> typed) {
    return typed.stream().map(RemedyArguments::master).toList();
  }

  private static Master master(String given) {
    String[] parts = given.split("=", 2);
    if (parts.length < 2) {
      throw new IllegalArgumentException("--new takes NAME=ADDRESS, not '%s'".formatted(given));
    }
    if (given.equals(NEW)) {
      throw new IllegalArgumentException(
          "put the new host's name and IP address in place of NAME=ADDRESS");
    }
    String[] addresses = parts[1].strip().split("\\s*\\+\\s*", -1);
    return Master.of(parts[0].strip(), addresses[0]).alsoAt(addresses);
  }

  /**
   * {@return the snapshot, if one is given}
   *
   * @throws IllegalArgumentException if it is a folder; the message names the newest one in it
   */
  static Optional<Path> snapshot(@Nullable Path given) {
    if (given != null && Files.isDirectory(given)) {
      String[] names = given.toFile().list((folder, name) -> name.contains(".db"));
      throw new IllegalArgumentException(
          Stream.ofNullable(names)
              .flatMap(Stream::of)
              .max(Comparator.naturalOrder())
              .map(name ->
                  "%s is a folder. Give a snapshot in it, such as %s"
                      .formatted(given, given.resolve(name)))
              .orElse("%s is a folder, and has no snapshot in it".formatted(given)));
    }
    return Optional.ofNullable(given);
  }
}
