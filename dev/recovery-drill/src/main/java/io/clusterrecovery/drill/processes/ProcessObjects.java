package io.clusterrecovery.drill.processes;

import java.util.stream.IntStream;

/** The drill's objects, in the form of an API server that stores JSON. */
final class ProcessObjects {
  static final int EARLY = 500;
  static final int LATE = 5;
  static final String FOLDER = "/registry/configmaps/shop/";

  private final ProcessMasters masters;

  ProcessObjects(ProcessMasters masters) {
    this.masters = masters;
  }

  /** Writes what the snapshot has. */
  void writeEarly() {
    IntStream.rangeClosed(1, EARLY).forEach(i -> write("order-%04d".formatted(i), "paid"));
  }

  /** Writes what the snapshot lacks, so that the restore loses it. */
  void writeLate() {
    IntStream.rangeClosed(1, LATE).forEach(i -> write("late-order-" + i, "paid"));
  }

  private void write(String name, String state) {
    masters.put(
        FOLDER + name,
        """
        {"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"%s","namespace":"shop"},\
        "data":{"state":"%s"}}
        """
            .formatted(name, state));
  }
}
