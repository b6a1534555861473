package io.clusterrecovery.fuzz;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The entry point of {@code bin/fuzz}: Jazzer looks for input that takes a parser on new ways. */
public final class JazzerEntry {
  private static final Parser PARSER = Parser.named(System.getProperty("fuzz.parser", "snapshot"));

  private JazzerEntry() {}

  /** Called by Jazzer, by this name, before the first input. */
  public static void fuzzerInitialize() throws IOException {
    Samples.readBy(PARSER);
  }

  /** Likewise, for each input. */
  public static void fuzzerTestOneInput(byte[] input) {
    Trial.of(PARSER, input);
  }

  /** Writes a parser's samples to a folder, for Jazzer to start from. */
  public static void main(String[] arguments) throws IOException {
    Path folder = Files.createDirectories(Path.of(arguments[0]));
    List<byte[]> samples = Samples.readBy(PARSER);
    for (int i = 0; i < samples.size(); i++) {
      Files.write(folder.resolve("sample-" + i), samples.get(i));
    }
  }
}
