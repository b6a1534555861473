package io.clusterrecovery.internal.shared.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Command;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostScriptsTest {
  @Test
  void command_hasTheValuesAsArguments() {
    assertThat(HostScripts.sh("id").arguments()).containsExactly("sh", "-c", "id");
    assertThat(HostScripts.sh("ls \"$1\"", "a b").arguments())
        .containsExactly("sh", "-c", "ls \"$1\"", "sh", "a b");
    assertThat(HostScripts.bash("id", List.of("")).arguments())
        .containsExactly("bash", "-c", "id", "bash", "");
    assertThat(HostScripts.sh("id").user()).isEqualTo(Command.RunAs.LOGIN);
  }

  @Test
  void load_readsTheResourceOfTheOwnersPackage() {
    assertThat(HostScripts.load(HostScriptsTest.class, "greet.sh"))
        .isEqualTo("# shellcheck shell=sh\necho \"hello $1\"\n# script: greet.sh\n");
  }

  @Test
  void nameOf_isTheFileOfTheLastPart() {
    String greet = HostScripts.load(HostScriptsTest.class, "greet.sh");

    assertThat(HostScripts.nameOf(HostScripts.sh(HostPrograms.SCRIPT + greet, "you")))
        .isEqualTo("greet.sh");
    assertThat(HostScripts.nameOf(HostScripts.sh(greet + "id"))).isEqualTo("sh");
  }

  @Test
  void load_missingResource_namesIt() {
    assertThatThrownBy(() -> HostScripts.load(HostScriptsTest.class, "none.sh"))
        .hasMessageStartingWith("none.sh is missing from the jar");
  }
}
