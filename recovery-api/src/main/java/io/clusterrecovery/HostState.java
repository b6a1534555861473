package io.clusterrecovery;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of one host, as a preflight found it.
 *
 * @param host the host's name
 * @param clock the difference between the host's clock and the clock of this machine
 * @param selinux {@code enforcing}, {@code permissive} or {@code off}
 * @param room the free space at each requested path
 * @param tools the versions of the installed tools, by their names
 * @param certificates the certificates that were found, one for each file
 * @param unread files with certificates that could not be read, and files that were not checked
 */
public record HostState(
    String host,
    ClockReading clock,
    String selinux,
    Map<String, Room> room,
    Map<String, String> tools,
    List<CertificateSpan> certificates,
    List<String> unread) {

  /** Copies the collections. */
  public HostState {
    room = Collections.unmodifiableMap(new LinkedHashMap<>(room));
    tools = Collections.unmodifiableMap(new LinkedHashMap<>(tools));
    certificates = List.copyOf(certificates);
    unread = List.copyOf(unread);
  }

  /**
   * The difference between a host's clock and the clock of this machine.
   *
   * @param ahead how far the host's clock is ahead, negative if it is behind
   * @param uncertainty the largest possible error of this value, in either direction
   */
  public record ClockReading(Duration ahead, Duration uncertainty) {
    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%+.3f s (± %.3f s)", seconds(ahead), seconds(uncertainty));
    }

    private static double seconds(Duration time) {
      return time.toNanos() / 1e9;
    }
  }

  /**
   * The free space on the file system of a path.
   *
   * @param freeBytes the number of free bytes
   * @param writable whether the file system is writable
   */
  public record Room(long freeBytes, boolean writable) {}

  /**
   * The time during which a certificate is valid.
   *
   * @param path the file that contains the certificate
   * @param subject the certificate's subject
   * @param from the start of the validity
   * @param until the end of the validity
   */
  public record CertificateSpan(String path, String subject, Instant from, Instant until) {
    @Override
    public String toString() {
      return Printable.record(this);
    }
  }

  /** {@return the facts that stay the same unless somebody changes the host} */
  List<Fact> facts() {
    Stream<Fact> first =
        certificates.stream()
            .min(Comparator.comparing(CertificateSpan::until))
            .map(c -> new Fact(host + ", first certificate to expire", c.path() + " " + c.until()))
            .stream();
    String versions =
        tools.entrySet().stream()
            .map(e -> e.getKey() + " " + e.getValue())
            .collect(Collectors.joining(", "));
    Stream<Fact> others =
        Stream.of(new Fact(host + ", SELinux", selinux), new Fact(host + ", tools", versions));
    return Stream.concat(others, first).toList();
  }

  /** {@return the values that change by themselves} */
  List<String> notes() {
    Stream<String> free =
        room.entrySet().stream()
            .map(e ->
                "%s: %s bytes free at %s".formatted(host, e.getValue().freeBytes(), e.getKey()));
    return Stream.concat(Stream.of(host + ": clock " + clock), free).toList();
  }

  @Override
  public String toString() {
    return Printable.record(this);
  }
}
