package io.clusterrecovery.etcd.internal.host;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One reading of a host: its units, static pods and processes, and etcd's data. {@code
 * inventory.sh} prints the parts that the caller names, and this class parses them.
 *
 * <p>Nothing caches an inventory. The script's output has the variables and flags of programs, so
 * no failure quotes it.
 *
 * <p>Settings come from processes, units and static pods, with the files that these load; a file
 * such as {@code etcd.conf.bak} does not count. For the encryption keys and the folder of etcd's
 * log, the running process takes precedence. For the restored etcd's quota, the unit or manifest
 * does.
 */
public final class HostInventory {
  /** Linux gives times of processes in USER_HZ, which is 100 (proc_stat(5)). */
  private static final int MILLIS_PER_TICK = 10;

  private static final String SCRIPT = HostScripts.load(HostInventory.class, "inventory.sh");
  private static final Pattern FAILED = Pattern.compile("(?md)^#section failed (\\d{1,3}) (\\w+)$");
  private static final String USUAL_MANIFESTS = "/etc/kubernetes/manifests";
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

  /** A part of the inventory, as the script's argument {@code KIND=VALUE}. */
  public record Part(String kind, String value) {
    public static final Part PROCESSES = new Part("processes", "");

    /** The list of services, and the units that mention etcd or an API server. */
    public static final Part SERVICES = new Part("services", "");

    public static final Part PODS = new Part("pods", USUAL_MANIFESTS);

    public static final Part CLOCK = new Part("clock", "");

    /** {@return the same as {@link #SERVICES}, with the units that have or mention these names} */
    public static Part servicesWith(List<String> names) {
      return new Part("services", String.join("|", names));
    }

    /** {@return processes, services and static pods, and then these parts} */
    public static Part[] programsAnd(Stream<Part> more) {
      return Stream.concat(Stream.of(PROCESSES, SERVICES, PODS), more).toArray(Part[]::new);
    }

    public static Part unit(String name) {
      return new Part("unit", name);
    }

    /** {@return the part for a {@link UnitState}} An inventory has it for one unit at most. */
    public static Part state(String unit) {
      return new Part("state", unit);
    }

    private String subject() {
      return switch (kind) {
        case "unit", "state", "unit-files" -> "the unit " + value;
        case "pods" -> "the static pods";
        case "data", "log" -> "etcd's data";
        default -> "the " + kind;
      };
    }
  }

  private record Section(String kind, String name, String text) {
    static Section parse(String printed) {
      String[] lines = printed.split("\n", 2);
      String[] head = lines[0].split(" ", 2);
      return new Section(head[0], head.length > 1 ? head[1] : "", lines.length > 1 ? lines[1] : "");
    }

    FileContent file() {
      return FileContent.decode(name, text);
    }
  }

  private final String host;
  private final List<Section> sections;
  private final List<Part> parts;

  private HostInventory(String host, List<Part> parts, String printed) {
    this.parts = parts;
    this.host = host;
    this.sections =
        Stream.of(printed.split("(?md)^#section ", -1)).skip(1).map(Section::parse).toList();
  }

  /** Reads processes, services and static pods. Changes nothing. */
  public static HostInventory readPrograms(RemoteHost host) {
    return read(host, Part.programsAnd(Stream.empty()));
  }

  /** Reads these parts. Changes nothing. */
  public static HostInventory read(RemoteHost host, Part... parts) {
    String action =
        Stream.of(parts)
            .map(Part::subject)
            .distinct()
            .collect(Collectors.joining(", ", "reading ", ""));
    CommandResult result =
        withInnerFailure(ReadOnlyWork.run(() -> HostCommands.ask(host, action, command(parts))));
    if (!result.succeeded() || !result.wholeOut().endsWith("looked\n")) {
      String error = result.err().isBlank() ? "the output is incomplete" : result.err();
      throw HostCommands.failed(
          host,
          action,
          new CommandResult(result.exitStatus(), result.signal(), "", error, 0, result.took()));
    }
    HostInventory inventory = new HostInventory(labelOf(host), List.of(parts), result.out());
    if (!List.of(parts).contains(Part.PODS)
        || HostPath.isSame(inventory.manifestFolder(), USUAL_MANIFESTS)) {
      return inventory;
    }
    Part elsewhere = new Part("pods", inventory.manifestFolder());
    return read(
        host,
        Stream.of(parts)
            .map(part -> part.equals(Part.PODS) ? elsewhere : part)
            .toArray(Part[]::new));
  }

  /** {@return the script's result, or that of a program in it that was killed or could not run} */
  static CommandResult withInnerFailure(CommandResult result) {
    Matcher failed = FAILED.matcher(result.out());
    return failed.find()
        ? new CommandResult(
            Integer.parseInt(failed.group(1)),
            "",
            failed.group(2) + " gave no answer",
            result.took())
        : result;
  }

