package io.clusterrecovery.testkit.internal.platform;

import io.clusterrecovery.testkit.EtcdInstallation;
import io.clusterrecovery.testkit.internal.lab.HostSeed;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The files by which an installer sets etcd up. */
interface EtcdFiles {
  String UNIT = "/etc/systemd/system/etcd.service";

  /** RHEL's for scripts too, where etcd's tools are in no folder of root's path. */
  String SUDOERS = "Defaults!ALL secure_path = /sbin:/bin:/usr/sbin:/usr/bin\n";

  /** Writes them; the settings have the names of variables. */
  void write(HostSeed seed, Map<String, String> settings);

  static EtcdFiles of(EtcdInstallation installation) {
    return switch (installation) {
      case KUBESPRAY -> EtcdFiles::kubespray;
      case DEBIAN -> EtcdFiles::debian;
      case DEBIAN_CONFIG_FILE -> EtcdFiles::debianConfigFile;
      case FLAGS -> EtcdFiles::flags;
    };
  }

  private static void kubespray(HostSeed seed, Map<String, String> settings) {
    seed.file("/etc/sudoers.d/rhel", SUDOERS, "r--r-----");
    String unit = HostSeed.resource("host/kubespray-etcd.service");
    seed.file(UNIT, unit).file("/etc/etcd.env", variables(settings));
    seed.file(
        "/etc/systemd/system/etcd-events.service", unit.replace("etcd.env", "etcd-events.env"));
    seed.file("/etc/etcd-events.env", variables(events(settings)));
    seed.enable("etcd-events.service");
  }

  private static void debian(HostSeed seed, Map<String, String> settings) {
    debianPackage(seed);
    Map<String, String> own = new LinkedHashMap<>(settings);
    own.remove("ETCD_DATA_DIR");
    seed.file("/etc/default/etcd", variables(own));
  }

  private static void debianConfigFile(HostSeed seed, Map<String, String> settings) {
    debianPackage(seed);
    seed.file("/etc/default/etcd", "DAEMON_ARGS=\"--config-file /etc/etcd/etcd.yaml\"\n");
    StringBuilder yaml = new StringBuilder("# Generated.\n");
    StringBuilder client = new StringBuilder("client-transport-security:\n");
    StringBuilder peer = new StringBuilder("peer-transport-security:\n");
    settings.forEach((variable, value) -> {
      String flag = flag(variable);
      String line = flag.replaceFirst("^peer-", "") + ": " + value + "\n";
      if (!flag.matches(".*(cert|key|ca).*")) {
        yaml.append(line);
      } else {
        (flag.startsWith("peer-") ? peer : client).append("  ").append(line);
      }
    });
    seed.file("/etc/etcd/etcd.yaml", yaml.append(client).append(peer).toString());
  }

  private static void flags(HostSeed seed, Map<String, String> settings) {
    seed.file("/etc/sudoers.d/rhel", SUDOERS, "r--r-----");
    String flags =
        settings.entrySet().stream()
            .map(each -> "--" + flag(each.getKey()) + "=" + each.getValue())
            .map(flag ->
                flag.replaceFirst("=true$", "").replaceFirst("^(--name|--initial.*?)=", "$1 "))
            .collect(Collectors.joining(" \\\n  "));
    seed.file(UNIT, HostSeed.filled("host/flags-etcd.service", Map.of("FLAGS", flags)));
  }

  /** Its user is called {@code etcd}; hosts of the lab have {@code daemon}. */
  private static void debianPackage(HostSeed seed) {
    seed.file(UNIT, HostSeed.resource("host/debian-etcd.service"));
    seed.link("/usr/bin/etcd", "/usr/local/bin/etcd");
    seed.file("/etc/tmpfiles.d/etcd.conf", "d /var/lib/etcd 0755 daemon daemon\n");
    seed.owner("/etc/etcd/pki/server.key", 1).owner("/etc/etcd/pki/peer.key", 1);
  }

  private static Map<String, String> events(Map<String, String> settings) {
    Map<String, String> events = new LinkedHashMap<>();
    settings.forEach((name, value) ->
        events.put(name, value.replace(":2379", ":2381").replace(":2380", ":2382")));
    String name = settings.get("ETCD_NAME") + "-events";
    String peer = events.get("ETCD_LISTEN_PEER_URLS");
    events.put("ETCD_NAME", name);
    events.put("ETCD_DATA_DIR", "/var/lib/etcd-events");
    events.put("ETCD_INITIAL_ADVERTISE_PEER_URLS", String.valueOf(peer));
    events.put("ETCD_INITIAL_CLUSTER", name + "=" + peer);
    events.put("ETCD_INITIAL_CLUSTER_TOKEN", "k8s_events_etcd");
    events.put("ETCD_INITIAL_CLUSTER_STATE", "new");
    return events;
  }

  private static String variables(Map<String, String> settings) {
    return settings.entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue() + "\n")
        .collect(Collectors.joining());
  }

  private static String flag(String variable) {
    return variable.replaceFirst("^ETCD_", "").toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
