package io.clusterrecovery.testkit.internal.lab;

/** One of the members an etcd cluster is founded with. */
public record LabMember(String name, String address, int slot) {
  String peerUrl() {
    return "https://" + EtcdSeed.memberName(slot) + ":2380";
  }
}
