package io.clusterrecovery.drill.outages;

import static io.clusterrecovery.drill.outages.LatentFault.onOperator;
import static io.clusterrecovery.drill.outages.LatentFault.onSurvivor;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.internal.shared.host.HostPrograms;
import io.clusterrecovery.testkit.LabHost;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Derives latent faults from a lab: its programs, the files that its settings name, and its site
 * file.
 */
final class LatentFaults {
  /** No fault. It proves that the drill's recovery can succeed. */
  static final String NONE = "none";

  /** The drill itself needs these on the host. */
  private static final Set<String> KEPT = Set.of("sh", "bash", "env", "readlink");

  private static final String NAMED_FILES =
      "cat /etc/systemd/system/etcd.service /etc/etcd/etcd.env /etc/kubernetes/manifests/*.yaml 2> /dev/null | grep -oE '=/etc/[^ \"]+' | cut -c 2- | sort -u | while read -r path; do [ ! -f $path ] || echo $path; done; ls /etc/kubernetes/admin.conf /var/lib/kubelet/config.yaml 2> /dev/null; true";
  private static final Pattern VALUE = Pattern.compile("([\\w-]+): +\\[?'?([^\\s'\",\\[\\]{}]+)");
  private static final String FOLDER = "/var/lib/cluster-recovery";

  private LatentFaults() {}

  static List<LatentFault> derive(LabHost survivor, String site, LatentLab platform) {
    return Stream.of(
            Stream.of(onOperator(NONE, "true")),
            programs(survivor, platform),
            survivor
                .script(NAMED_FILES)
                .orThrow()
                .lines()
                .map(path -> removed("file:" + path, path)),
            rights(platform),
            routes(survivor),
            ChangedFaults.of(platform.kind()),
            backups(),
            siteValues(site),
            additions(platform.section()))
        .flatMap(some -> some)
        .toList();
  }

  /**
   * {@return the names of so many cases, and of each disaster without a fault} Disasters and kinds
   * take turns, so that the many programs do not crowd the others out.
   */
  static List<String> draw(List<LatentFault> all, int count, long seed) {
    List<LatentFault> shuffled = new ArrayList<>(all);
    shuffled.removeIf(fault -> fault.id().equals(NONE));
    Collections.shuffle(shuffled, new Random(seed));
    Map<String, Integer> drawn = new HashMap<>();
    Map<String, Integer> turns = new LinkedHashMap<>();
    shuffled.forEach(fault -> turns.put(fault.id(), drawn.merge(fault.kind(), 1, Integer::sum)));
    List<String> ids =
        turns.entrySet().stream()
            .sorted(Map.Entry.comparingByValue())
            .limit(count)
            .map(Map.Entry::getKey)
            .toList();
    List<String> suffixes = Stream.of(LatentDisaster.values()).map(one -> one.suffix).toList();
    return Stream.concat(
            IntStream.range(0, ids.size())
                .mapToObj(i -> ids.get(i) + suffixes.get(i % suffixes.size())),
            suffixes.stream().limit(Math.max(1, count)).map(NONE::concat))
        .toList();
  }

  private static Stream<LatentFault> programs(LabHost host, LatentLab platform) {
    List<String> tools =
        Stream.concat(
                Stream.of("etcd", "etcdutl", "etcdctl", "sudo", "systemctl", "ctr"),
                platform.tools().stream())
            .toList();
    return Stream.concat(
        find(host, HostPrograms.REQUIRED).map(path -> hidden("program", path)),
        find(host, tools).map(path -> hidden("tool", path)));
  }

  private static Stream<String> find(LabHost host, List<String> programs) {
    return host.script(
            programs.stream()
                .filter(name -> !KEPT.contains(name))
                .map(name -> "command -v " + name)
                .collect(Collectors.joining("; ", "", "; true")))
        .orThrow()
        .lines()
        .filter(path -> path.startsWith("/"));
  }

  /** All hosts share the folders of the programs, so a mount hides one. */
  private static LatentFault hidden(String kind, String path) {
    return onSurvivor(kind + ":" + Path.of(path).getFileName(), "mount --bind /dev/null " + path);
  }

  private static LatentFault removed(String id, String path) {
    return onSurvivor(id, "mv %s /root/latent".formatted(path));
  }

