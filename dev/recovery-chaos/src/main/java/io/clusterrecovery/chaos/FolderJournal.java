package io.clusterrecovery.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.JournalStore;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A journal that several processes reach: each line is a file, and its number is its name. So a
 * line is there whole or not at all, and two processes never write the same one.
 */
record FolderJournal(Path folder) implements JournalStore {

  @Override
  public List<String> read() throws IOException {
    List<String> lines = new ArrayList<>();
    while (Files.exists(line(lines.size()))) {
      lines.add(Files.readString(line(lines.size())));
    }
    return lines;
  }

  @Override
  public boolean append(int expected, String line) throws IOException {
    if (expected > 0 && !Files.exists(line(expected - 1))) {
      return false;
    }
    Files.createDirectories(folder);
    Path written = Files.createTempFile(folder, "line", "");
    try {
      Files.write(written, line.getBytes(UTF_8));
      Files.createLink(line(expected), written);
      return true;
    } catch (FileAlreadyExistsException e) {
      return false;
    } finally {
      Files.delete(written);
    }
  }

  private Path line(int number) {
    return folder.resolve(String.valueOf(number));
  }
}
