package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A copy of a file on a host, which may hold all of a cluster's secrets: in a folder of its owner's
 * alone, and not for long.
 *
 * @param file the copy
 */
public record HostCopy(PrivateFolder folder, Path file) implements AutoCloseable {

  public static HostCopy of(RemoteHost host, String path) throws IOException {
    PrivateFolder folder = PrivateFolder.create();
    HostCopy copy = new HostCopy(folder, folder.file("copy"));
    try {
      host.download(path, copy.file(), progress -> {});
      return copy;
    } catch (RuntimeException e) {
      copy.close();
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    folder.close();
  }
}
