package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.drill.faults.FaultChoice;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultOptionsTest {
  @Test
  void parse_seedWithFaults_isNoDrillOfManyClusters() {
    DrillArguments typed = DrillArguments.parse(List.of("--faults", "3", "--seed", "7"));
    assertThat(typed.many()).isFalse();
    assertThat(typed.faultOptions().orElseThrow().choice())
        .isEqualTo(FaultChoice.drawn(3, 7, List.of()));
  }

  @ParameterizedTest
  @CsvSource({"--faults 3, 1", "--faults 3 --masters 2, 2", "--fault a --masters 2, 2"})
  void parse_masters_choosesTheLab(String line, int hosts) {
    DrillArguments typed =
        DrillArguments.parse(List.of(("--platform kubeadm " + line).split(" ", -1)));
    assertThat(typed.faultOptions().orElseThrow().lab().hosts()).isEqualTo(hosts);
  }

  @ParameterizedTest
  @CsvSource({
    "--faults 0, --faults",
    "--faults 3 --keep, takes only",
    "--fault a --seed 1, takes only",
    "--except a, is missing",
    "--masters 2, is missing",
    "--faults 3 --masters 3, --masters",
    "--faults 3 --masters 2, --masters 2 needs --platform kubeadm",
    "--faults 3 --except no-such-folder, results.tsv",
    "--faults 3 --platform openshift4, needs --platform systemd"
  })
  void parse_wrongUsage_saysWhy(String line, String why) {
    assertThatThrownBy(() -> DrillArguments.parse(List.of(line.split(" ", -1))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(why);
  }
}
