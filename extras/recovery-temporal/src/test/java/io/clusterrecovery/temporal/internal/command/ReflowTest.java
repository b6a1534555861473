package io.clusterrecovery.temporal.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.screen.RemainingTasks;
import io.clusterrecovery.internal.stored.StoredTasks;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReflowTest {
  @Test
  void to_tasksBrokenForTheScreen_fitAndStayTheSameTasks() {
    List<String> tasks = List.of("Do " + "it ".repeat(70) + "now.", "Rest.");
    String text = RemainingTasks.after("Done.", tasks);

    String narrow = Reflow.to(70, text);

    assertThat(narrow.lines()).hasSize(7).allMatch(line -> line.length() <= 70);
    assertThat(StoredTasks.tasksIn(narrow)).isEqualTo(tasks);
  }

  @Test
  void to_longLineAboveATable_joinsNothingAndKeepsTheRows() {
    String row = "  stop etcd   master-0   running   stopped" + " for good".repeat(6);

    assertThat(Reflow.to(80, "word ".repeat(16) + "end\n" + row).lines()).endsWith("  end", row);
  }

  @Test
  void to_proseWithoutAHangingIndent_leavesNoWordAlone() {
    String line = "  " + "word ".repeat(15) + "end\n";

    assertThat(Reflow.to(78, line + line + "  label  text").lines())
        .hasSize(4)
        .endsWith("  label  text");
  }

  @Test
  void to_wordLongerThanALine_keepsItWhole() {
    String word = "x".repeat(90);

    assertThat(Reflow.to(80, "see " + word + " now").lines())
        .containsExactly("see", "  " + word, "  now");
  }
}
