package io.clusterrecovery.temporal.internal.command;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.internal.shared.files.EditedText;
import io.clusterrecovery.temporal.internal.SetRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The file of {@code bin/many ID start}: on each line a cluster's name, and then its options. */
public final class OutageFile {
  /** Quotes keep blanks in a word, as in a shell. */
  private static final Pattern WORD =
      Pattern.compile("\\G\\s*+(?!#)((?:[^\\s'\"]++|'[^']*+'|\"[^\"]*+\")++)");

  private static final Pattern QUOTED = Pattern.compile("(['\"])(.*?)\\1");

  private OutageFile() {}

  /** {@return the request for the clusters of a file, in its order} */
  public static SetRequest read(Path file, int atOnce, int failuresAllowed) {
    List<String> lines;
    try {
      lines = EditedText.decodeValues(Files.readAllBytes(file)).lines().toList();
    } catch (IOException e) {
      throw new UsageException("%s cannot be read: %s".formatted(file, FailureText.of(e, file)));
    }
    Map<String, List<String>> clusters = new LinkedHashMap<>();
    for (int i = 0; i < lines.size(); i++) {
      String place = "%s, line %s: ".formatted(file, i + 1);
      List<String> words = words(lines.get(i), place);
      if (words.isEmpty()) {
        continue;
      }
      if (words.get(0).startsWith("-")) {
        throw new UsageException(place + "a line begins with the name of a cluster");
      }
      if (clusters.put(words.get(0), words.subList(1, words.size())) != null) {
        throw new UsageException(place + words.get(0) + " is there twice");
      }
    }
    try {
      return new SetRequest(List.copyOf(clusters.keySet()), atOnce, failuresAllowed, clusters);
    } catch (IllegalArgumentException e) {
      throw new UsageException(file + ": " + e.getMessage());
    }
  }

  private static List<String> words(String line, String place) {
    List<String> words = new ArrayList<>();
    int end = 0;
    for (Matcher word = WORD.matcher(line); word.find(); end = word.end()) {
      words.add(QUOTED.matcher(word.group(1)).replaceAll("$2"));
    }
    if (!line.substring(end).matches("\\s*(#.*)?")) {
      throw new UsageException(place + "a quote is not closed");
    }
    return words;
  }
}
