package io.clusterrecovery.bench;

import io.clusterrecovery.backup.ExtractedObjects;
import io.clusterrecovery.backup.ObjectExtractor;
import io.clusterrecovery.examples.LibraryLogs;
import java.nio.file.Path;

/** A process that extracts one namespace. */
public final class ExtractOnce {

  private ExtractOnce() {}

  /** Takes the snapshot, the namespace and the new file. */
  public static void main(String[] words) {
    LibraryLogs.onlyWarnings();
    ExtractedObjects result =
        ObjectExtractor.from(Path.of(words[0]))
            .namespaces(words[1])
            .includeSecrets()
            .writeTo(Path.of(words[2]));
    if (!result.isComplete()) {
      throw new IllegalStateException(result.toString());
    }
  }
}
