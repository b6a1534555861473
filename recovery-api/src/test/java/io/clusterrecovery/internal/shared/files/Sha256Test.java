package io.clusterrecovery.internal.shared.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Sha256Test {
  /** The digests are those of {@code sha256sum}. */
  @ParameterizedTest
  @CsvSource({
    "'', e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
    "abc, ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad",
    "39, 0b918943df0962bc7a1824c0555a389347b4febdc7cf9d1254406d80ce44e3f9"
  })
  void hex_isWhatSha256sumPrints(String text, String digest) {
    assertThat(Sha256.hex(text.getBytes(UTF_8))).isEqualTo(digest);
    assertThat(Sha256.hex(text.getBytes(UTF_8), 12)).isEqualTo(digest.substring(0, 12));
  }
}
