package io.clusterrecovery.backup.internal.setup;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The output of {@code look.sh} on a new host. */
record EmptyHostFacts(Map<String, List<String>> answers) {
  private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.");
  private static final long MARGIN = 128L << 20;

  static EmptyHostFacts of(String printed) {
    return new EmptyHostFacts(
        printed
            .lines()
            .map(line -> line.split("=", 2))
            .filter(parts -> parts.length == 2)
            .collect(
                Collectors.groupingBy(
                    parts -> parts[0],
                    Collectors.mapping(parts -> parts[1], Collectors.toList()))));
  }

  List<String> all(String kind) {
    return answers.getOrDefault(kind, List.of());
  }

  boolean has(String kind, String value) {
    return all(kind).contains(value);
  }

  boolean hasData() {
    return !all("data").isEmpty();
  }

  /** {@return what a program says of its version; empty if it does not run} */
  String version(String program) {
    return String.join("", all(program));
  }

  /**
   * {@return by how many minor versions the first is ahead of the second; empty if one is unknown}
   */
  static Optional<Integer> ahead(String version, String of) {
    Matcher one = VERSION.matcher(version);
    Matcher other = VERSION.matcher(of);
    return one.find() && other.find() && one.group(1).equals(other.group(1))
        ? Optional.of(Integer.parseInt(one.group(2)) - Integer.parseInt(other.group(2)))
        : Optional.empty();
  }

  /**
   * {@return what keeps any platform from restoring there} A restore holds the snapshot and the
   * restored data at once.
   */
  List<Refusal> refusals(Master master, Manifest backup) {
    List<Refusal> refusals = new ArrayList<>();
    List<String> addresses =
        all("address").stream()
            .flatMap(text -> IpAddresses.parse(text).stream())
            .map(Object::toString)
            .toList();
    if (!addresses.isEmpty()
        && IpAddresses.parse(master.address())
            .map(Object::toString)
            .filter(addresses::contains)
            .isEmpty()) {
      refusals.add(
          new Refusal(
              Code.NAME_RESOLUTION,
              "%s does not have the IP address %s. It has %s."
                  .formatted(master.name(), master.address(), String.join(", ", all("address"))),
              "Give the new master with the IP address that it has in the cluster's network."));
    }
    long needed =
        MARGIN
            + 2
                * backup.entries().stream()
                    .filter(entry -> entry.name().equals(Contents.SNAPSHOT))
                    .mapToLong(Manifest.Entry::length)
                    .sum();
    all("free").stream()
        .mapToLong(kib -> Long.parseLong(kib) << 10)
        .filter(free -> free < needed)
        .min()
        .ifPresent(free ->
            refusals.add(
                new Refusal(
                    Code.DISK_FULL,
                    "%s has %s MiB free for etcd's data or in /var/lib, but the restore needs %s MiB."
                        .formatted(master.name(), free >> 20, needed >> 20),
                    "Give that host a larger disk.")));
    return refusals;
  }

  /** {@return the refusal of a host that has something of a control plane} */
  static Refusal notEmpty(Master master, String what, String clear) {
    return new Refusal(
        Code.MEMBER_ALREADY_THERE,
        "%s is not empty: it has %s.".formatted(master.name(), what),
        "Check that this is the right host. If it is an old master, leave it out of the lost ones, and restore on it. To use it as an empty host, "
            + clear
            + ".");
  }
}
