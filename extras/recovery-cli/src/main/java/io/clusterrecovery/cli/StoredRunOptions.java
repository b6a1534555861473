package io.clusterrecovery.cli;

import io.clusterrecovery.FailureText;
import java.io.IOException;
import picocli.CommandLine.Parameters;

/** Names a run that was begun. */
final class StoredRunOptions {
  @Parameters(
      paramLabel = "RUN",
      description = "Its name or its folder. 'recover report' lists all.")
  String name = "";

  StoredRun run() throws IOException {
    try {
      return StoredRun.find(StoredRun.home(), name);
    } catch (IllegalArgumentException unknown) {
      throw new IllegalArgumentException(
          FailureText.of(unknown)
              + ". For a run of another machine, 'recover diagnose' prints the way on",
          unknown);
    }
  }
}
