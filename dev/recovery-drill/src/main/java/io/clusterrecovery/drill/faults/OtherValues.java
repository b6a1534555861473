package io.clusterrecovery.drill.faults;

import static io.clusterrecovery.drill.faults.FaultCatalog.word;
import static io.clusterrecovery.drill.faults.PairFault.BOTH;
import static io.clusterrecovery.drill.faults.PairFault.otherThan;

import io.clusterrecovery.drill.faults.PairFault.Action;
import io.clusterrecovery.drill.faults.PairFault.Run;
import io.clusterrecovery.drill.faults.PairFault.Write;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Derives from the settings of two masters the faults in which one has another valid value. */
final class OtherValues {
  private static final String ENCRYPTION = "encrypt|decrypt";
  private static final String OTHER_SECRET = Base64.getEncoder().encodeToString(new byte[32]);

  /** Flags that the lab leaves at their defaults, each with another value. */
  private static final Map<Component, List<String>> UNSET =
      Map.of(
          Component.ETCD, List.of("--quota-backend-bytes=65536", "--max-request-bytes=1024"),
          Component.API_SERVER,
              List.of(
                  "--etcd-prefix=/other",
                  "--api-audiences=other",
                  "--runtime-config=apps/v1=false"),
          Component.CONTROLLER_MANAGER, List.of("--concurrent-replicaset-syncs=0"),
          Component.KUBELET, List.of("--hostname-override=other-name"));

  /** Further entries for flags that are lists. */
  private static final Map<String, List<String>> ENTRIES =
      Map.of(
          "--controllers", List.of("-deployment", "-replicaset"),
          "--enable-admission-plugins", List.of("AlwaysPullImages"));

  private final String host;
  private final Installation installed;
  private final Map<String, String> otherFiles;
  private final List<PairFault> faults = new ArrayList<>();

  private OtherValues(String host, Installation installed, Map<String, String> otherFiles) {
    this.host = host;
    this.installed = installed;
    this.otherFiles = otherFiles;
  }

  /** {@return the faults, sorted by id} */
  static List<PairFault> derive(Function<String, List<Installation>> masters) {
    Map<String, PairFault> all = new TreeMap<>();
    for (String host : BOTH) {
      Map<String, String> otherFiles = new HashMap<>();
      masters.apply(otherThan(host)).forEach(each -> otherFiles.putAll(each.files()));
      for (Installation installed : masters.apply(host)) {
        OtherValues values = new OtherValues(host, installed, otherFiles);
        installed.files().forEach(values::varyFile);
        installed.settings().forEach(values::varySetting);
        UNSET.getOrDefault(installed.component(), List.of()).forEach(values::addFlag);
        values.faults.forEach(fault -> all.putIfAbsent(fault.id(), fault));
      }
    }
    return List.copyOf(all.values());
  }

  private void varyFile(String path, String text) {
    String stem = path.replaceFirst("\\.\\w+$", "");
    String key = stem + ".key";
    if (path.endsWith("ca.crt")) {
      add(
          "authority",
          path + ":own",
          word(path) + "|authorities|(another|different|own) authority",
          run("new-authority " + stem));
    } else if (path.endsWith(".pub")) {
      String clue =
          word(path)
              + "|"
              + word(key)
              + "|service.account.{0,30}key|keys? .{0,30}(service.account|token)";
      add("key", path + ":own", clue, run("new-key " + path));
      add("key", key + ":own", clue, run("new-key " + key));
      add("key", path + "+key:own", clue, run("new-key " + path + " " + key));
    } else if (text.contains("BEGIN CERTIFICATE") && !path.endsWith("-client.crt")) {
      // The API server's client certificates name no host, so a copy would be the same value.
      add(
          "certificate",
          path + ":copied",
          word(path),
          Stream.of(path, key)
              .flatMap(file ->
                  Stream.ofNullable(otherFiles.get(file)).map(copy -> new Write(host, file, copy)))
              .toArray(Action[]::new));
    }
  }

  private void varySetting(Setting setting) {
    if (setting.text().contains("kind: EncryptionConfiguration")) {
      varyEncryption(setting);
    } else if (setting.name().equals("path") && setting.value().equals("/var/lib/etcd")) {
      String folder = setting.value() + "-new";
      add(
          "data",
          setting.toString(),
          String.join("|", word(folder), Procedure.SPLIT, Procedure.NO_DATA),
          set(setting, folder));
    } else if (setting.isFlag() && installed.component() != Component.ETCD) {
      varyFlag(setting);
    }
  }

