package io.clusterrecovery.internal.shared.host;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.failure.Refusals;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tries ports from a host, with that host's resolver and routes. */
public final class PortProbe {
  public static final int SSH_PORT = 22;

  /** The time after which a port counts as silent. */
  public static final Duration SILENCE = Duration.ofSeconds(3);

  /** For the command, besides the time that it gives the ports. */
  private static final Duration LIMIT = Duration.ofSeconds(17);

  /**
   * Arguments: host and port in turn, then the seconds to wait. Prints the index with "open",
   * "dropped", "late", "slow" or "unresolved".
   */
  private static final String SCRIPT =
      NameLookup.FUNCTIONS + HostScripts.load(PortProbe.class, "peer-ports.sh");

  /** A port at an address or name. */
  public record Place(String host, int port) {}

  public enum Answer {
    OPEN,
    SILENT,
    UNRESOLVED
  }

  private PortProbe() {}

  /**
   * Tries all ports at the same time, 3 seconds at most.
   *
   * @return the answers, in the same order
   * @throws RecoveryException if the host cannot ask: then nothing is known of the ports
   */
  public static List<Answer> ask(RemoteHost from, List<Place> places) {
    return answers(places, new OnHost(from).tryPorts(places, seconds(SILENCE)).outcomes());
  }

  /**
   * Likewise for the ports of hosts that may well be off, which the {@link PortWatch} goes on
   * trying.
   *
   * @param limit how long a port must have been silent
   */
  public static List<Answer> watch(RemoteHost from, List<Place> places, Duration limit) {
    return answers(places, PortWatch.current().ask(Lookout.on(from), places, limit));
  }

  private static List<Answer> answers(List<Place> places, Map<Place, Lookout.Outcome> outcomes) {
    return places.stream()
        .map(place ->
            switch (Objects.requireNonNull(outcomes.get(place))) {
              case OPEN -> Answer.OPEN;
              case UNRESOLVED -> Answer.UNRESOLVED;
              case CLOSED, UNREACHABLE, LATE, UNTRIED -> Answer.SILENT;
            })
        .toList();
  }

  private static int seconds(Duration time) {
    return Math.toIntExact(time.toSeconds());
  }

  /** A host as a lookout. */
  record OnHost(RemoteHost host) implements Lookout {
    @Override
    public Attempt tryPorts(List<Place> ports, int seconds) {
      if (ports.isEmpty()) {
        return new Attempt(Map.of(), Duration.ZERO);
      }
      CommandResult result = probe(host, ports, seconds);
      List<String> lines = result.wholeOut().lines().toList();
      Map<Place, Outcome> outcomes = new HashMap<>();
      ports.forEach(port -> outcomes.put(port, outcome(lines, ports.indexOf(port), seconds)));
      return new Attempt(outcomes, result.took());
    }

    private static Outcome outcome(List<String> lines, int index, int seconds) {
      if (lines.contains(index + " open")) {
        return Outcome.OPEN;
      }
      if (lines.contains(index + " unresolved")) {
        return Outcome.UNRESOLVED;
      }
      if (lines.contains(index + " late")) {
        return lines.contains(index + " slow") && seconds < SILENCE.toSeconds()
            ? Outcome.UNTRIED
            : Outcome.LATE;
      }
      return lines.contains(index + " dropped") ? Outcome.UNREACHABLE : Outcome.CLOSED;
    }
  }

  /**
   * {@return the places that neither accept nor refuse a connection} A host refuses at a port where
   * nothing listens, so this finds a firewall before a server runs there. One that refuses in the
   * host's name does not show.
   */
  public static List<Place> findDropped(RemoteHost from, List<Place> places) {
    Map<Place, Lookout.Outcome> outcomes =
        new OnHost(from).tryPorts(places, seconds(SILENCE)).outcomes();
    return places.stream()
        .filter(place -> Objects.requireNonNull(outcomes.get(place)).isSilent())
        .toList();
  }

  private static CommandResult probe(RemoteHost from, List<Place> places, int seconds) {
    List<String> arguments =
        Stream.concat(
                places.stream().flatMap(place -> Stream.of(place.host(), "" + place.port())),
                Stream.of("" + seconds))
            .toList();
    CommandResult result =
        HostCommands.ask(
            from,
            "trying the ports of other hosts",
            HostScripts.bash(SCRIPT, arguments).limit(LIMIT.plusSeconds(seconds)));
    if (result.wholeOut().lines().noneMatch("asked"::equals)) {
      throw Refusals.refused(
          Code.TOOL_MISSING,
          "%s cannot check the peer ports of the other members: %s."
              .formatted(labelOf(from), result.summary()),
          "Install bash, timeout and getent on that host, because the SDK uses them to check the other members.");
    }
    return result;
  }

  /**
   * {@return where a host's SSH server may listen} The port of the login may be a forwarded one.
   */
  public static IntStream sshPorts(RemoteHost host) {
    return IntStream.of(SSH_PORT, host.sshPort()).distinct();
  }

  /** {@return whether a host's SSH port accepts connections at one of these addresses} */
  public static boolean findsSsh(RemoteHost from, RemoteHost host, List<String> addresses) {
    return findsSsh(from, host, addresses, SILENCE);
  }

  /** Likewise, where silence counts after that time. */
  public static boolean findsSsh(
      RemoteHost from, RemoteHost host, List<String> addresses, Duration limit) {
    List<Place> places =
        addresses.stream()
            .flatMap(address -> sshPorts(host).mapToObj(port -> new Place(address, port)))
            .toList();
    return watch(from, places, limit).contains(Answer.OPEN);
  }
}
