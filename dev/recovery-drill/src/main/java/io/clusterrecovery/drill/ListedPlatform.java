package io.clusterrecovery.drill;

import java.util.List;
import java.util.Map;

/**
 * A platform of the drill, as it is listed.
 *
 * @param name the value of {@code --platform}
 * @param etcdVersions the versions of etcd that it runs, the usual one first
 * @param kubernetesByEtcd the Kubernetes of each etcd that does not go with the usual one
 * @param description what it is, for the help
 * @param parts what the drill has to know of it
 */
record ListedPlatform(
    String name,
    List<String> etcdVersions,
    Map<String, String> kubernetesByEtcd,
    String description,
    DrillPlatform parts) {

  /** Copies the collections. */
  ListedPlatform {
    etcdVersions = List.copyOf(etcdVersions);
    kubernetesByEtcd = Map.copyOf(kubernetesByEtcd);
  }

  /** {@return the version of etcd that it runs without {@code --etcd}, and in its outages} */
  String usualEtcd() {
    return etcdVersions.get(0);
  }

  @Override
  public String toString() {
    return name;
  }
}