  private static Stream<LatentFault> rights(LatentLab platform) {
    String mount = "mkdir -p %1$s; mount -t tmpfs -o %%s none %1$s".formatted(FOLDER);
    return Stream.of(
        removed("right:sudo", "/etc/sudoers.d"),
        removed("right:login", "/home/core/.ssh"),
        onSurvivor("right:write", mount.formatted("ro")),
        onSurvivor("right:space", mount.formatted("size=1m")),
        platform.kind().hasKubernetes()
            ? onSurvivor("right:kubernetes", "cd /etc/kubernetes; cp scheduler.conf admin.conf")
            : onSurvivor(
                "right:start",
                "mv /etc/systemd/system/etcd.service /root/latent; systemctl mask etcd"),
        onOperator("right:host-key", "sed -i '1i UserKnownHostsFile /dev/null' ssh_config"));
  }

  private static Stream<LatentFault> routes(LabHost survivor) {
    String port = "iptables -I INPUT -p tcp --syn --dport %s -j REJECT --reject-with tcp-reset";

    return Stream.concat(
        Stream.of(22, 2379, 2380)
            .map(number -> onSurvivor("route:port-" + number, port.formatted(number))),
        Stream.of(
            onSurvivor(
                "route:forwarding",
                "sed -i '1i AllowTcpForwarding no' /etc/ssh/sshd_config; systemctl restart ssh"),
            onOperator(
                "route:jump",
                "sed -i '1i Host %s %s\\n  ProxyJump master-1\\nHost *' ssh_config"
                    .formatted(survivor.name(), survivor.address()))));
  }

  private static Stream<LatentFault> backups() {
    return Stream.of(
        onOperator("backup:removed", "rm backups/*"),
        onOperator("backup:unsigned", "rm backups/*.sig"),
        onOperator(
            "backup:damaged",
            "dd if=/dev/zero of=$(ls backups/*.age) bs=1 seek=900 count=8 conv=notrunc"),
        onOperator("backup:other-key", "rm key.txt; age-keygen -o key.txt"));
  }

  /**
   * Each value gets a typing error. An address stays in the lab's network, and a URL on its host.
   */
  static Stream<LatentFault> siteValues(String site) {
    List<LatentFault> faults = new ArrayList<>();
    String section = "";
    List<String> lines = site.lines().map(line -> line.replaceFirst("#.*", "")).toList();
    for (int i = 0; i < lines.size(); i++) {
      String first = lines.get(i).strip().split(":", 2)[0];
      section = lines.get(i).matches("\\w.*") ? first : section;
      for (MatchResult found : VALUE.matcher(lines.get(i)).results().toList()) {
        String value = found.group(2);
        String wrong =
            Master.isIpAddress(value)
                ? value.replaceFirst("\\d+$", "249")
                : value.replaceFirst(".$", value.endsWith("7") ? "8" : "7");
        String key =
            Stream.of(section, first, found.group(1)).distinct().collect(Collectors.joining("."));
        // The drill loses the other masters, so their values would show nothing.
        if (!section.equals("masters") || first.equals(CheckedLab.SURVIVOR)) {
          faults.add(
              onOperator(
                  "site:" + key,
                  "sed -i -E '%ss|^(.{%s}).{%s}|\\1%s|' site.yaml"
                      .formatted(i + 1, found.start(2), value.length(), wrong)));
        }
      }
    }
    return faults.stream();
  }

  /** Keys that the lab's site file does not need, and a new host that is not set up. */
  private static Stream<LatentFault> additions(String platform) {
    String add = "sed -i -e '/^%1$s:$/a\\  %2$s' -e 's|^%1$s: {|&%2$s, |' site.yaml";
    return Stream.of(
        onOperator("setting:profile", add.formatted("aws", "profile: missing")),
        onOperator("setting:etcdutl", add.formatted(platform, "etcdutl: missing")),
        onOperator("setting:etcdutl-broken", add.formatted(platform, "etcdutl: /bin/false"))
            .unprovable(LatentFault.Place.OPERATOR, Code.COMMAND_FAILED),
        onOperator(
            "setting:snapshotFolder", "echo 'snapshotFolder: key.txt/snapshots' >> site.yaml"),
        hidden("new-host", "/usr/bin/flock")
            .unprovable(LatentFault.Place.NEW_HOST, Code.PEER_CONNECTION_FAILED));
  }
}
