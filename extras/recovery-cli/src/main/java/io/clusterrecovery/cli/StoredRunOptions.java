package io.clusterrecovery.cli;

import java.io.IOException;
import picocli.CommandLine.Parameters;

/** Names a run that was begun. */
final class StoredRunOptions {
  @Parameters(
      paramLabel = "RUN",
      description = "Its name or its folder. 'recover report' lists all.")
  String name = "";

  StoredRun run() throws IOException {
    return StoredRun.find(StoredRun.home(), name);
  }
}
