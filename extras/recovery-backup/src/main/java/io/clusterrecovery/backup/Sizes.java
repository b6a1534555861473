package io.clusterrecovery.backup;

/** Lengths for people. */
final class Sizes {
  private Sizes() {}

  static String words(long bytes) {
    return bytes < 10 << 20
        ? "%s KiB".formatted((bytes + 1023) >> 10)
        : "%s MiB".formatted(bytes >> 20);
  }
}