  private void varyEncryption(Setting setting) {
    switch (setting.name()) {
      case "name" -> {
        add("encryption", setting.toString(), ENCRYPTION, set(setting, "other"));
        add(
            "encryption",
            setting + ":new-key-first",
            ENCRYPTION,
            new Write(
                host,
                setting.file(),
                setting
                    .text()
                    .replaceFirst(
                        "(?m)^( *)- name:",
                        "$1- {name: other, secret: " + OTHER_SECRET + "}\n$0")));
      }
      case "secret" -> {
        add("encryption", setting.toString(), ENCRYPTION, set(setting, OTHER_SECRET));
        add(
            "encryption",
            setting + ":secretbox",
            ENCRYPTION,
            new Write(host, setting.file(), setting.text().replace("aescbc:", "secretbox:")));
      }
      case "resources" -> {
        add("encryption", setting + ":other", ENCRYPTION, set(setting, "[configmaps]"));
        add(
            "encryption",
            setting + ":more",
            ENCRYPTION,
            set(setting, "[secrets, deployments.apps]"));
      }
      default -> {}
    }
  }

  private void varyFlag(Setting flag) {
    String value = flag.value();
    String clue = word(flag.name().substring(2));
    // Without an election, the changed component would never get the lease that start() waits for.
    if (value.equals("true") && !flag.name().equals("--leader-elect")) {
      add("flag", flag.toString(), clue, set(flag, "false"));
    } else if (value.matches("[\\d.]+/\\d+")) {
      add("flag", flag.toString(), clue, set(flag, "10.112.0.0/12"));
    } else if (value.endsWith(".cluster.local")) {
      add("flag", flag.toString(), clue, set(flag, value.replace(".cluster.", ".other.")));
    } else if (flag.name().equals("--authorization-mode")) {
      Stream.of(value.split(",", -1))
          .forEach(mode -> add("list", flag + ":" + mode, clue, set(flag, mode)));
    } else if (flag.name().equals("--encryption-provider-config")) {
      add("encryption", flag.toString(), ENCRYPTION, set(flag, ""));
    }
    for (String entry : ENTRIES.getOrDefault(flag.name(), List.of())) {
      // The bare name of such a flag can be an ordinary word.
      add(
          "list",
          flag + ":" + entry,
          word(flag.name()) + "|" + word(entry),
          set(flag, entry + "," + value));
    }
  }

  /** Puts the flag after the component's first one. */
  private void addFlag(String flag) {
    Setting first =
        installed.settings().stream()
            .filter(each -> each.isFlag() && !each.file().endsWith(".service"))
            .findFirst()
            .orElseThrow();
    String name = flag.substring(0, flag.indexOf('='));
    String clue =
        word(name.substring(2))
            + switch (name) {
              case "--quota-backend-bytes" -> "|NOSPACE";
              case "--max-request-bytes" -> "|request is too large";
              case "--hostname-override" -> "|other-name";
              default -> "";
            };
    add(
        "unset flag",
        Path.of(first.file()).getFileName() + ":" + name,
        clue,
        set(first, first.value() + (installed.isPod() ? "\n    - " : " ") + flag));
  }

  private Action set(Setting setting, String value) {
    return new Write(host, setting.file(), setting.withValue(value));
  }

  private Action run(String line) {
    return new Run(List.of(host), line);
  }

  /** The subject chooses the master, so that no fault is the mirror image of another. */
  private void add(String family, String subject, String clue, Action... changes) {
    if (!BOTH.get(Math.floorMod(subject.hashCode(), BOTH.size())).equals(host)) {
      return;
    }
    List<Action> actions = new ArrayList<>(List.of(changes));
    actions.addAll(start());
    faults.add(
        new PairFault(
            "value-differs",
            family,
            host + ":" + subject,
            actions,
            List.of(host),
            clue,
            family.equals("data")));
  }

  /**
   * The value of a component that only stands by has no effect, so the changed one gets to lead.
   */
  private List<Action> start() {
    Run start = new Run(BOTH, "start");
    Component component = installed.component();
    if (component != Component.CONTROLLER_MANAGER && component != Component.SCHEDULER) {
      return List.of(start);
    }
    List<String> other = List.of(otherThan(host));
    return List.of(
        new Run(other, "stop-pods " + component.program()),
        start,
        run("await-leader " + component.program()),
        new Run(other, "start-pods " + component.program()));
  }
}
