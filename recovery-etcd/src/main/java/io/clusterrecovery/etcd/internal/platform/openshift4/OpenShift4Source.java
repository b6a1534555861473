package io.clusterrecovery.etcd.internal.platform.openshift4;

/** The source of etcd's new data. */
enum OpenShift4Source {
  /** The survivor's own data, which stays in place: {@code quorum-restore.sh}. */
  OWN_DATA("quorum-restore.sh"),
  /** The survivor's own data, from a backup that is made first: for releases without the other. */
  FRESH_BACKUP("cluster-restore.sh"),
  /** A backup that the caller gives. */
  BACKUP("cluster-restore.sh");

  private final String script;

  OpenShift4Source(String script) {
    this.script = script;
  }

  /** {@return the name of the script that restores from it} */
  String script() {
    return script;
  }

  /** Whether the old data goes, and other data takes its place. */
  boolean replacesData() {
    return this != OWN_DATA;
  }
}
