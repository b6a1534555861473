package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The local TCP ports that something listens on, on any address.
 *
 * @param numbers the ports
 * @param addresses those of each port as the kernel prints them, if they were read
 */
public record ListeningPorts(Set<Integer> numbers, Map<Integer, List<String>> addresses) {
  /** State, two queues, the local address, which may be of IPv6 or name its interface. */
  private static final Pattern LINE =
      Pattern.compile("LISTEN\\s+\\d+\\s+\\d+\\s+\\S*:(\\d{1,5})\\s.*");

  /** Copies what it is given. */
  public ListeningPorts {
    numbers = Set.copyOf(numbers);
    addresses = Map.copyOf(addresses);
  }

  ListeningPorts(Set<Integer> numbers) {
    this(numbers, Map.of());
  }

  /** Reads lines with a port and its address, in the hexadecimal of {@code /proc/net/tcp}. */
  static ListeningPorts ofKernel(List<String> lines) {
    List<String[]> rows = lines.stream().map(line -> line.split(" ", 2)).toList();
    Function<String[], Integer> port = row -> Integer.valueOf(row[0], 16);
    return new ListeningPorts(
        rows.stream().map(port).collect(Collectors.toSet()),
        rows.stream()
            .filter(row -> row.length > 1)
            .collect(
                Collectors.groupingBy(
                    port, Collectors.mapping(row -> row[1], Collectors.toList()))));
  }

  /** Reads what {@code ss -ltn} prints; other lines are passed over. */
  public static ListeningPorts parse(String printed) {
    return new ListeningPorts(
        printed
            .lines()
            .map(line -> LINE.matcher(line.strip() + " "))
            .filter(Matcher::matches)
            .map(found -> Integer.valueOf(found.group(1)))
            .collect(Collectors.toSet()));
  }

  public boolean has(int port) {
    return numbers.contains(port);
  }

  /** {@return whether a listener keeps another program from listening at this URL} */
  public boolean blocks(URI url) {
    List<String> taken = addresses.get(MasterIdentity.portOf(url));
    if (taken == null) {
      return has(MasterIdentity.portOf(url));
    }
    String host = Urls.host(url);
    Optional<InetAddress> wanted =
        IpAddresses.parseHost(host.equals("localhost") ? "127.0.0.1" : host);
    return taken.stream()
        .flatMap(ListeningPorts::readings)
        .anyMatch(
            one -> wanted.map(address -> overlap(one, address)).orElse(one.isAnyLocalAddress()));
  }

  private static boolean overlap(InetAddress taken, InetAddress wanted) {
    return taken.equals(wanted)
        || wanted.isAnyLocalAddress()
        || (taken.isAnyLocalAddress()
            && (taken instanceof Inet6Address || wanted instanceof Inet4Address));
  }

  /**
   * The kernel prints words of 32 bits in its own byte order ({@code get_tcp6_sock} in Linux's
   * net/ipv6/tcp_ipv6.c). That order is not known here, so both count.
   */
  private static Stream<InetAddress> readings(String printed) {
    byte[] bytes = HexFormat.of().parseHex(printed);
    ByteBuffer swapped = ByteBuffer.allocate(bytes.length).order(ByteOrder.LITTLE_ENDIAN);
    swapped.asIntBuffer().put(ByteBuffer.wrap(bytes).asIntBuffer());
    return Stream.of(bytes, swapped.array()).flatMap(one -> IpAddresses.of(one).stream());
  }
}
