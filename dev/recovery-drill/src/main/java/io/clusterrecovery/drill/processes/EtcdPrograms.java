package io.clusterrecovery.drill.processes;

import io.clusterrecovery.drill.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The programs of etcd, and the ports that each member uses at its own loopback address.
 *
 * @param folder has {@code etcd}, {@code etcdctl} and, from 3.5 on, {@code etcdutl}
 */
record EtcdPrograms(Path folder, int clientPort, int peerPort) {

  String etcd() {
    return folder.resolve("etcd").toString();
  }

  /** {@return the program that restores a snapshot: etcdutl came with 3.5} */
  Path restorer() {
    Path etcdutl = folder.resolve("etcdutl");
    return Files.exists(etcdutl) ? etcdutl : etcdctl();
  }

  /** {@return whether a restore can raise revisions, as later patches of 3.4 and 3.5 can} */
  boolean raisesRevisions() {
    Tool restorer = new Tool(restorer(), Map.of());
    return restorer.run("snapshot", "restore", "--help").contains("--bump-revision");
  }

  Path etcdctl() {
    return folder.resolve("etcdctl");
  }
}
