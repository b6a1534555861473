package io.clusterrecovery.examples;

import java.util.logging.Level;
import java.util.logging.Logger;

/** Keeps the logs of client libraries off the screen, except for warnings. */
public final class LibraryLogs {
  /** Held, since the logging framework itself forgets a logger that nobody holds. */
  private static final Logger ROOT = Logger.getLogger("");

  private LibraryLogs() {}

  public static void onlyWarnings() {
    ROOT.setLevel(Level.WARNING);
  }
}
