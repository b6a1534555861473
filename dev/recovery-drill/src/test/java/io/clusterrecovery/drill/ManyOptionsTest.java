package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManyOptionsTest {

  @Test
  void parse_all_takesEach() {
    ManyOptions options = parse("--clusters 10 --labs 2 --kills 100 --seed 7");
    assertThat(options.clusters()).isEqualTo(10);
    assertThat(options.labs()).isEqualTo(2);
    assertThat(options.kills()).isEqualTo(100);
    assertThat(options.seed()).isEqualTo(7);
    assertThat(options.simulated()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "--kills 5, say how many clusters there are",
    "--clusters 0, --clusters must be 1 to 50",
    "--clusters 1001 --simulated, --clusters must be 1 to 1000",
    "--clusters 5 --simulated --kills 1, --kills and --labs do not go with --simulated",
    "--clusters 5 --labs 6, --labs must be 0 to 5",
    "--clusters 5 --seed x, --seed",
    "--clusters 5 --seed -1, --seed must be",
    "--clusters 5 --keep, --keep needs a lab",
    "--clusters 5 --quiet, --quiet does not go with --clusters"
  })
  void parse_wrong_saysWhy(String line, String why) {
    assertThatIllegalArgumentException().isThrownBy(() -> parse(line)).withMessageContaining(why);
  }

  private static ManyOptions parse(String line) {
    return ManyOptions.of(DrillArguments.parse(List.of(line.split(" ", -1))));
  }
}
