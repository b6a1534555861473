package io.clusterrecovery.drill.processes;

import java.nio.file.Path;

/**
 * The programs of etcd, and the ports that each member uses at its own loopback address.
 *
 * @param folder has {@code etcd}, {@code etcdctl} and {@code etcdutl}
 */
record EtcdPrograms(Path folder, int clientPort, int peerPort) {

  String etcd() {
    return folder.resolve("etcd").toString();
  }

  String etcdutl() {
    return folder.resolve("etcdutl").toString();
  }

  Path etcdctl() {
    return folder.resolve("etcdctl");
  }
}