  static Command command(Part... parts) {
    return HostScripts.sh(
            SCRIPT, Stream.of(parts).map(part -> part.kind() + "=" + part.value()).toList())
        .asRoot();
  }

  /** {@return this inventory if it has these parts, or else a new one of them} */
  public HostInventory orRead(RemoteHost same, Part... wanted) {
    return parts.containsAll(List.of(wanted)) ? this : read(same, wanted);
  }

  /** {@return the same for the parts of {@link #readPrograms}} */
  public HostInventory orReadPrograms(RemoteHost same) {
    return orRead(same, Part.programsAnd(Stream.empty()));
  }

  public String host() {
    return host;
  }

  /** {@return the processes that may belong to a control plane, and the proxies} */
  public List<HostProcess> processes() {
    return table().processes();
  }

  /** {@return the time of this reading, on the scale of {@link HostProcess#started}} */
  public long now() {
    return table().now();
  }

  /** {@return the time of this reading, by the host's clock} */
  public Instant clock() {
    return Instant.ofEpochSecond(Long.parseLong(required("clock").name()));
  }

  /**
   * {@return when a process has started, by the host's clock} As in {@code ps}, this counts from
   * the time of the boot, so each reading gives the same answer (proc_stat(5), proc_pid_stat(5)).
   */
  public Instant startOf(HostProcess process) {
    long boot = Long.parseLong(required("clock").text().replace("btime", "").strip());
    return Instant.ofEpochSecond(boot).plusMillis(process.started() * MILLIS_PER_TICK);
  }

  /** {@return the properties of a unit, as {@code systemctl show} prints them} */
  public HostAnswers properties(String unit) {
    return new HostAnswers(find("unit", unit).map(Section::text).orElse(""));
  }

  private ProcessTable table() {
    Section printed = required("processes");
    return new ProcessTable(printed.text(), Long.parseLong(printed.name()));
  }

  /** {@return the loaded services, with only their states and command lines} */
  public List<SystemdUnit> services() {
    return Stream.of(required("services").text().split("\n\n", -1))
        .filter(block -> !block.isBlank())
        .map(block -> SystemdUnit.parse(new HostAnswers(block).text("Id"), block, List.of()))
        .toList();
  }

  /** {@return the units that were read whole, without the variables of unreadable files} */
  public List<SystemdUnit> units() {
    return all("unit")
        .map(unit -> SystemdUnit.parse(unit.name(), unit.text(), environmentFiles(unit.name())))
        .toList();
  }

  /** {@return a unit that was asked for} Refuses if one of its environment files is unreadable. */
  public SystemdUnit unit(String name) {
    environmentFiles(name).forEach(file -> file.requireReadable(host));
    return units().stream().filter(unit -> unit.name().equals(name)).findFirst().orElseThrow();
  }

  public List<FileContent> environmentFiles(String unit) {
    return all("environment:" + unit).map(Section::file).toList();
  }

  /**
   * {@return a unit's {@code ExecStart} as {@code busctl} prints it; empty without that program}
   */
  public String execStart(String unit) {
    return find("command", unit).map(Section::text).orElse("");
  }

  /** {@return the beginning of a unit's program if that is a script; empty otherwise} */
  public String script(String unit) {
    return find("script", unit).map(script -> script.file().text()).orElse("");
  }

  /** {@return the folder in which the kubelet looks for manifests} */
  public String manifestFolder() {
    return podFiles("kubelet").stream()
        .map(config -> staticPodPath(config.requireReadable(host).text()))
        .filter(path -> path.startsWith("/"))
        .findFirst()
        .orElse(USUAL_MANIFESTS);
  }

  /** {@return the files that the kubelet loads as manifests} */
  public List<FileContent> manifests() {
    return podFiles("manifest");
  }

  /** {@return the manifests that runs have moved aside, the newest first} */
  public List<FileContent> manifestsAside() {
    return podFiles("aside");
  }

  /** {@return the lines {@code KEY=VALUE} of a part} */
  public HostAnswers answers(Part part) {
    return new HostAnswers(required(part.kind()).text());
  }

  private List<FileContent> podFiles(String kind) {
    required("pods");
    return all(kind).map(Section::file).toList();
  }

  /** A part that was not read must not pass for an empty one. */
  private Section required(String kind) {
    return all(kind)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("the inventory lacks the part " + kind));
  }

  private Optional<Section> find(String kind, String name) {
    return all(kind).filter(section -> section.name().equals(name)).findFirst();
  }

  private Stream<Section> all(String kind) {
    return sections.stream().filter(section -> section.kind().equals(kind));
  }

  private static String staticPodPath(String kubeletConfig) {
    try {
      return YAML.readTree(kubeletConfig).path("staticPodPath").asText();
    } catch (JsonProcessingException e) {
      return "";
    }
  }
}
