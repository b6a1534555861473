package io.clusterrecovery.etcd.internal.host;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.host.HostScripts;

/** Writes small files on a host as root. */
public final class HostFile {
  private static final String WRITE = HostScripts.load(HostFile.class, "write-file.sh");

  private HostFile() {}

  /** Writes a file aside and renames it, mode 0600; its folder is made if it is missing. */
  public static void write(RemoteHost host, String path, Secret content) {
    runChecked(host, "writing " + path, HostScripts.sh(WRITE, path).asRoot().stdin(content));
  }
}
