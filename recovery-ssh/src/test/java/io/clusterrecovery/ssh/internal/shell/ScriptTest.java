package io.clusterrecovery.ssh.internal.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.text.Quoting;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ScriptTest {

  @ParameterizedTest
  @EnumSource(Script.class)
  void text_each_isShellWithoutComments(Script script) throws IOException, InterruptedException {
    assertThat(script.text()).doesNotContain("\n#").doesNotContain("\n\n").doesNotContain("\t");
    Process process =
        new ProcessBuilder("/bin/sh", "-n", "-c", script.text()).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
  }

  @ParameterizedTest
  @EnumSource(Script.class)
  void text_each_leavesRoomForArguments(Script script) {
    assertThat(Quoting.line(script.with("x")).length()).isLessThan(12_000);
  }

  /** The digest of an upload may be told while the main process tells the size. */
  @Test
  void tell_twoProcessesAtOnce_eachReplyArrivesWhole() throws IOException {
    int rounds = 300;
    String place = Script.PLACE.text();
    String functions = place.substring(0, place.indexOf("target="));
    String twoAtOnce =
        "i=0; while [ $i -lt %d ]; do i=$((i + 1)); tell size $i & tell sha $i; wait; done";
    Process process =
        new ProcessBuilder("/bin/sh", "-c", functions + twoAtOnce.formatted(rounds)).start();
    Map<String, Integer> heard = new HashMap<>();
    try (InputStream said = process.getInputStream();
        Replies replies =
            new Replies(reply ->
                reply.values().keySet().forEach(name -> heard.merge(name, 1, Integer::sum)))) {
      said.transferTo(replies);
    }
    assertThat(heard).isEqualTo(Map.of("size", rounds, "sha", rounds));
  }
}
