package io.clusterrecovery.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Links in the project's Markdown, and pages that code names, lead somewhere. */
@Tag("rest")
class ManualLinksTest {
  private static final Path TOP = Checkout.file("");
  private static final Path DOCS = TOP.resolve("docs");
  private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?!https?:)([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

  /** Not the end of a URL, and not a file of another project in a comment. */
  private static final Pattern PAGE_IN_CODE =
      Pattern.compile("(?:(?<![\\w/.-])|(?<=\\.\\./)|(?<=\\$root/))(docs/[\\w/.-]*\\w)");

  @Test
  void markdown_eachRelativeLink_leadsToAFileAndHeading() throws IOException {
    List<Link> links = links(TOP);
    List<Link> broken = new ArrayList<>();
    for (Link link : links) {
      if (!Files.exists(link.file())
          || !(link.anchor().isEmpty() || anchors(link.file()).contains(link.anchor()))) {
        broken.add(link);
      }
    }

    assertThat(links).hasSizeGreaterThan(100);
    assertThat(broken).isEmpty();
  }

  /** The archive of {@code bin/dist} has the manual without the rest of the checkout. */
  @Test
  void manual_eachRelativeLink_staysInTheManual() throws IOException {
    List<Link> links = links(DOCS);

    assertThat(links).isNotEmpty();
    assertThat(links.stream().filter(link -> !link.file().startsWith(DOCS))).isEmpty();
  }

  @Test
  void index_listsEachPage() throws IOException {
    Path index = DOCS.resolve("README.md");
    List<Path> pages =
        files(DOCS).stream().filter(file -> isMarkdown(file) && !file.equals(index)).toList();

    assertThat(links(index).stream().map(Link::file)).containsAll(pages);
  }

  @Test
  void manual_staysShortEnoughToFinish() throws IOException {
    int all = 0;
    for (Path page : files(DOCS).stream().filter(ManualLinksTest::isMarkdown).toList()) {
      int words = Files.readString(page).strip().split("\\s+", -1).length;
      all += words;
      if (!page.endsWith("codes.md")) { // Nobody reads that table from the top.
        assertThat(words).as("the words of %s", page).isLessThanOrEqualTo(1_500);
      }
    }

    assertThat(all).isBetween(1, 48_000);
  }

  @Test
  void code_eachPathInTheManualThatItNames_exists() throws IOException {
    List<Link> named = new ArrayList<>();
    for (Path file : files(TOP)) {
      if (file.startsWith(TOP.resolve("bin")) || file.toString().matches(".*\\.(java|sh|txt)")) {
        matches(PAGE_IN_CODE, Files.readString(file))
            .forEach(path -> named.add(new Link(file, TOP.resolve(path), "")));
      }
    }

    assertThat(named).isNotEmpty();
    assertThat(named.stream().filter(link -> !Files.exists(link.file()))).isEmpty();
  }

  private record Link(Path from, Path file, String anchor) {}

  private static List<Link> links(Path below) throws IOException {
    List<Link> links = new ArrayList<>();
    for (Path page : files(below).stream().filter(ManualLinksTest::isMarkdown).toList()) {
      for (String target : matches(RELATIVE_LINK, prose(page))) {
        String[] parts = target.split("#", 2);
        Path file = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
        links.add(new Link(page, file, parts.length == 2 ? parts[1] : ""));
      }
    }
    return links;
  }

  /** GitHub puts a heading in lower case, drops its punctuation, and joins its words by hyphens. */
  private static List<String> anchors(Path page) throws IOException {
    return matches(HEADING, prose(page)).stream()
        .map(text -> text.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-'))
        .toList();
  }

  private static String prose(Path page) throws IOException {
    return Files.readString(page).replaceAll("(?s)```.*?```", "");
  }

  private static List<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }

  private static boolean isMarkdown(Path file) {
    return file.toString().endsWith(".md");
  }

  /** Does not enter the folders of the build, in which other modules write at the same time. */
  private static List<Path> files(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    List<Path> files = new ArrayList<>();
    try (Stream<Path> entries = Files.list(path)) {
      for (Path entry : entries.toList()) {
        if (!entry.getFileName().toString().matches("target|\\..*")) {
          files.addAll(files(entry));
        }
      }
    }
    return List.copyOf(files);
  }
}
