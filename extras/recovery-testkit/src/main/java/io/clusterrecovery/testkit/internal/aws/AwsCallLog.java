package io.clusterrecovery.testkit.internal.aws;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.testkit.AwsCall;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** The requests that reached a simulator, in a file that other processes can read too. */
public final class AwsCallLog {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final Path file;

  /**
   * A request.
   *
   * @param targetGroup the ARN of the target group that it names, empty if it names none
   */
  private record Entry(AwsCall call, String targetGroup) {}

  private AwsCallLog(Path file) {
    this.file = file;
  }

  /** {@return the log of the simulator with that folder} */
  public static AwsCallLog in(Path folder) {
    return new AwsCallLog(folder.resolve("calls.jsonl"));
  }

  /** Forgets the requests of an earlier simulator with that folder. */
  public AwsCallLog begun() {
    try {
      Files.deleteIfExists(file);
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  synchronized void add(AwsCall call, String targetGroup) throws IOException {
    Files.writeString(
        file,
        MAPPER.writeValueAsString(new Entry(call, targetGroup)) + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  /** {@return all of them, in the order of their answers} */
  public List<AwsCall> calls() {
    return entries().stream().map(Entry::call).toList();
  }

  /** {@return what has changed something, with the target group if there is one} */
  public List<String> changes() {
    return entries().stream()
        .filter(entry -> entry.call().changing() && entry.call().answer() == 200)
        .map(entry -> (entry.call().call() + " " + entry.targetGroup()).strip())
        .toList();
  }

  private synchronized List<Entry> entries() {
    if (!Files.exists(file)) {
      return List.of();
    }
    try {
      List<Entry> entries = new ArrayList<>();
      for (String line : Files.readAllLines(file)) {
        entries.add(MAPPER.readValue(line, Entry.class));
      }
      return List.copyOf(entries);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
