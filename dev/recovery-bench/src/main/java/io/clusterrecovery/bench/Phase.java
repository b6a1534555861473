package io.clusterrecovery.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A part of a whole recovery.
 *
 * @param begin seconds since the start of the process
 * @param seconds how long it took
 */
record Phase(String name, double begin, double seconds) {
  /** As {@code recover-by-hand.sh} prints it: begin and end in seconds since 1970, and the name. */
  private static final Pattern LINE = Pattern.compile("(?m)^phase ([0-9.]+) ([0-9.]+) (.+)$");

  /**
   * {@return the phases in what the script printed}
   *
   * @param start of its process, in seconds since 1970
   */
  static List<Phase> ofScript(String printed, double start) {
    return LINE.matcher(printed)
        .results()
        .map(line -> {
          double begin = Double.parseDouble(line.group(1));
          double end = Double.parseDouble(line.group(2));
          return new Phase(line.group(3), begin - start, end - begin);
        })
        .toList();
  }

  /**
   * {@return the time before the first step, and each step of a report}
   *
   * @param start of the SDK's process, in seconds since 1970
   */
  static List<Phase> ofReport(String json, double start) throws IOException {
    List<Phase> phases = new ArrayList<>();
    for (JsonNode step : new ObjectMapper().readTree(json).path("steps")) {
      double begin = Instant.parse(step.path("started").asText()).toEpochMilli() / 1e3 - start;
      if (phases.isEmpty()) {
        phases.add(new Phase("start Java, plan, check the plan for drift", 0, begin));
      }
      phases.add(new Phase(step.path("name").asText(), begin, step.path("millis").asLong() / 1e3));
    }
    return phases;
  }

  /** {@return the seconds from the end of one phase to the beginning of another} */
  static double between(List<Phase> phases, String earlier, String later) {
    Phase first = find(phases, earlier);
    return find(phases, later).begin - first.begin - first.seconds;
  }

  private static Phase find(List<Phase> phases, String name) {
    return phases.stream().filter(phase -> phase.name.equals(name)).findFirst().orElseThrow();
  }
}
