package io.clusterrecovery.backup.internal.archive;

import java.util.List;
import java.util.Optional;

/**
 * A backup's content, besides its large files.
 *
 * @param kubeadm kubeadm's {@code ClusterConfiguration}
 */
public record Contents(Manifest manifest, List<MasterFile> files, Optional<String> kubeadm) {
  /** The entry with etcd's snapshot. */
  public static final String SNAPSHOT = "snapshot_backup.db";

  /**
   * The entry with OpenShift's second file. {@code cluster-restore.sh} finds both by these names.
   */
  public static final String STATIC_RESOURCES = "static_kuberesources_backup.tar.gz";

  static final String KUBEADM = "kubeadm/ClusterConfiguration.yaml";
  static final String HOSTS = "hosts/";

  /** {@return this with other gaps} */
  public Contents withGaps(List<String> gaps) {
    return new Contents(manifest.with(gaps, manifest.entries()), files, kubeadm);
  }

  /** {@return the files of one master} */
  public List<MasterFile> of(String host) {
    return files.stream().filter(file -> file.host().equals(host)).toList();
  }

  /** {@return one file of a master} */
  public Optional<MasterFile> file(String host, String path) {
    return of(host).stream().filter(file -> file.path().equals(path)).findFirst();
  }

  @Override
  public String toString() {
    return "contents of " + manifest.name();
  }
}
