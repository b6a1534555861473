package io.clusterrecovery.cli;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** The JSON of a stored run: its report, and what a script needs to go on. */
final class RunJson {
  private static final ObjectMapper JSON = new ObjectMapper();

  private RunJson() {}

  /**
   * {@return a report with the run's name and folder}
   *
   * @param next the command that continues the run; "" if there is none
   */
  static String of(String report, StoredRun run, String next) {
    return named((ObjectNode) Facts.parse(report), run, next).toString();
  }

  static String interrupted(StoredRun run, String next, List<String> tasks) {
    ObjectNode json = named(JSON.valueToTree(Failure.INTERRUPTED), run, next);
    return json.set("remaining", JSON.valueToTree(tasks)).toString();
  }

  private static ObjectNode named(ObjectNode json, StoredRun run, String next) {
    return json.put("name", run.name())
        .put("folder", run.folder().toString())
        .put("continueWith", next.isEmpty() ? null : next)
        .put(
            "abandonWith",
            next.startsWith(Recording.Part.RECOVERY.again(run)) ? WaysOn.abandon(run) : null);
  }
}
