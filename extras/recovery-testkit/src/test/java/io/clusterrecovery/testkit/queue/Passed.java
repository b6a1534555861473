package io.clusterrecovery.testkit.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Keeps an empty file for each batch that has passed.
 *
 * @param folder {@code bin/test} has one for each tree and environment; empty to record nothing
 * @param resume whether this run leaves out what has passed
 */
record Passed(Optional<Path> folder, boolean resume) {
  static final Passed NONE = new Passed(Optional.empty(), false);

  static Passed ofSystemProperties() {
    return new Passed(
        Optional.ofNullable(System.getProperty("passed")).map(Path::of),
        Boolean.getBoolean("resume"));
  }

  boolean leavesOut(Batch batch, Selection selection) {
    return resume && file(batch, selection).filter(Files::exists).isPresent();
  }

  void set(Batch batch, Selection selection, boolean passed) throws IOException {
    Optional<Path> file = file(batch, selection);
    if (file.isEmpty()) {
      return;
    }
    if (passed) {
      Files.createDirectories(folder.orElseThrow());
      Files.writeString(file.get(), "");
    } else {
      Files.deleteIfExists(file.get());
    }
  }

  private Optional<Path> file(Batch batch, Selection selection) {
    List<String> classes = batch.classes().stream().map(LabClass::name).toList();
    String run =
        batch.module().name()
            + classes
            + batch.kind()
            + selection.excludedTags(batch)
            + selection.suffix();
    String name = batch.simpleName() + "-" + UUID.nameUUIDFromBytes(run.getBytes(UTF_8));
    return folder.map(each -> each.resolve(name));
  }
}
