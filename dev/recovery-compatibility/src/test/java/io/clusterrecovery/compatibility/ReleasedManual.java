package io.clusterrecovery.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.testkit.internal.release.Checkout;
import io.clusterrecovery.testkit.internal.release.Release;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * What the newest release has shown its users, from the history of this checkout. Today's pages
 * change with the code, so they cannot tell whether it has kept its promise.
 */
final class ReleasedManual {
  private static final String PROMPT = "extras/recovery-cli/src/main/";
  private static final String HELP = PROMPT + "java/io/clusterrecovery/cli/prompt/ShellHelp.java";

  private final Map<String, String> files = new TreeMap<>();

  ReleasedManual() throws IOException, InterruptedException {
    Process git =
        new ProcessBuilder(
                "git",
                "archive",
                "--format=zip",
                Release.newest().toString(),
                "README.md",
                "docs",
                "extras/recovery-testkit/README.md",
                "recovery-examples",
                HELP)
            .directory(Checkout.file("").toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    byte[] archive = git.getInputStream().readAllBytes();
    if (git.waitFor() != 0) {
      throw new IOException("git does not have release " + Release.newest());
    }
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
      for (ZipEntry file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
        files.put(file.getName(), new String(zip.readAllBytes(), UTF_8));
      }
    }
  }

  /** {@return the pages by their paths} The upgrade page tells what not to use any more. */
  Map<String, String> pages() {
    return find(path -> path.endsWith(".md") && !path.endsWith("/upgrade.md"));
  }

  /** {@return the programs to copy, by their paths} Of the tests, only the consumer's is one. */
  Map<String, String> examples() {
    return find(path ->
        path.startsWith("recovery-examples/")
            && path.endsWith(".java")
            && (path.contains("/src/main/") || path.contains("/consumer/")));
  }

  /** {@return the text that the prompt prints as its help} */
  String promptHelp() {
    return requireNonNull(files.get(HELP)).split("\"\"\"", -1)[1];
  }

  /** {@return all of it that is code: blocks, quoted names, examples and the prompt's help} */
  String code() {
    Pattern quoted = Pattern.compile("(?s)```.*?```|`[^`\n]+`");
    return Stream.of(
            pages().values().stream()
                .flatMap(page -> quoted.matcher(page).results())
                .map(MatchResult::group),
            examples().values().stream(),
            Stream.of(promptHelp()))
        .flatMap(texts -> texts)
        .collect(Collectors.joining("\n"));
  }

  private Map<String, String> find(Predicate<String> path) {
    Map<String, String> found = new TreeMap<>(files);
    found.keySet().removeIf(path.negate());
    return found;
  }
}
