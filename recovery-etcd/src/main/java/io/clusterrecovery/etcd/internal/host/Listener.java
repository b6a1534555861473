package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A program that listens on a TCP port. */
public record Listener(String address, int port, String program, long pid) {
  private static final Pattern LINE =
      Pattern.compile(
          "LISTEN\\s+\\d+\\s+\\d+\\s+\\[?(\\S*?)]?(?:%\\S+)?:(\\d{1,5})\\s.*?\\(\\(\"([^\"]*)\",pid=(\\d{1,9})");

  /** {@return the listener in a line of {@code ss -ltnp}} */
  public static Optional<Listener> parse(String text) {
    return Optional.of(LINE.matcher(text))
        .filter(Matcher::lookingAt)
        .map(line ->
            new Listener(
                line.group(1),
                Integer.parseInt(line.group(2)),
                line.group(3),
                Long.parseLong(line.group(4))));
  }

  public boolean isOnAllAddresses() {
    return address.matches("\\*|0\\.0\\.0\\.0|::");
  }

  @Override
  public String toString() {
    return IpAddresses.bracketed(address) + ":" + port;
  }
}
