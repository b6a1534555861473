package io.clusterrecovery.bench;

/**
 * A TCP packet, as {@code wire.py} prints it.
 *
 * @param at in seconds
 * @param client the address and port at the end that has connected, which tell connections apart
 * @param server the address and port at the other end
 * @param asking whether the client sent it
 * @param bytes its payload
 */
record WirePacket(double at, String client, String server, boolean asking, int bytes, int flags) {
  private static final int FIN = 1;
  private static final int SYN = 2;
  private static final int RST = 4;

  static WirePacket of(String line) {
    String[] words = line.split(" ", -1);
    return new WirePacket(
        Double.parseDouble(words[0]),
        words[1],
        words[2],
        words[3].equals("1"),
        Integer.parseInt(words[4]),
        Integer.parseInt(words[5]));
  }

  /** {@return whether it begins a connection, or is the answer to that} */
  boolean connects() {
    return (flags & SYN) != 0;
  }

  boolean ends() {
    return (flags & (FIN | RST)) != 0;
  }
}
