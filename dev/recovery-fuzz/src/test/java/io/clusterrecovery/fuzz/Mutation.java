package io.clusterrecovery.fuzz;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.random.RandomGenerator;

/** Changes input at random; the same generator gives the same input. */
record Mutation(RandomGenerator random, List<byte[]> samples) {
  private static final byte[] TELLING = {0, 1, 0x7f, -1, '"', '\\', '\n', ' ', '$', '{', '}', '-'};
  private static final long[] LIMITS = {
    0, 1, -1, Integer.MAX_VALUE, Integer.MIN_VALUE, Long.MAX_VALUE, Long.MIN_VALUE, 1L << 32
  };
  private static final int MOST_CHANGES = 4;

  /** {@return one of the samples, changed in up to four places} */
  byte[] next() {
    byte[] input = any().clone();
    for (int i = random.nextInt(MOST_CHANGES) + 1; i > 0; i--) {
      input = changed(input);
    }
    return input;
  }

  private byte[] any() {
    return samples.get(random.nextInt(samples.size()));
  }

  private byte[] changed(byte[] input) {
    if (input.length < Long.BYTES) {
      return any().clone();
    }
    int at = random.nextInt(input.length);
    int end = at + random.nextInt(Math.min(64, input.length - at)) + 1;
    switch (random.nextInt(7)) {
      case 0 -> input[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
      case 1 -> input[at] = TELLING[random.nextInt(TELLING.length)];
      case 2 ->
          ByteBuffer.wrap(input)
              .order(ByteOrder.LITTLE_ENDIAN)
              .putLong(
                  Math.min(at, input.length - Long.BYTES), LIMITS[random.nextInt(LIMITS.length)]);
      case 3 -> {
        return joined(input, 0, at, input, end, input.length);
      }
      case 4 -> {
        return joined(input, 0, end, input, at, input.length);
      }
      case 5 -> {
        return joined(input, 0, at, input, 0, 0);
      }
      default -> {
        byte[] other = any();
        int from = random.nextInt(other.length);
        return joined(input, 0, at, other, from, other.length);
      }
    }
    return input;
  }

  private static byte[] joined(
      byte[] one, int oneFrom, int oneTo, byte[] other, int otherFrom, int otherTo) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.write(one, oneFrom, oneTo - oneFrom);
    all.write(other, otherFrom, otherTo - otherFrom);
    return all.toByteArray();
  }
}
