package io.clusterrecovery.examples;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/** The Java code on the project's pages. */
final class ManualCode {
  private static final Pattern BLOCK = Pattern.compile("(?s)```java\n(.*?)```");

  private ManualCode() {}

  static List<String> blocks(String page) throws IOException {
    return BLOCK
        .matcher(Files.readString(Checkout.file(page)))
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  /** {@return the first block that has this text} */
  static String find(String page, String text) throws IOException {
    return blocks(page).stream().filter(block -> block.contains(text)).findFirst().orElseThrow();
  }
}
