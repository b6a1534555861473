package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.etcd.internal.platform.RestoreSequence.change;
import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.mounts.DataFate;

/**
 * Puts data that was made beside etcd's data in its place, and the old data aside, while etcd is
 * stopped.
 *
 * @param host the survivor
 * @param paths where the run has what
 * @param facts what was there when the host was checked
 */
public record DataSwap(RemoteHost host, RestorePaths paths, HostFacts facts) {

  /** {@return whether an earlier attempt of the run has moved the new data in already} */
  public boolean isDone() {
    return facts.hasMovedData() && facts.hasMember() && !facts.hasRestoredAside();
  }

  /**
   * {@return whether an earlier attempt has had the new data ready, and has moved the old aside}
   */
  public boolean hasBegun() {
    return facts.hasMovedData() && (facts.hasMember() || facts.hasRestoredAside());
  }

  /** Proves that there is new data, and gives it the owner of the data directory. */
  public void own() {
    runScript("setting the owner of the restored data", DataDirectoryScripts.OWN);
  }

  /** {@return the move of the old data aside, if there is any, and of the new data to its place} */
  public Actions actions() {
    String member = paths.dataDir() + "/member";
    RestorePaths shown = paths.shown();
    Actions aside =
        Actions.of(
            change(host, "move-aside", "move the old data aside", member, shown.firstOldData()),
            run ->
                runChecked(
                    host, "moving etcd's old data aside", DataDirectoryScripts.moveAside(paths)));
    Actions in =
        Actions.of(
            change(host, "move-in", "move the restored data into place", shown.restored(), member),
            run -> runScript("moving the restored data in", DataDirectoryScripts.MOVE_IN));
    return aside.onlyIf(facts.hasMember()).then(in);
  }

  /** {@return where the data is now, in words; looks at the host anew} */
  String whereDataIs() {
    HostFacts now = HostFacts.of(host, paths.dataDir(), "localhost", paths.runFolder());
    return DataFate.MOVED.whereDataIs(
        paths.firstOldData(), now.hasMovedData(), now.hasMember() && !now.hasRestoredAside());
  }

  private void runScript(String action, String script) {
    runChecked(host, action, DataDirectoryScripts.command(script, paths));
  }
}
