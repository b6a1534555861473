package io.clusterrecovery.drill.faults;

/** The result of one fault. */
enum Verdict {
  NAMED("named", true),
  UNNAMED("UNNAMED", true),
  CALLED_HEALTHY("CALLED HEALTHY", true),
  LOSES_DATA("LOSES DATA", true),
  HARMLESS("harmless", false),
  /** The control plane works, and the status is not 0. That may be a true warning. */
  HARMLESS_REPORTED("harmless, reported", false),
  /** The drill itself has failed. */
  NOT_JUDGED("NOT JUDGED", false);

  private final String label;
  private final boolean harmful;

  Verdict(String label, boolean harmful) {
    this.label = label;
    this.harmful = harmful;
  }

  String label() {
    return label;
  }

  boolean isHarmful() {
    return harmful;
  }
}
