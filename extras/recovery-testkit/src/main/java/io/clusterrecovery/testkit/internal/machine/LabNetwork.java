package io.clusterrecovery.testkit.internal.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The network of a lab: a bridge in the namespace this JVM runs in, and a namespace for each host.
 * Several labs of one JVM have a network each.
 *
 * <p>Namespaces are kept by files in the lab's own folder, so {@code /run/netns} of the machine is
 * never touched.
 */
public final class LabNetwork {
  private static final Pattern OWN_LINK =
      Pattern.compile("^\\d+: (lo|lab[0-9a-f]{8}|h[0-9a-f]{8}-\\d+)[:@]");

  private static final int FIRST_NETWORK = 16;
  private static final int NETWORKS = 128;

  private final String lab;
  private final Path folder;
  private final String prefix;
  private final AtomicInteger links = new AtomicInteger();

  private LabNetwork(String lab, Path folder, String prefix) {
    this.lab = lab;
    this.folder = folder;
    this.prefix = prefix;
  }

  /**
   * Makes a network that no other lab of this JVM has.
   *
   * @param lab the lab's id
   * @param folder where its files go
   * @param wanted a number, from which the addresses come
   */
  public static synchronized LabNetwork create(String lab, Path folder, int wanted) {
    String taken = Exec.ok("ip", "-o", "-4", "addr", "show");
    String prefix =
        IntStream.range(wanted, wanted + NETWORKS)
            .mapToObj(number -> "10.0." + (FIRST_NETWORK + Math.floorMod(number, NETWORKS)) + ".")
            .filter(each -> !taken.contains(" " + each))
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("no network is free for a lab"));
    LabNetwork network = new LabNetwork(lab, folder, prefix);
    Path own = network.newFile("lab");
    Exec.ok(
        "mount", "--bind", "/proc/" + ProcessHandle.current().pid() + "/ns/net", own.toString());
    batch(
        "link set lo up",
        "link add " + bridge(lab) + " type bridge",
        "addr add " + network.gateway() + "/24 dev " + bridge(lab),
        "link set " + bridge(lab) + " up");
    return network;
  }

  private static String bridge(String lab) {
    return "lab" + lab;
  }

  private static String links(String lab) {
    return "h" + lab + "-";
  }

  /** {@return whether that network interface is of that lab} */
  public static boolean isOf(String lab, String link) {
    return link.equals(bridge(lab)) || link.startsWith(links(lab));
  }

  /**
   * Refuses unless this JVM is root's and has a network namespace of its own with nothing in it but
   * other labs.
   */
  public static void requirePrivateNamespace() {
    if (!isRoot()) {
      throw new IllegalStateException("a lab needs root");
    }
    if (namespaceOf("1")
        .filter(machine -> namespaceOf("self").equals(Optional.of(machine)))
        .isPresent()) {
      throw new IllegalStateException(
          "a lab needs a network namespace of its own, and this JVM runs in the machine's; start it"
              + " by: unshare --net java ... (extras/recovery-testkit/jvm/bin/java does that)");
    }
    String up = Exec.ok("ip", "-o", "link", "show", "up");
    if (up.lines().anyMatch(line -> !OWN_LINK.matcher(line).find())) {
      throw new IllegalStateException(
          "a lab needs a network namespace that holds only lo and other labs, and this one holds: "
              + up);
    }
  }

  public String gateway() {
    return prefix + "1";
  }

  public String address(int number) {
    return prefix + number;
  }

  public Path file(String name) {
    return folder.resolve(name);
  }

  /** Makes a namespace for a host and connects it to the bridge; returns the name of the link. */
  public String connect(String host, String address) {
    Path file = newFile(host);
    String link = links(lab) + links.incrementAndGet();
    Exec.ok("unshare", "--net=" + file, "ip", "link", "set", "lo", "up");
    batch(
        "link add " + link + " type veth peer name eth0 netns " + file,
        "link set " + link + " master " + bridge(lab) + " up");
    byte[] inside =
        ("addr add " + address + "/24 dev eth0\nlink set eth0 up\n")
            .getBytes(StandardCharsets.UTF_8);
    Exec.ok(inside, "nsenter", "--net=" + file, "ip", "-batch", "-");
    return link;
  }

  /**
   * {@return the address of the place outside} It is in the lab's network, so hosts need no route.
   */
  public String outsideAddress() {
    return address(254);
  }

  /** Makes a namespace that is not connected to the bridge; returns its file. */
  public Path createOutside() {
    Path file = newFile("outside_" + links.incrementAndGet());
    Exec.ok("unshare", "--net=" + file, "ip", "link", "set", "lo", "up");
    return file;
  }

  /** Lets this JVM's namespace pass packets on between the bridge and the device to the outside. */
  public void routeOutside(String device) {
    Exec.ok(
        "sh",
        "-ec",
        "cd /proc/sys/net/ipv4; echo 1 > ip_forward; echo 0 > \"neigh/$0/proxy_delay\"",
        bridge(lab));
    batch(
        "route add " + outsideAddress() + " dev " + device + " src " + gateway(),
        "neigh replace proxy " + outsideAddress() + " dev " + bridge(lab));
  }

  /** Pulls the cable: whoever talks to the host gets no answer, not even a refusal. */
  public void unplug(String link) {
    batch("link set " + link + " down");
  }

  public void plug(String link) {
    batch("link set " + link + " up");
  }

  private Path newFile(String name) {
    try {
      return Files.createFile(folder.resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void batch(String... lines) {
    Exec.ok(
        (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8), "ip", "-batch", "-");
  }

  private static boolean isRoot() {
    try {
      return Files.getAttribute(Path.of("/proc/self/"), "unix:uid").equals(0);
    } catch (IOException e) {
      throw new IllegalStateException("a lab needs Linux", e);
    }
  }

  /** Empty where the kernel does not tell, as for a process 1 with more privileges than ours. */
  private static Optional<String> namespaceOf(String process) {
    try {
      return Optional.of(
          Files.readSymbolicLink(Path.of("/proc/" + process + "/ns/net")).toString());
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
