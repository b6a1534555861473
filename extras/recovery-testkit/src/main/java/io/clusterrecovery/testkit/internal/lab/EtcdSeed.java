package io.clusterrecovery.testkit.internal.lab;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Sets a control-plane host up for etcd under systemd. */
public final class EtcdSeed {
  public static final String ZONE = "lab.test";
  private static final String FOLDER = "/etc/etcd/";
  private static final int SLOTS = 5;

  private static final String SETTINGS =
      """
      ETCD_NAME=@NAME@
      ETCD_DATA_DIR=/var/lib/etcd
      ETCD_LISTEN_PEER_URLS=https://@ADDRESS@:2380
      ETCD_LISTEN_CLIENT_URLS=https://@ADDRESS@:2379,https://127.0.0.1:2379
      ETCD_ADVERTISE_CLIENT_URLS=https://@ADDRESS@:2379
      ETCD_CERT_FILE=/etc/etcd/pki/server.crt
      ETCD_KEY_FILE=/etc/etcd/pki/server.key
      ETCD_CLIENT_CERT_AUTH=true
      ETCD_TRUSTED_CA_FILE=/etc/etcd/pki/ca.crt
      ETCD_PEER_CERT_FILE=/etc/etcd/pki/peer.crt
      ETCD_PEER_KEY_FILE=/etc/etcd/pki/peer.key
      ETCD_PEER_CLIENT_CERT_AUTH=true
      ETCD_PEER_TRUSTED_CA_FILE=/etc/etcd/pki/ca.crt
      """;

  private EtcdSeed() {}

  /** The name in the zone by which the member of that slot is known to others. */
  public static String memberName(int slot) {
    return "etcd-" + slot + "." + ZONE;
  }

  /**
   * Writes certificates, unit and settings; the host's part in a cluster is left to whoever starts
   * it.
   */
  public static void write(HostSeed seed, LabPki pki, String name, String address) {
    List<String> names = new ArrayList<>(List.of(name, "localhost", "127.0.0.1", address));
    IntStream.range(0, SLOTS).mapToObj(EtcdSeed::memberName).forEach(names::add);
    seed.file(FOLDER + "pki/ca.crt", pki.etcd().certificate());
    for (String role : List.of("server", "peer")) {
      KeyAndCertificate own = pki.etcd().issue(name, List.of(), names);
      seed.file(FOLDER + "pki/" + role + ".crt", own.certificate());
      seed.secret(FOLDER + "pki/" + role + ".key", own.key());
    }
    seed.file("/etc/systemd/system/etcd.service", HostSeed.resource("host/etcd.service"));
    seed.file(FOLDER + "etcd.env", text(settings(name, address)));
  }

  /** Adds what makes the host one of the first members of a new cluster. */
  static void founding(HostSeed seed, List<LabMember> members, LabMember own) {
    seed.file(FOLDER + "etcd.env", text(settings(members, own)));
  }

  /** {@return the settings of a host that waits to be told its part, by the names of variables} */
  public static Map<String, String> settings(String name, String address) {
    Map<String, String> settings = new LinkedHashMap<>();
    SETTINGS
        .replace("@NAME@", name)
        .replace("@ADDRESS@", address)
        .lines()
        .forEach(
            line -> settings.put(line.replaceFirst("=.*", ""), line.replaceFirst("^.*?=", "")));
    return settings;
  }

  /** {@return the settings of one of the first members} */
  public static Map<String, String> settings(List<LabMember> members, LabMember own) {
    Map<String, String> settings = settings(own.name(), own.address());
    settings.put("ETCD_INITIAL_ADVERTISE_PEER_URLS", own.peerUrl());
    settings.put(
        "ETCD_INITIAL_CLUSTER",
        members.stream()
            .map(member -> member.name() + "=" + member.peerUrl())
            .collect(Collectors.joining(",")));
    settings.put("ETCD_INITIAL_CLUSTER_STATE", "new");
    settings.put("ETCD_INITIAL_CLUSTER_TOKEN", "lab");
    return settings;
  }

  private static String text(Map<String, String> settings) {
    return settings.entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue() + "\n")
        .collect(Collectors.joining());
  }
}
