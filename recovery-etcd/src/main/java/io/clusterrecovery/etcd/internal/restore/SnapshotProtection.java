package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.internal.screen.FailureLines;
import io.clusterrecovery.internal.shared.text.Quoting;
import io.clusterrecovery.internal.shared.text.Wrapped;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Sees to it that no safety snapshot stays readable without the operator knowing. */
final class SnapshotProtection {
  private SnapshotProtection() {}

  /** {@return the file that is kept: the same one, if nothing encrypts it} */
  static Path protect(RestoreSettings settings, Path plain) {
    Path kept = settings.snapshot().map(source -> source.protect(plain)).orElse(plain);
    if (kept.equals(plain)) {
      kept = settings.tuning().protection().apply(plain);
    }
    // A caller's function may have written nothing, or have left the plain file.
    if (kept.equals(plain) || !Files.exists(kept)) {
      return Files.exists(plain) ? plain : kept;
    }
    plain.toFile().delete();
    return kept;
  }

  /**
   * Encrypts what the attempts of a run have left plain, and leaves a task for the rest. The work
   * is done by now, so this never fails it.
   */
  static void settle(RestoreSettings settings, RunId of, RunContext run) {
    Path folder = settings.tuning().safetyFolder();
    String[] names =
        folder.toFile().list((_, name) -> name.startsWith(of + "-") && name.endsWith(".db"));
    List<String> left =
        Stream.ofNullable(names)
            .flatMap(Stream::of)
            .filter(name -> name.substring(of.toString().length()).matches("-(before|after).*"))
            .sorted()
            .map(folder::resolve)
            .filter(file -> staysPlain(settings, file, run))
            .map(file -> Quoting.ifNeeded(file.toString()))
            .toList();
    run.remainsFor(
        "safety snapshots of run " + of,
        left.isEmpty()
            ? List.of()
            : List.of(
                "Delete the safety snapshots, which have etcd's data unencrypted, once you need no way back,"
                    + Wrapped.COMMAND
                    + "rm "
                    + String.join(" ", left)));
  }

  private static boolean staysPlain(RestoreSettings settings, Path file, RunContext run) {
    try {
      protect(settings, file);
    } catch (RuntimeException e) {
      run.line(FailureLines.finding(e));
    }
    return Files.exists(file);
  }
}
