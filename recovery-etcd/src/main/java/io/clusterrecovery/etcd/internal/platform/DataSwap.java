package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.HostCommands.runChecked;

import io.clusterrecovery.Change;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import java.util.List;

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

  /** {@return whether an earlier attempt has moved the old data aside, and then no more} */
  public boolean isHalfDone() {
    return facts.hasMovedData() && facts.hasRestoredAside();
  }

  public List<Change> planned() {
    return facts.hasMember() ? List.of(moveAside(), moveIn()) : List.of(moveIn());
  }

  /** Proves that there is new data, and gives it the owner of the data directory. */
  public void own() {
    runScript("setting the owner of the restored data", DataDirectoryScripts.OWN);
  }

  /** Moves the old data aside, if there is any, and the new data to its place. */
  public void carryOut(RunContext run) {
    if (facts.hasMember()) {
      run.change(
          moveAside(),
          () ->
              runChecked(
                  host, "moving etcd's old data aside", DataDirectoryScripts.moveAside(paths)));
    }
    run.change(
        moveIn(), () -> runScript("moving the restored data in", DataDirectoryScripts.MOVE_IN));
  }

  /** {@return where the data is now, in words; looks at the host anew} */
  public String whereDataIs() {
    return HostFacts.of(host, paths.dataDir(), "localhost", paths.runFolder()).whereDataIs(paths);
  }

  private void runScript(String action, String script) {
    runChecked(host, action, DataDirectoryScripts.command(script, paths));
  }

  private Change moveAside() {
    String to = paths.shown().oldData() + "-1";
    return change("move-aside", "move the old data aside", paths.dataDir() + "/member", to);
  }

  private Change moveIn() {
    String from = paths.shown().restored();
    return change(
        "move-in", "move the restored data into place", from, paths.dataDir() + "/member");
  }

  private Change change(String id, String what, String from, String to) {
    return Change.of("restore/" + id + "@" + host.name(), what, host.name(), from, to);
  }
}
