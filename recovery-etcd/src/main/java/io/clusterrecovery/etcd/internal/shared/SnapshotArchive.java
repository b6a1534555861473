package io.clusterrecovery.etcd.internal.shared;

import io.clusterrecovery.etcd.internal.snapshot.ArchivedKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What an archive with a snapshot has besides. */
public final class SnapshotArchive {
  private SnapshotArchive() {}

  /** {@return the command that unpacks kubeadm's keys on a host, with the archive as its input} */
  public static Optional<List<String>> findUnpackingOfKeys(Path file) {
    return ArchivedKeys.findCommand(file);
  }
}
