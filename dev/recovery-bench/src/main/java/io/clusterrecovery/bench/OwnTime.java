package io.clusterrecovery.bench;

import io.clusterrecovery.bench.Exchange.Question;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * How long a process waited for nobody else, as its packets show.
 *
 * <p>It waits for a server until all of an answer is there, and for a host until that lets it
 * connect. It also waits between two equal questions: it repeats one until the answer changes.
 */
final class OwnTime {
  /** Repeated questions come more often than that. */
  private static final double REPEATED_WITHIN = 10;

  /** The lab's load balancer tries its targets from this machine too, and says nothing to them. */
  private static final String BALANCED = ":6443";

  private OwnTime() {}

  /** {@return the seconds between these two times in which nobody was waited for} */
  static double of(List<WirePacket> packets, double start, double end) {
    List<Exchange> exchanges =
        packets.stream()
            .collect(
                Collectors.groupingBy(
                    packet -> packet.client() + packet.server(),
                    LinkedHashMap::new,
                    Collectors.toList()))
            .values()
            .stream()
            .filter(OwnTime::isOurs)
            .flatMap(connection -> Exchange.in(connection).stream())
            .filter(exchange -> exchange.to() > start && exchange.from() < end)
            .sorted(Comparator.comparingDouble(Exchange::from))
            .toList();
    Map<Question, Double> asked = new HashMap<>();
    double own = 0;
    double until = start;
    for (Exchange exchange : exchanges) {
      if (exchange.from() > until && !isRepeated(exchange, asked, until)) {
        own += exchange.from() - until;
      }
      until = Math.max(until, exchange.to());
      exchange.question().ifPresent(question -> asked.put(question, exchange.from()));
    }
    return own + Math.max(0, end - until);
  }

  private static boolean isOurs(List<WirePacket> connection) {
    return !connection.get(0).server().endsWith(BALANCED)
        || connection.stream().anyMatch(packet -> packet.bytes() > 0);
  }

  private static boolean isRepeated(Exchange exchange, Map<Question, Double> asked, double until) {
    return exchange
        .question()
        .map(question -> asked.getOrDefault(question, Double.NEGATIVE_INFINITY))
        .filter(before -> before > until - REPEATED_WITHIN)
        .isPresent();
  }
}
