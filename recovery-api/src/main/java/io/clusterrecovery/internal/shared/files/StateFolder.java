package io.clusterrecovery.internal.shared.files;

import java.nio.file.Path;
import java.util.Map;

/** The user's folder for what outlasts a run, by the XDG Base Directory Specification. */
public final class StateFolder {
  private StateFolder() {}

  /** {@return one of its folders, such as "journals"} It need not exist. */
  public static Path of(String name) {
    return of(name, System.getenv());
  }

  public static Path of(String name, Map<String, String> environment) {
    String given = environment.getOrDefault("XDG_STATE_HOME", "");
    Path state =
        given.isEmpty()
            ? Path.of(System.getProperty("user.home"), ".local", "state")
            : Path.of(given);
    return state.resolve("cluster-recovery").resolve(name).toAbsolutePath();
  }
}
