package io.clusterrecovery.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A time in which a client waited for a server.
 *
 * @param question what tells a question from others; empty if the server went on to answer an
 *     earlier one
 */
record Exchange(double from, double to, Optional<Question> question) {

  /** The same question has the same length. */
  record Question(String server, int bytes) {}

  /**
   * {@return the exchanges of one connection}
   *
   * @param packets in their order
   */
  static List<Exchange> in(List<WirePacket> packets) {
    List<Exchange> all = new ArrayList<>(connecting(packets).stream().toList());
    @Nullable WirePacket last = null;
    int asked = 0;
    for (WirePacket packet : packets) {
      if (packet.bytes() == 0) {
        continue;
      }
      if (packet.asking()) {
        asked += packet.bytes();
      } else if (asked > 0 && last != null) {
        all.add(new Exchange(last.at(), packet.at(), question(packet, asked)));
        asked = 0;
      } else if (last != null && !isGoodbye(packet, packets)) {
        all.add(new Exchange(last.at(), packet.at(), Optional.empty()));
      }
      last = packet;
    }
    return all;
  }

  private static Optional<Exchange> connecting(List<WirePacket> packets) {
    List<WirePacket> tries =
        packets.stream().filter(packet -> packet.connects() && packet.asking()).toList();
    if (tries.isEmpty()) {
      return Optional.empty();
    }
    double end =
        packets.stream()
            .filter(packet -> !packet.asking())
            .findFirst()
            .map(WirePacket::at)
            .orElseGet(() -> givenUp(tries));
    return Optional.of(new Exchange(tries.get(0).at(), end, question(tries.get(0), 0)));
  }

  /** A dead host is tried at longer and longer intervals, until the one after which none came. */
  private static double givenUp(List<WirePacket> tries) {
    double last = tries.get(tries.size() - 1).at();
    double interval = tries.size() > 1 ? last - tries.get(tries.size() - 2).at() : 1;
    return last + interval;
  }

  private static Optional<Question> question(WirePacket packet, int bytes) {
    return Optional.of(new Question(packet.server(), bytes));
  }

  /** A server that ends an idle connection may say so first. */
  private static boolean isGoodbye(WirePacket packet, List<WirePacket> packets) {
    return packets.stream()
        .anyMatch(
            other -> other.ends() && other.at() >= packet.at() && other.at() < packet.at() + 0.01);
  }
}
