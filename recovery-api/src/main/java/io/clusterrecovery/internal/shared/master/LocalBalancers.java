package io.clusterrecovery.internal.shared.master;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.Labeled;
import io.clusterrecovery.internal.shared.host.NameLookup;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What one master runs for the cluster's endpoint: HAProxy, keepalived or kube-vip, as units or as
 * static pods (kubeadm, ha-considerations.md). No join sets these up.
 *
 * @param listening the endpoint's addresses and ports, if this host listens at such a port. Known
 *     only for a host with a proxy or one of the programs
 * @param backends the addresses of the servers in HAProxy's settings
 * @param fronts where HAProxy listens, by its settings
 */
public record LocalBalancers(
    List<Program> programs,
    List<PortProbe.Place> listening,
    List<String> backends,
    List<Front> fronts) {
  /**
   * An address at which HAProxy listens.
   *
   * @param place its host is a whole network, such as {@code 0.0.0.0/0}, for a wildcard
   * @param leadsTo the ports of the servers behind it
   */
  public record Front(PortProbe.Place place, Set<String> leadsTo) {}

  /** The names of their units. */
  public static final List<String> UNITS = List.of("haproxy", "keepalived");

  public static final LocalBalancers NONE =
      new LocalBalancers(List.of(), List.of(), List.of(), List.of());

  private static final String SCRIPT =
      NameLookup.FUNCTIONS + HostScripts.load(LocalBalancers.class, "local-balancers.sh");

  /**
   * One of the programs.
   *
   * @param files its settings, with the manifest of a pod
   * @param listingMasters those of the files that list the masters
   * @param ofOneHost those that name an interface
   */
  public record Program(
      String name,
      boolean isUnit,
      List<String> files,
      List<String> listingMasters,
      List<String> ofOneHost) {}

  /**
   * The programs that a master lacks.
   *
   * @param peer a master that runs them
   */
  public record Gap(String master, String peer, List<Program> programs) {
    /** {@return the words after the master's name} */
    public String why() {
      return "does not run %s for the cluster's endpoint, as %s does"
          .formatted(String.join(" and ", programs.stream().map(Program::name).toList()), peer);
    }

    /** Adds it to a plan, as a task that a later look at the master replaces. */
    public void addTo(Plan.Builder plan) {
      OpenTasks.plan(plan, Task.about(TaskSubject.HALF_MADE.of(master), found() + " " + cure()));
    }

    public String found() {
      return master + " " + why() + ".";
    }

    public String cure() {
      List<String> units = programs.stream().filter(Program::isUnit).map(Program::name).toList();
      String files = all(Program::files);
      return Stream.of(
              sentence("Install %s there.", String.join(" and ", units)),
              "Copy these files from %s: %s.".formatted(peer, files),
              sentence(
                  "Give the copy of %s the new host's own interface, source address and priority, and keep the virtual address.",
                  all(Program::ofOneHost)),
              programs.stream().anyMatch(one -> one.name().equals("kube-vip"))
                  ? "If the pod mounts super-admin.conf, which no join makes, mount admin.conf."
                  : "",
              sentence(
                  "On each master, list today's masters in %s, and reload the program.",
                  all(Program::listingMasters)),
              sentence(
                  "Then run 'systemctl enable --now %s' on the new host.", String.join(" ", units)))
          .filter(text -> !text.isEmpty())
          .reduce((one, other) -> one + " " + other)
          .orElseThrow();
    }

    private String all(Function<Program, List<String>> files) {
      return String.join(
          ", ", programs.stream().flatMap(one -> files.apply(one).stream()).distinct().toList());
    }

    private static String sentence(String format, String subject) {
      return subject.isEmpty() ? "" : format.formatted(subject);
    }
  }

  /** {@return what a host runs; empty after a failed read, which becomes a note} */
  public static Optional<LocalBalancers> read(RemoteHost host) {
    return HostCommands.read(
            host, "looking for the endpoint's balancers", HostScripts.sh(SCRIPT).asRoot())
        .orNote("what %s runs for the cluster's endpoint".formatted(Labeled.labelOf(host)))
        .map(LocalBalancers::parse);
  }

  static LocalBalancers parse(String printed) {
    HostAnswers answers = new HostAnswers(printed);
    List<List<String>> blocks = new ArrayList<>();
    for (String line : answers.all("balancer")) {
      if (line.matches("(unit|pod) .*")) {
        blocks.add(new ArrayList<>());
      }
      blocks.getLast().add(Printable.line(line));
    }
    return new LocalBalancers(
        blocks.stream()
            .map(lines ->
                new Program(
                    lines.get(0).split(" ", 2)[1],
                    lines.get(0).startsWith("unit"),
                    HostAnswers.after("file ", lines),
                    HostAnswers.after("members ", lines),
                    HostAnswers.after("own ", lines)))
            .toList(),
        answers.all("listens").stream().flatMap(LocalBalancers::places).distinct().toList(),
        answers.all("backend"),
        answers.all("front").stream().flatMap(LocalBalancers::parseFront).distinct().toList());
  }

  /** Takes a port, an address, and the servers' ports. A wildcard can be of both IP versions. */
  private static Stream<Front> parseFront(String line) {
    List<String> words = List.of(line.strip().split(" +", -1));
    if (words.size() < 3 || !words.get(0).matches("[1-9][0-9]{0,4}")) {
      return Stream.empty();
    }
    Optional<InetAddress> address = IpAddresses.parseHost(words.get(1));
    return address
        .filter(one -> !one.isAnyLocalAddress())
        .map(one -> one.isLoopbackAddress() ? Stream.<String>empty() : Stream.of(words.get(1)))
        .orElseGet(() -> Stream.of("0.0.0.0/0", "::/0"))
        .map(host ->
            new Front(
                new PortProbe.Place(host, Integer.parseInt(words.get(0))),
                Set.copyOf(words.subList(2, words.size()))));
  }

  /** {@return where HAProxy leads to that port of its servers, and to no other} */
  public List<PortProbe.Place> frontsOf(String port) {
    return fronts.stream()
        .filter(one -> one.leadsTo.equals(Set.of(port)))
        .map(Front::place)
        .toList();
  }

  /** {@return where it leads to that port and to others, which may be an application's} */
  public List<PortProbe.Place> sharedFronts(String port) {
    return fronts.stream()
        .filter(one -> one.leadsTo.contains(port) && one.leadsTo.size() > 1)
        .map(Front::place)
        .toList();
  }

  private static Stream<PortProbe.Place> places(String portAndAddresses) {
    List<String> words = List.of(portAndAddresses.split(" +", -1));
    return words.stream()
        .skip(1)
        .filter(address -> IpAddresses.parseHost(address).isPresent())
        .map(address -> new PortProbe.Place(address, Integer.parseInt(words.get(0))));
  }

  /** {@return those of this master's programs that another master lacks} */
  public Optional<Gap> findGap(String name, String other, LocalBalancers ofOther) {
    List<Program> lacking =
        programs.stream()
            .filter(one -> ofOther.programs.stream().noneMatch(has -> has.name.equals(one.name)))
            .toList();
    return lacking.isEmpty() ? Optional.empty() : Optional.of(new Gap(other, name, lacking));
  }

  /** {@return the same from two hosts} Asks the other host only if this one has any program. */
  public Optional<Gap> findGap(String name, String other, RemoteHost ofOther) {
    return programs.isEmpty()
        ? Optional.empty()
        : read(ofOther).flatMap(seen -> findGap(name, other, seen));
  }

  /**
   * {@return whether one of the programs is this static pod} Takes a manifest's name without its
   * suffix.
   */
  public boolean hasPod(String manifest) {
    return programs.stream()
        .flatMap(one -> one.files.stream())
        .anyMatch(file -> file.contains("/manifests/" + manifest + "."));
  }
}
