package io.clusterrecovery.backup;

import io.clusterrecovery.Printable;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A backup that was taken.
 *
 * @param member the master that has sent the snapshot
 * @param files how many files of the masters it holds
 * @param gaps what a recovery needs, and the backup does not hold
 */
public record TakenBackup(Backup backup, String member, int files, List<String> gaps) {
  /** Copies the list. */
  public TakenBackup {
    gaps = List.copyOf(gaps);
  }

  @Override
  public String toString() {
    return Printable.lines(
        Stream.concat(
                Stream.of("%s, from %s, with %s files".formatted(backup, member, files)),
                gaps.stream())
            .collect(Collectors.joining("\n  ")));
  }
}
