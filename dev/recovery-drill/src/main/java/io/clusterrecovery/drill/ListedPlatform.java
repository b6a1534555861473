package io.clusterrecovery.drill;

import java.util.List;

/**
 * A platform of the drill, as it is listed.
 *
 * @param name the value of {@code --platform}
 * @param etcdVersions the versions of etcd that it runs, the usual one first
 * @param parts what the drill has to know of it
 */
record ListedPlatform(String name, List<String> etcdVersions, DrillPlatform parts) {

  /** Copies the list. */
  ListedPlatform {
    etcdVersions = List.copyOf(etcdVersions);
  }

  @Override
  public String toString() {
    return name;
  }
}
