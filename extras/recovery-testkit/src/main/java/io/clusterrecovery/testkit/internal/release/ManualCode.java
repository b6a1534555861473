package io.clusterrecovery.testkit.internal.release;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** The Java code on the project's pages. */
public final class ManualCode {
  private static final Pattern BLOCK = Pattern.compile("(?s)```java\n(.*?)```");
  private static final Pattern ADDRESS = Pattern.compile("10\\.0\\.0\\.1(\\d)");

  private ManualCode() {}

  /** {@return the blocks of a page, in their order} */
  public static List<String> blocks(String page) throws IOException {
    return BLOCK
        .matcher(Files.readString(Checkout.file(page)))
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  /** {@return the first block that has this text} */
  public static String find(String page, String text) throws IOException {
    return blocks(page).stream().filter(block -> block.contains(text)).findFirst().orElseThrow();
  }

  /** {@return the code with other addresses} The pages give master-N the address 10.0.0.1N. */
  public static String withAddresses(String code, UnaryOperator<String> addressOfHost) {
    return ADDRESS
        .matcher(code)
        .replaceAll(found -> addressOfHost.apply("master-" + found.group(1)));
  }
}
