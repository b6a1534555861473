package io.clusterrecovery.fuzz;

import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each parser reads or refuses what is nearly right. A failure names the input. */
@Tag("rounds")
class ParserTest {
  private static final int INPUTS = Boolean.getBoolean("allRounds") ? 1500 : 150;
  private static final long SEED = 25;

  @ParameterizedTest
  @EnumSource
  @Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void read_changedAtRandom_isReadOrRefused(Parser parser) throws IOException {
    List<byte[]> samples = Samples.readBy(parser);
    Mutation mutation = new Mutation(new Random(SEED), samples);
    for (int i = 0; i < INPUTS; i++) {
      byte[] input = mutation.next();
      try {
        Trial.of(parser, input);
      } catch (AssertionError e) {
        throw new AssertionError("input " + Base64.getEncoder().encodeToString(input), e);
      }
    }
  }
}
