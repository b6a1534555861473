package io.clusterrecovery.etcd.internal.rehearsal;

import io.clusterrecovery.Change;
import io.clusterrecovery.etcd.internal.rehearsal.RehearsalObservation.Folder;
import java.util.ArrayList;
import java.util.List;

/** The changes of a rehearsal, by their stable ids. */
public record RehearsalChanges(String host) {

  public List<Change> planned(RehearsalObservation look, BroughtPrograms brought) {
    List<Change> all = new ArrayList<>();
    if (look.folder() == Folder.LEFT) {
      all.add(clean());
    }
    all.add(upload());
    brought.etcdutl().ifPresent(file -> all.add(uploadTool()));
    brought.etcd().ifPresent(file -> all.add(uploadServer()));
    all.addAll(List.of(restore(), start(), remove()));
    return all;
  }

  Change clean() {
    return change("clean", "delete the files of an earlier rehearsal", "there", "deleted");
  }

  Change upload() {
    return change("copy-snapshot", "copy the snapshot", "not there", RehearsalFolder.SNAPSHOT);
  }

  Change uploadTool() {
    return change("copy-tool", "copy etcdutl", "not there", RehearsalFolder.TOOL);
  }

  Change uploadServer() {
    return change("copy-etcd", "copy etcd", "not there", RehearsalFolder.ETCD);
  }

  Change restore() {
    return change(
        "restore",
        "restore the snapshot into a separate directory",
        "not there",
        RehearsalFolder.DATA);
  }

  Change start() {
    return change(
        "start",
        "start etcd with the restored data",
        "not running",
        "on ports of the loopback address");
  }

  Change remove() {
    return change(
        "remove",
        "stop etcd and delete all files of the rehearsal",
        RehearsalFolder.PATH,
        "deleted");
  }

  private Change change(String id, String what, String from, String to) {
    return Change.of("rehearsal/" + id + "@" + host, what, host, from, to);
  }
}
